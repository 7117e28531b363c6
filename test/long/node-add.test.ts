// A cluster grows from three controllers to five and shrinks again, under load.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {deployWithSpareHosts, membershipUnderLoad} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let members: Awaited<ReturnType<typeof membershipUnderLoad>>;

beforeAll(async () => {
  site = await ownLab('node-add-remove', '--controllers', '5', '--compute', '1', '--traits', 'quick');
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

it('removes the first controller and a dead controller', async () => {
  await site.run('node remove server1');
  await members.powerOff('server5');
  await members.change('remove server5');
  await site.lab.poweroff('server1');
  await site.lab.poweron('server1');
  expect(await site.on('server1', 'pgrep -l "keepalived|mariadb|redis|slurm|gluster|hpcha" || true')).toBe('');
});

it('has lost no acknowledged write', () => members.load.end('server3'));
