// What a controller does when it returns: from a reboot in maintenance, from isolation, and after it was replaced.

import {beforeAll, beforeEach, expect, it} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {acted} from '../support/acts.ts';
import {statusOf, untilCalm} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';

const hosts = ['server1', 'server2', 'server3'];
const soon = {timeout: 60_000};
let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});
beforeEach(() => untilCalm(lab.config, 300_000));

const daemonsOn = (host: string) => on(lab, host, 'pgrep -lx "mariadbd|glusterd|glusterfsd|redis-server" || true');
const vrrpStateOn = (host: string) => on(lab, host, 'cut -d" " -f3 /run/hpcha/vrrp.state');

it('an isolated controller releases the VIP, and does not take it from an owner of lower priority', async () => {
  if ((await vrrpStateOn('server3')) !== 'MASTER')
    await acted(lab.config, 'server3', 'failover-vip', '--to', 'server3');
  await expect.poll(() => on(lab, 'server3', 'cat /run/hpcha/vrrp.established'), soon).toBe('1');
  const ownerEvents = () => on(lab, 'server3', 'cat /var/log/hpcha/vrrp-events.log');
  const before = await ownerEvents();
  for (const state of ['MASTER', 'FAULT']) {
    await on(
      lab,
      'server1',
      `nft 'add table netdev cut; add chain netdev cut i { type filter hook ingress device eth0 priority 0; policy drop; }'
      timeout 30 sh -c 'until grep -q ${state} /run/hpcha/vrrp.state; do sleep 0.2; done'; reached=$?
      nft delete table netdev cut; exit $reached`,
    );
    await expect.poll(() => vrrpStateOn('server1'), soon).toBe('BACKUP');
  }
  expect(await ownerEvents()).toBe(before);
});

it('the VIP checks the portal again when nginx is started by hand', async () => {
  const {cluster} = (await statusOf(lab.config)).status;
  await acted(lab.config, cluster, 'stop', '--service', 'web');
  await on(lab, 'server2', 'systemctl start nginx');
  await expect.poll(() => on(lab, 'server2', 'cat /run/hpcha/check/web'), soon).toContain('nginx responds');
  await acted(lab.config, cluster, 'start', '--phase', '6');
});

it('a controller whose ID a peer has retired starts no service', async () => {
  const file = '/var/lib/hpcha/members';
  const id = await on(lab, 'server2', `sed -n 's/^self //p' ${file}`);
  await lab.poweroff('server2');
  await on(lab, 'server1', `echo retired ${id} >>${file}`);
  await lab.poweron('server2');
  const verdict = () => on(lab, 'server2', 'systemctl show --value -p StatusText hpcha-membership');
  await expect.poll(verdict, soon).toContain('was replaced or removed');
  expect(await daemonsOn('server2')).toBe('');
  for (const host of ['server1', 'server2']) await on(lab, host, `sed -i '/^retired ${id}/d' ${file}; sync`);
  await lab.poweroff('server2');
  await lab.poweron('server2');
});

it('maintenance outlasts a total outage, from which the others recover automatically', async () => {
  await acted(lab.config, 'server2', 'maintenance', 'on', 'server2');
  // After a clean shutdown, Galera has no saved view and must be bootstrapped.
  for (const host of ['server3', 'server1']) await on(lab, host, 'systemctl stop mariadb; sync');
  await lab.poweroff(hosts);
  await Promise.all(hosts.map((host) => lab.poweron(host)));
  const database = async () => (await statusOf(lab.config)).status.services['mariadb']?.line;
  await expect.poll(database, {timeout: 300_000, interval: 5000}).toMatch(/2 of 3 Synced, Primary/);
  const {findings} = (await statusOf(lab.config)).status;
  expect(findings).toContainEqual(expect.objectContaining({code: 'VipMaintenance', where: 'server2'}));
  expect(await daemonsOn('server2')).toBe('');
  await acted(lab.config, 'server2', 'maintenance', 'off', 'server2');
  await untilCalm(lab.config, 300_000);
}, 900_000);
