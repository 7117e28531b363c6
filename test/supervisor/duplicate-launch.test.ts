// The supervisor undrains only the nodes that slurmctld drained for a duplicate job ID.

import fc from 'fast-check';
import {expect, it, vi} from 'vitest';
import {undrainAfterDuplicateLaunch} from '../../src/controller/supervisor/active/duplicate-launch.ts';
import {watchDuplicateLaunches} from '../../src/controller/supervisor/active/slurmd-errors.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';

const undrainedAfter = (...lines) => undrainedWithLog([], ...lines);

async function undrainedWithLog(logLines, ...lines) {
  const {readLogLine, reportedOnlyDuplicates} = watchDuplicateLaunches();
  logLines.forEach(readLogLine);
  const undrain = vi.fn(async () => undefined);
  await undrainAfterDuplicateLaunch(linux, {
    drainedNodes: async () => lines.join('\n'),
    reportedOnlyDuplicates,
    undrain,
  });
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

const logged = (node, error) => `slurmctld: error: slurmd error running JobId=41733 on node(s)=${node}: ${error}`;
const duplicate = logged('node001', 'Duplicate job id');
const fault = logged('node001', 'Slurmd could not execve job');
const generalReason = 'slurm|node[001-002]|batch job complete failure';

it('undrains a node with the general reason if the log names a duplicate job ID, whatever else is logged', () =>
  fc.assert(
    fc.asyncProperty(fc.array(fc.string()), fc.string(), async (noise, error) => {
      const logLines = [...noise, duplicate, logged('node002', `I/O ${error}`), ...noise];
      expect(await undrainedWithLog(logLines, generalReason)).toEqual(['node001']);
    }),
    {seed: 61, numRuns: 30},
  ));

it.each([
  ['no error', [], generalReason],
  ['a fault before the duplicate', [fault, duplicate], generalReason],
  ['a fault after the duplicate', [duplicate, fault], generalReason],
  ["the error inside a user's text", [`slurmctld: setting name to ${duplicate}`], generalReason],
  ['a duplicate on a node that an operator drained', [duplicate], 'root|node001|batch job complete failure'],
  ['a duplicate on a node with another reason', [duplicate], 'slurm|node001|Prolog error'],
])('changes nothing if the log has %s', async (_, logLines, line) => {
  expect(await undrainedWithLog(logLines, line)).toEqual([]);
});
