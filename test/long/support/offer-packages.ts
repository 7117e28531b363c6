// Makes Debian packages that the lab's image lacks available to apt on some hosts.

import {join} from 'node:path';
import {execa} from 'execa';
import {hostMirrors} from '../../../src/bundle/apt-sources.ts';
import {downloadPackages} from '../../../src/lab/download.ts';
import {sshArgv} from '../../../src/lab/handle.ts';
import type {OwnLab} from '../../lab/support/own-lab.ts';

export async function offerPackages(site: OwnLab, hosts: readonly string[], names: readonly string[]) {
  const folder = join(site.lab.paths.dir, 'offered');
  const {base} = await site.lab.state();
  const wanted = {release: 'bookworm', groups: [names], folder, tree: join(site.lab.paths.root.base, base)};
  await downloadPackages({mirrors: await hostMirrors()}, wanted);
  const machines = await site.lab.status();
  for (const host of hosts) {
    const [ssh, ...args] = sshArgv(site.lab.paths, 'root', machines.find(({name}) => name === host).address);
    await execa('tar', ['-cC', site.lab.paths.dir, 'offered']).pipe(ssh, [
      ...args,
      'tar -xC /data; chmod -R a+rX /data/offered',
    ]);
    await site.on(
      host,
      "echo 'deb [trusted=yes] file:/data/offered ./' >/etc/apt/sources.list.d/offered.list; apt-get -q update",
    );
  }
}
