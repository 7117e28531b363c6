// A cluster grows from three controllers to five, under load.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {deployWithSpareHosts, membershipUnderLoad} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let members: Awaited<ReturnType<typeof membershipUnderLoad>>;

beforeAll(async () => {
  site = await ownLab('node-add', '--controllers', '5', '--compute', '1', '--traits', 'quick');
  await deployWithSpareHosts(site);
  members = await membershipUnderLoad(site);
});
afterAll(() => site.end());

it('refuses to remove one of three controllers', async () => {
  expect(await site.attempt('node remove server3')).toMatchObject({
    exitCode: 77,
    stderr: expect.stringContaining('add a controller'),
  });
});

it('adds a fourth controller', () => site.run(`node add server4 --address ${site.net}.104 --like server3`));

it('adds a fifth controller', () => members.change(`add server5 --address ${site.net}.105 --like server3`));

it('has lost no acknowledged write', () => members.load.end('server3'));

it('can-stop predicts that the bricks stop when only two of five pool members are left', async () => {
  const slowly = {timeout: 120_000, interval: 2000};
  const hasBrick = async () => (await site.lab.ssh('server1', 'pgrep -x glusterfsd')).exitCode === 0;
  for (const host of ['server4', 'server5']) await site.on(host, 'systemctl stop glusterd');
  await expect
    .poll(() => cli(['can-stop', 'server2', '--config', site.config]), slowly)
    .toMatchObject({exitCode: 2, stdout: expect.stringContaining('would lose its server quorum')});
  expect(await hasBrick()).toBe(true);
  await site.on('server2', 'systemctl stop glusterd');
  await expect.poll(hasBrick, slowly).toBe(false);
});
