// A cluster without GlusterFS, whose homes are on the site's file server.

import {expect} from 'vitest';
import {type OwnLab, ownLab} from '../../lab/support/own-lab.ts';
import {controllers} from '../../lab/support/slurm-lease.ts';
import {fileServer, offerFileSystem, siteMount, startFileServer, withoutGluster} from './file-server.ts';
import {trustSnapshotStore} from './snapshot-store.ts';

export const hosts = [...controllers, 'node001'];

export const setMounts = (site: OwnLab, ...more: readonly object[]) =>
  site.edit((file) => file.setIn(['storage', 'mounts'], [siteMount(site, 'site', {backup: true}), ...more]));

export const asKim = (site: OwnLab, host: string, command: string) => site.on(host, `runuser -l kim -c '${command}'`);

/** Without usable storage, the test would pass too, but with a note that it has left out files and jobs. */
export async function expectFullPortalTest(site: OwnLab, words: string) {
  const {notes} = JSON.parse(await site.run(`${words} --dry-run --json`));
  expect(notes.map(({code}) => code)).toEqual(['TestWebTraces']);
  await site.run(words);
}

export async function deployOnSiteStorage(site: OwnLab) {
  if (!site.isNew) return;
  await offerFileSystem(site, [...hosts, fileServer]);
  await site.lab.save('bare');
  await startFileServer(site);
  site.edit((file) => {
    withoutGluster(file, 3);
    file.set('storage', file.createNode({homes: '/site/home', slurm_state: '/site/slurm/state'}));
    file.set('users', [{name: 'kim', uid: 2001}]);
    file.set('backup', {repository: `sftp:root@${site.net}.202:/srv/restic`, password: 'kept in the safe'});
  });
  setMounts(site);
  await trustSnapshotStore(site);
  await site.run('setup');
}

export const siteStorageLab = () => ownLab('site-storage', '--controllers', '3', '--compute', '2', '--traits', 'quick');
