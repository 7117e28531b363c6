// What real servers have and a plain lab has not: a second network, and automatic updates.

import {beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});

it('a listener in the range of MPI is reachable over a second network on a compute node, but not beside a brick', async () => {
  const addresses = {server2: '198.18.0.2', server3: '198.18.0.3', node001: '198.18.0.9'};
  const listen = `perl -MIO::Socket::INET -e 'sleep 120 for IO::Socket::INET->new(LocalPort => 60998, Listen => 9, ReuseAddr => 1)'`;
  for (const [host, address] of Object.entries(addresses)) {
    onTestFinished(async () => {
      await on(lab, host, `ip address del ${address}/24 dev eth0; systemctl stop test-listener`);
    });
    await on(lab, host, `ip address add ${address}/24 dev eth0; systemd-run -q --unit test-listener ${listen}`);
    await expect.poll(() => on(lab, host, 'ss -Hltn sport = 60998'), {timeout: 20_000}).not.toBe('');
  }
  const connect = async (address: string) =>
    (await lab.ssh('server2', `timeout 3 bash -c ': </dev/tcp/${address}/60998'`)).exitCode;
  expect([await connect(addresses.node001), await connect(addresses.server3)]).toEqual([0, 124]);
});

it('apt and needrestart read settings that exclude the services of the cluster, and no others', async () => {
  const blacklist = await on(lab, 'server1', "apt-config dump --format '%v%n' Unattended-Upgrade::Package-Blacklist");
  const excluded = new RegExp(`^(${blacklist.split('\n').join('|')})`);
  const packages = [
    'mariadb-server',
    'redis-sentinel',
    'slurmctld',
    'glusterfs-server',
    'etcd-server',
    'openssh-server',
  ];
  expect(packages.filter((name) => !excluded.test(name))).toEqual(['openssh-server']);
  const restarted = `do "/etc/needrestart/conf.d/hpcha.conf"; die $@ if $@;
    for $unit (qw(mariadb glusterd hpcha-etcd keepalived cron)) { print "$unit " unless grep { $unit =~ $_ } keys %{$nrconf{override_rc}} }`;
  expect(await on(lab, 'server1', 'perl', restarted)).toBe('cron');
});
