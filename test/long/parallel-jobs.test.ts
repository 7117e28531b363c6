// Jobs as users run them with the default settings: many small ones on one node, and MPI over a second network.

import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {hostMirrors} from '../../src/bundle/apt-sources.ts';
import {downloadPackages} from '../../src/lab/download.ts';
import {sshArgv} from '../../src/lab/handle.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('parallel', '--controllers', '1', '--compute', '2', '--traits', 'quick');
  site.edit((file) => {
    file.setIn(['nodes', 'compute_nodes', 0, 'cpus'], 16);
    file.setIn(['nodes', 'compute_nodes', 0, 'memory'], 64000);
  });
  await site.run('start --end-phase 4');
});
afterAll(() => site.end());

it('runs sixteen one-core jobs side by side on a node with sixteen cores', async () => {
  await site.on('server1', "for job in $(seq 17); do sbatch -Q -w node001 -o /dev/null --wrap 'sleep 600'; done");
  await expect.poll(() => site.on('server1', 'squeue -h -t running | wc -l'), {timeout: 90_000}).toBe('16');
  await site.on('server1', 'scancel -u root');
});

it('runs an MPI job on two nodes over the second network, through the managed firewall', async () => {
  const folder = join(site.lab.paths.dir, 'mpi');
  const {base} = await site.lab.state();
  const wanted = {release: 'bookworm', groups: [['python3-mpi4py', 'openmpi-bin']], folder};
  await downloadPackages({mirrors: await hostMirrors()}, {...wanted, tree: join(site.lab.paths.root.base, base)});
  for (const number of [1, 2]) {
    const [ssh, ...args] = sshArgv(site.lab.paths, 'root', `${site.net}.20${number}`);
    await execa('tar', ['-cC', site.lab.paths.dir, 'mpi']).pipe(ssh, [
      ...args,
      'tar -xC /data; chmod -R a+rX /data/mpi',
    ]);
    await site.on(
      `node00${number}`,
      `echo 'deb [trusted=yes] file:/data/mpi ./' >/etc/apt/sources.list.d/mpi.list; apt-get -q update
      apt-get -qy --no-install-recommends install python3-mpi4py openmpi-bin && nft list table inet hpcha`,
    );
  }
  // These ports are in the range that GlusterFS uses on the controllers.
  const tcp = '--mca pml ob1 --mca btl tcp,self --mca btl_tcp_if_include eth1 --mca btl_tcp_port_min_v4 50000';
  const program = 'from mpi4py import MPI; print(*MPI.COMM_WORLD.allgather(MPI.Get_processor_name()))';
  await site.on(
    'node001',
    'sbatch --wait -N 2 -t 2 -o /mnt/glusterfs/mpi.out',
    `#!/bin/sh\nmpirun --allow-run-as-root --bind-to none -N 1 ${tcp} python3 -c '${program}'\n`,
  );
  expect(await site.on('server1', 'cat /mnt/glusterfs/mpi.out')).toContain('node001 node002\nnode001 node002');
});
