// A cluster shrinks from five controllers to three, under load.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {membershipUnderLoad} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
let members: Awaited<ReturnType<typeof membershipUnderLoad>>;

beforeAll(async () => {
  site = await ownLab('node-remove', '--controllers', '5', '--compute', '1', '--traits', 'quick');
  await site.run('setup');
  await site.calm();
  members = await membershipUnderLoad(site);
});
afterAll(() => site.end());

it('removes the first controller and a dead controller', async () => {
  await site.run('node remove server1');
  await members.powerOff('server5');
  await members.change('remove server5');
  await site.lab.poweroff('server1');
  await site.lab.poweron('server1');
  expect(await site.on('server1', 'pgrep -l "keepalived|mariadb|redis|slurm|gluster|hpcha" || true')).toBe('');
});

it('has lost no acknowledged write', () => members.load.end('server3'));
