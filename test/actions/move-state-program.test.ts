// Runs the program that moves Slurm's state directory, in a scratch directory.

import {readdirSync, readlinkSync, renameSync} from 'node:fs';
import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

function controller(files = {}, standIns = {}) {
  const host = scratchHost({pgrep: 'exit 1', ...standIns}, {'/old/state/job_state': 'queue', ...files});
  const run = (mode, from = 'old', to = 'new') =>
    host.run(programText('slurm/move-state.sh'), mode, `${host.root}/${from}/state`, `${host.root}/${to}/state`);
  return {...host, run};
}

it('rolls back with the current state, not with the one that the move left behind', () => {
  const {run, read, write, root} = controller();
  expect([run('check').status, run('move').status, run('check').status]).toEqual([1, 0, 0]);
  write('/new/state/job_state', 'longer queue');
  expect(run('move', 'new', 'old')).toMatchObject({status: 0, stderr: ''});
  expect([read('/old/state/job_state'), readlinkSync(`${root}/new/state`)]).toEqual([
    'longer queue',
    `${root}/old/state`,
  ]);
});

it('refuses a target that holds another state, before anything is stopped', () => {
  const {run, read} = controller({'/new/state/job_state': 'another queue'});
  expect(run('try')).toMatchObject({status: 1, stderr: expect.stringContaining('is not empty')});
  expect([run('move').status, read('/new/state/job_state')]).toEqual([1, 'another queue']);
});

it('changes nothing if the copy is damaged', () => {
  const {run, root} = controller({}, {sync: 'echo damaged >new/state.part/job_state'});
  expect(run('move')).toMatchObject({status: 1, stderr: expect.stringContaining('The copy differs')});
  expect([readdirSync(`${root}/old`), readdirSync(`${root}/new`)]).toEqual([['state'], ['state.part']]);
});

it.each(['the copy', 'the renaming'])('finishes a move that was interrupted after %s', (after) => {
  const {run, root} = controller({'/new/state/job_state': 'queue'});
  if (after === 'the renaming') renameSync(`${root}/old/state`, `${root}/old/state.moved`);
  expect([run('try').status, run('move').status, run('check').status]).toEqual([0, 0, 0]);
});
