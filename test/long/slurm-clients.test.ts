// What Slurm's commands meet around a failover: controllers that do not respond, and an allocation that nobody released.

import {expect, it} from 'vitest';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';

const patience = {timeout: 90_000, interval: 1000};

it('a new slurmctld cancels the job of an srun that has ended, and keeps an idle salloc', async () => {
  const slurm = slurmOn((await deployedLab()).lab);
  await slurm.switchOver('server1');
  const options = '--nodelist=node001 --mem=10 --time=10';
  await slurm.on('node001', `salloc --no-shell --job-name=idle ${options}`);
  // srun forks a second process that would cancel the step, so both are killed at the same moment.
  const srun = `srun --job-name=abandoned ${options} sh -c 'touch /tmp/began; sleep 1'`;
  await slurm.on('node001', `rm -f /tmp/began; systemd-run --unit=abandoned --collect ${srun}`);
  await slurm.untilSucceeds('node001', 'test -e /tmp/began');
  await slurm.on('node001', 'systemctl kill --signal=STOP abandoned; systemctl kill --signal=KILL abandoned');
  await slurm.switchOver('server2');
  expect(await slurm.queued('abandoned')).toHaveLength(1);

  await expect.poll(() => slurm.queued('abandoned'), patience).toEqual([]);
  expect(await slurm.queued('idle')).toHaveLength(1);
  await slurm.on('node001', 'scancel --name=idle');
});

it('a compute node skips a controller that does not respond, and uses it again when it becomes active', async () => {
  const slurm = slurmOn((await deployedLab()).lab);
  await slurm.switchOver('server2');
  const drop = 'table inet test { chain input { type filter hook input priority -20; tcp dport 6817 drop; }; }';
  await slurm.on('server1', `nft '${drop}'`);
  try {
    const connect = "timeout 1 bash -c ': >/dev/tcp/server1/6817' 2>&1 || true";
    expect(await slurm.on('node001', connect)).toContain('Connection refused');
  } finally {
    await slurm.on('server1', 'nft delete table inet test');
  }
  await slurm.switchOver('server1');
  expect(await slurm.on('node001', 'scontrol ping || true')).toMatch(/server1 is UP/);
});

it('the leadership of etcd leaves the active controller', async () => {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  const controllers = (await lab.state()).machines.filter(({name}) => name.startsWith('server'));
  const endpoints = controllers.map(({address}) => `https://${address}:5012`).join(',');
  const etcdctl = `ETCDCTL_API=3 etcdctl --endpoints ${endpoints} --cacert ca.crt --cert host.crt --key host.key`;
  const leader = async () => {
    const members = (await slurm.on('server1', `cd /etc/hpcha-slurm && ${etcdctl} endpoint status`)).split('\n');
    return controllers[members.findIndex((line) => line.split(', ')[4] === 'true')]?.name;
  };
  const first = await leader();
  await slurm.switchOver(first);
  await expect.poll(leader, patience).toMatch(new RegExp(`^(?!${first})server`));
});
