// What only a host with its own kernel can show: cgroup v2 confines jobs, and AppArmor confines MariaDB.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

describe('a compute node', () => {
  let site: OwnLab;

  beforeAll(async () => {
    site = await ownLab('vm-node', '--controllers', '1', '--traits', 'quick', '--vm', 'node001');
    // These are the numbers of /dev/full and /dev/random, which can be opened and which no job needs.
    await site.on('node001', 'cd /dev; rm -f nvidia?; mknod -m 666 nvidia0 c 1 7; mknod -m 666 nvidia1 c 1 8');
    site.edit((file) => {
      file.setIn(['nodes', 'compute_nodes', 0, 'gres'], 'gpu:2');
      file.setIn(['nodes', 'compute_nodes', 0, 'gpu_devices'], '/dev/nvidia[0-1]');
      file.set('slurm', file.createNode({qos: {gpu: {GrpTRES: 'gres/gpu=1'}}}));
    });
    await site.run('start --end-phase 4');
  });
  afterAll(() => site.end());

  it('kills a job that exceeds its memory', async () => {
    const allocate = (megabytes: number) =>
      site.lab.ssh('server1', `srun --mem 100 dd if=/dev/zero of=/dev/null count=1 bs=${megabytes}M`, {
        timeoutMs: 180_000,
      });
    expect(await allocate(20)).toMatchObject({exitCode: 0});
    expect(await allocate(300)).toMatchObject({stderr: expect.stringMatching(/Out Of Memory|oom.kill/i)});
  });

  it('lets a job open only its own GPUs', async () => {
    const list = 'for each in /dev/nvidia?; do head -c1 $each >/dev/null 2>&1 && echo $each; done; true';
    const opened = (gres: string) => site.on('server1', `srun ${gres} sh -c '${list}'`);
    expect([await opened(''), await opened('--gres=gpu:1')]).toEqual(['', '/dev/nvidia0']);
  });

  it('has a QOS with a limit on GPUs after the first deployment', async () => {
    expect(await site.on('server1', 'sacctmgr -nP show qos gpu format=GrpTRES')).toBe('gres/gpu=1');
  });

  it('does not write a gres.conf with which slurmd would exit', async () => {
    site.edit((file) => file.setIn(['nodes', 'compute_nodes', 0, 'gpu_devices'], 'nvml'));
    expect((await site.attempt('start --phase 4')).stdout).toContain('slurm-wlm-nvml-plugin');
    expect(await site.on('node001', 'cat /etc/slurm/gres.conf')).not.toContain('nvml');
  });

  it('shuts down for a save, and boots again', async () => {
    await site.on('node001', 'echo unsynced >/root/file');
    await site.lab.save('kept');
    expect(await site.on('node001', 'cat /root/file')).toBe('unsynced');
  });
});

describe('a controller with the MariaDB of Ubuntu 26.04', () => {
  let site: OwnLab;

  beforeAll(async () => {
    const kind = ['--release', 'trixie', '--traits', 'quick,ubuntu-26.04'];
    site = await ownLab('vm-database', '--controllers', '1', '--compute', '0', ...kind, '--vm', 'server1');
    site.edit((file) => {
      for (const service of ['glusterfs', 'redis', 'slurm', 'web', 'keepalived'])
        file.setIn(['nodes', 'controllers', 0, 'services', service], false);
      file.deleteIn(['nodes', 'controllers', 0, 'vip_owner']);
    });
    await site.run('start --end-phase 2');
  });
  afterAll(() => site.end());

  it('verifies a backup while AppArmor is enforcing, which fails without our rule', async () => {
    expect(await site.on('server1', 'cat /proc/$(pgrep -x mariadbd)/attr/current')).toBe('mariadbd (enforce)');
    await site.run('backup');
    expect(await site.run('backup verify')).toContain('tables were restored');
    await site.on('server1', 'cd /etc/apparmor.d; : >local/mariadbd; apparmor_parser --replace mariadbd');
    expect((await site.attempt('backup verify')).exitCode).toBe(1);
  });
});
