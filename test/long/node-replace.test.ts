// Controllers are replaced, and a compute node is added and removed, under load.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {deployWithSpareHosts, membershipUnderLoad} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let members: Awaited<ReturnType<typeof membershipUnderLoad>>;

beforeAll(async () => {
  site = await ownLab('node-replace', '--controllers', '4', '--compute', '2', '--traits', 'quick');
  await deployWithSpareHosts(site);
  members = await membershipUnderLoad(site);
});
afterAll(() => site.end());

it('refuses to replace a controller that is only in maintenance', async () => {
  await site.calm();
  await site.run('maintenance on server2', 'server2');
  const result = await site.attempt(`node replace server2 --with server4 --address ${site.net}.104 --dry-run`);
  await site.run('maintenance off server2', 'server2');
  await site.calm();
  expect(result).toMatchObject({exitCode: 77, stderr: expect.stringContaining('still running')});
});

it('replaces a dead controller with one of another name', async () => {
  await members.powerOff('server2');
  await members.change(`replace server2 --with server4 --address ${site.net}.104`);
});

it('the replaced controller starts no service when it is switched on again', async () => {
  await site.lab.poweron('server2');
  const verdict = () => site.on('server2', 'systemctl show --value -p StatusText hpcha-membership');
  await expect.poll(verdict, {timeout: 60_000}).toMatch(/Waiting for a controller|was replaced/);
  expect(await site.on('server2', 'pgrep -lx "keepalived|mariadbd|glusterd|redis-server|etcd" || true')).toBe('');
  await members.load.serves();
  await site.lab.poweroff('server2');
});

it('replaces a reinstalled controller under the same name', async () => {
  await site.reinstall('server4');
  await members.load.serves();
  await members.change('replace server4');
});

it('adds and removes a compute node', async () => {
  await site.run(`node add node[002-002] --address ${site.net}.202 --like node001`);
  expect(await site.on('server3', 'srun -w node002 hostname')).toBe('node002');
  await members.change('remove node002');
  expect(await site.run('setup')).toMatch(/^0 changed/m);
});

it('has lost no acknowledged write', () => members.load.end('server3'));
