// Jobs as users run them with the default settings: many small ones on one node, and MPI over a second network.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {offerPackages} from './support/offer-packages.ts';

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
  await expect.poll(() => site.on('server1', 'squeue -h -u root -t running | wc -l'), {timeout: 90_000}).toBe('16');
  await site.on('server1', 'scancel -u root');
});

it('runs an MPI job on two nodes over the second network, through the managed firewall', async () => {
  const nodes = ['node001', 'node002'];
  await offerPackages(site.lab, nodes, ['python3-mpi4py', 'openmpi-bin']);
  for (const node of nodes)
    await site.on(
      node,
      'apt-get -qy --no-install-recommends install python3-mpi4py openmpi-bin && nft list table inet hpcha',
    );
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

it('lets jobs use the ports of Redis and the portal over the second network, but not the port of slurmd', async () => {
  const address = await site.on('node001', "ip -o -4 address show eth1 | awk '{print $4}' | cut -d/ -f1");
  const connects = async (port: number) =>
    (await site.lab.ssh('node002', `timeout 2 bash -c ': >/dev/tcp/${address}/${port}'`)).exitCode === 0;
  for (const port of [6379, 5000, 5012]) {
    await site.on('node001', `systemd-run --property=RuntimeMaxSec=60 systemd-socket-activate -al ${port} true`);
    await expect.poll(() => connects(port), {timeout: 15_000}).toBe(true);
  }
  expect(await connects(6818)).toBe(false);
});
