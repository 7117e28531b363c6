// The supervisor undrains only the nodes that slurmctld drained for a duplicate job ID.

import {expect, it, vi} from 'vitest';
import {undrainAfterDuplicateLaunch} from '../../src/supervisor/active/duplicate-launch.ts';

async function undrainedAfter(...lines) {
  const undrain = vi.fn(async () => undefined);
  await undrainAfterDuplicateLaunch({drainedNodes: async () => lines.join('\n'), undrain});
  return undrain.mock.calls.flat();
}

it('undrains every group with that reason in one command', async () => {
  expect(
    await undrainedAfter(
      'slurm|node[001-003,007]|Duplicate jobid',
      'slurm|node004|Kill task failed',
      'slurm|gpu01|Duplicate jobid',
    ),
  ).toEqual(['node[001-003,007],gpu01']);
});

it.each([
  '',
  'root|node001|Duplicate jobid',
  'slurmadmin|node001|Duplicate jobid',
  'slurm|node001|Duplicate jobid, keep it drained',
  'slurm|node001|Prolog error',
  'root|node001|slurm|node002|Duplicate jobid',
])('changes nothing for %j', async (line) => {
  expect(await undrainedAfter(line)).toEqual([]);
});
