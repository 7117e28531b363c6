// Makes Debian packages that the lab's image lacks available to apt on some hosts.

import {join} from 'node:path';
import {execa} from 'execa';
import {runOnHost} from '../../../scripts/run-on-host.ts';
import {hostMirrors} from '../../../src/engine/bundle/apt-sources.ts';
import {downloadPackages} from '../../../src/lab/download.ts';
import {type Lab, sshArgv} from '../../../src/lab/handle.ts';

export async function offerPackages(lab: Lab, hosts: readonly string[], names: readonly string[]) {
  const folder = join(lab.paths.dir, 'offered');
  const {base} = await lab.state();
  const wanted = {release: 'bookworm', groups: [names], folder, tree: join(lab.paths.root.base, base)} as const;
  await downloadPackages({mirrors: await hostMirrors()}, wanted);
  const machines = (await lab.status()).filter(({name}) => hosts.includes(name));
  for (const {name: host, address} of machines) {
    const [ssh = 'ssh', ...args] = sshArgv(lab.paths, 'root', address);
    await execa('tar', ['-cC', lab.paths.dir, 'offered']).pipe(ssh, [
      ...args,
      'tar -xC /data; chmod -R a+rX /data/offered',
    ]);
    await runOnHost(
      lab,
      host,
      "echo 'deb [trusted=yes] file:/data/offered ./' >/etc/apt/sources.list.d/offered.list; apt-get -q update",
      {timeoutMs: 300_000},
    );
  }
}
