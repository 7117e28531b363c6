// An edit of the configuration runs only its own steps, and leaves nothing for a whole setup to do.

import {readFileSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {editText} from '../../src/engine/config/edit-text.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {acted} from '../lab/support/acts.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;
let original = '';

const setup = async (...flags: readonly string[]) => acted(lab.config, (await lab.state()).name, 'setup', ...flags);
const startTimes = () => on(lab, 'server1', 'systemctl show -p ExecMainStartTimestamp slurmctld hpcha-web@auth');

function edit(change: Parameters<typeof editText>[1]): void {
  writeFileSync(lab.config, editText(readFileSync(lab.config, 'utf8'), change));
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  original = readFileSync(lab.config, 'utf8');
});

afterAll(async () => {
  writeFileSync(lab.config, original);
  await setup('--override', 'UsersDropped');
});

it('adds a user without restarting Slurm or the portal, although a sentinel does not respond', async () => {
  const before = await startTimes();
  edit((file) => {
    if (!file.has('users')) file.set('users', file.createNode([]));
    file.addIn(['users'], file.createNode({name: 'small', uid: 2901, account: 'small'}));
  });
  await on(lab, 'server3', 'systemctl kill --signal=STOP redis-sentinel');
  const {stderr} = await setup().finally(() => on(lab, 'server3', 'systemctl kill --signal=CONT redis-sentinel'));
  expect(stderr).toContain('add users[small]');
  expect(await on(lab, 'server2', 'cd /tmp; runuser -u small -- srun id -un')).toBe('small');
  expect(await startTimes()).toBe(before);
});

it('changes a partition', async () => {
  const partition = {name: 'small', nodes: ['node001'], max_time: '8:00:00', default: true};
  edit((file) => file.setIn(['slurm'], file.createNode({...file.toJS().slurm, partitions: [partition]})));
  await setup();
  expect(await on(lab, 'node001', 'sinfo -h -p small -o %l')).toBe('8:00:00');
});

it('has left nothing for a whole setup to do', async () => {
  expect((await setup()).stdout).toMatch(/^0 changed/m);
});
