// A file server that is not part of the cluster. It runs MooseFS, because containers cannot mount NFS.

import type {Document} from 'yaml';
import type {OwnLab} from '../../lab/support/own-lab.ts';
import {offerPackages} from './offer-packages.ts';

export const fileServer = 'node002';
const serverPackages = ['moosefs-master', 'moosefs-chunkserver'];

/** `/squashed` maps root to nobody, as root_squash does. The directories `/site` and `/other` do not. */
const exports = `* / rw,alldirs,admin,maproot=0:0,password=admin
* /site rw,maproot=0:0
* /other rw,maproot=0:0
* /squashed rw,maproot=65534:65534
`;

const unit = (command: string) =>
  `[Service]\nExecStart=${command}\nRestart=always\n[Install]\nWantedBy=multi-user.target\n`;

export const offerFileSystem = (site: OwnLab, hosts: readonly string[]) =>
  offerPackages(site.lab, hosts, [...serverPackages, 'moosefs-client']);

/** The server has its whole tree mounted on /srv/all. */
export async function startFileServer(site: OwnLab) {
  const address = `${site.net}.202`;
  const write = (path: string, content: string) => site.on(fileServer, `cat >${path}`, content);
  await site.on(fileServer, `apt-get -qy --no-install-recommends install ${serverPackages.join(' ')} moosefs-client`);
  await write('/etc/mfs/mfsexports.cfg', exports);
  await write('/etc/mfs/mfsmaster.cfg', 'DATA_PATH = /var/lib/mfs\n');
  await write('/etc/mfs/mfschunkserver.cfg', `MASTER_HOST = ${address}\n`);
  await write('/etc/mfs/mfshdd.cfg', '/data/chunks\n');
  await write('/etc/systemd/system/site-master.service', unit('/usr/sbin/mfsmaster -f -a'));
  await write('/etc/systemd/system/site-chunks.service', unit('/usr/sbin/mfschunkserver -f'));
  await site.on(
    fileServer,
    `set -e; systemctl disable --now moosefs-master moosefs-chunkserver
    install -d -o mfs -g mfs /data/chunks /var/lib/mfs /srv/all
    [ -e /var/lib/mfs/metadata.mfs ] || { printf 'MFSM NEW' >/var/lib/mfs/metadata.mfs; chown mfs: /var/lib/mfs/*; }
    systemctl enable --now site-master site-chunks`,
  );
  await onFileServer(site, 'mfssetgoal -r 1 . && mfssettrashtime -r 0 . && mkdir site other squashed');
}

/** The daemons are stopped in order. How MooseFS itself recovers from a power failure is not under test. */
export const setFileServer = (site: OwnLab, state: 'up' | 'down') =>
  site.on(fileServer, `systemctl ${state === 'up' ? 'start' : 'stop'} site-master site-chunks`);

/** Runs a command in the top directory of the server's tree. */
export function onFileServer(site: OwnLab, command: string) {
  const mount = `until mountpoint -q /srv/all || mfsmount /srv/all -H ${site.net}.202 -o mfspassword=admin >&2; do sleep 1; done`;
  return site.on(fileServer, `${mount}; cd /srv/all && ${command}`);
}

export const siteMount = (site: OwnLab, name: string, more = {}) => ({
  path: `/${name}`,
  source: `${site.net}.202:/${name}`,
  type: 'moosefs',
  packages: ['moosefs-client'],
  ...more,
});

/** Takes GlusterFS and the file server out of the cluster. */
export function withoutGluster(file: Document, controllers: number) {
  file.deleteIn(['nodes', 'compute_nodes', 1]);
  for (let index = 0; index < controllers; index += 1)
    file.setIn(['nodes', 'controllers', index, 'services', 'glusterfs'], false);
}
