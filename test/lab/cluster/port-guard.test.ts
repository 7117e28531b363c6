// Ordinary users get no service from the ports of Gluster, Galera and the portal's back ends.

import {readFileSync} from 'node:fs';
import {beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {statusOf} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';

let lab: Lab;
let config: string;
let brickPort: number;

const as = (account) => `setpriv --reuid ${account} --regid ${account} --clear-groups`;
const guardedPorts = () => [24007, brickPort, 4567, 5003, 5010];

/** The guarded ports of server2 to which the account can connect from that host. */
async function openPorts(host, account) {
  const connect = `${as(account)} timeout 2 bash -c ": <>/dev/tcp/server2/$port" 2>/dev/null && echo $port`;
  const output = await on(lab, host, `for port in ${guardedPorts().join(' ')}; do ${connect} & done; wait`);
  return guardedPorts().filter((port) => output.split('\n').includes(String(port)));
}

beforeAll(async () => {
  ({lab, config} = await deployedLab());
  brickPort = Number(/:(\d+) /.exec(await on(lab, 'server2', 'ss -Hltnp | grep glusterfsd'))[1]);
});

it.each(['node001', 'server2'])("on %s, only root's user-space Gluster client reads a private file", async (host) => {
  await on(lab, host, 'umask 077; echo private >/mnt/glusterfs/private');
  onTestFinished(() => on(lab, host, 'rm /mnt/glusterfs/private'));
  const input = readFileSync(new URL('../support/read-with-gfapi.py', import.meta.url), 'utf8');
  const read = (account, seconds) =>
    lab.ssh(host, `${as(account)} timeout ${seconds} python3 - server2 data_volume /private`, {input});
  const [root, user] = await Promise.all([read('root', 20), read('operator1', 4)]);
  expect([root.stdout.trim(), user.stdout.trim()]).toEqual(['private', '']);
});

it('each guarded port admits only the hosts and accounts that need it', async () => {
  const found = await Promise.all([
    openPorts('server1', 'root'),
    openPorts('server1', 'mysql'),
    openPorts('server1', 'www-data'),
    openPorts('node001', 'root'),
    ...['server1', 'server2', 'node001'].map((host) => openPorts(host, 'operator1')),
  ]);
  expect(found).toEqual([guardedPorts(), [4567], [5003, 5010], [24007, brickPort], [], [], []]);
});

it('the bricks of a new volume require a privileged source port', async () => {
  expect(await on(lab, 'server1', 'gluster volume get data_volume server.allow-insecure')).toMatch(/insecure\s+off/);
});

it("a user's listener in the port range of the bricks is reachable, as srun needs", async () => {
  const listen = `perl -MIO::Socket::INET -e 'sleep 60 for IO::Socket::INET->new(LocalPort => 60997, Listen => 9, ReuseAddr => 1)'`;
  await on(lab, 'server2', `systemd-run -q --uid operator1 --unit test-srun ${listen}`);
  onTestFinished(() => on(lab, 'server2', 'systemctl stop test-srun'));
  const connect = () => lab.ssh('node001', `${as('operator1')} timeout 2 bash -c ': <>/dev/tcp/server2/60997'`);
  await expect.poll(async () => (await connect()).exitCode, {timeout: 20_000}).toBe(0);
});

it('the guard survives nft flush ruleset, and status is critical only when it is really missing', async () => {
  const missing = async () =>
    (await statusOf(config)).status.findings
      .filter(({code}) => code === 'PortGuardMissing')
      .map(({level, where}) => `${level} ${where}`);
  onTestFinished(() => on(lab, 'server2', 'systemctl restart hpcha-port-guard hpcha-firewall'));
  await on(lab, 'server2', 'nft flush ruleset');
  const found = await Promise.all([openPorts('server2', 'operator1'), openPorts('node001', 'operator1')]);
  expect([...found, await openPorts('server2', 'root'), await missing()]).toEqual([[], [], guardedPorts(), []]);

  await on(lab, 'server2', 'systemctl stop hpcha-port-guard');
  expect(await openPorts('server2', 'operator1')).toEqual([]);
  await on(lab, 'server2', 'nft delete table inet hpcha_guard');
  expect(await missing()).toEqual(['critical server2']);
});
