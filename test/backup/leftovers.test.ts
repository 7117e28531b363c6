// `setup` deletes an unpacked snapshot that an earlier run has left, unless a recovery still needs it.

import {existsSync} from 'node:fs';
import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

it.each([
  ['is deleted', {}, [1, 0, 0], false],
  ['stays during a recovery', {marker: ''}, [0, 0, 0], true],
])('a fetched snapshot %s', (_, marker, statuses, stays) => {
  const {root, run} = scratchHost({}, {'/run/.keep': '', '/b/fetched/id': '', '/b/20260101T000000Z/x': '', ...marker});
  const program = programText('backup/leftovers.sh');
  expect(['check', 'delete', 'check'].map((verb) => run(program, verb, 'b', 'marker').status)).toEqual(statuses);
  expect([existsSync(`${root}/b/fetched`), existsSync(`${root}/b/20260101T000000Z`)]).toEqual([stays, true]);
});
