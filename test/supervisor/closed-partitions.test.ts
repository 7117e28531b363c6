// Partitions that an operator closed stay closed when slurmctld starts from a changed slurm.conf.

import {expect, test} from 'vitest';
import {
  recordClosedPartitions,
  withClosedPartitions,
} from '../../src/controller/supervisor/active/closed-partitions.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {temporaryDirectory} from './support.ts';

const open = 'PartitionName=a Nodes=n1 State=UP\nPartitionName=b Nodes=n1\n';

test.each([
  [open, 'a|DRAIN\nb|UP', open, 'PartitionName=a Nodes=n1 State=DRAIN\nPartitionName=b Nodes=n1\n'],
  [open, 'a|UP\nb|DOWN', 'PartitionName=b Nodes=n2\n', 'PartitionName=b Nodes=n2 State=DOWN\n'],
  [open, 'a|DRAIN', 'PartitionName=a State=INACTIVE\n', 'PartitionName=a State=INACTIVE\n'],
  ['PartitionName=a State=DOWN\n', 'a|DOWN', open, open],
  [open, 'a|UP\nb|UP', open, open],
])('with %j and the states %j, the next file %j becomes %j', async (before, states, next, expected) => {
  const directory = temporaryDirectory();
  await recordClosedPartitions(linux, directory, open, 'a|DOWN\nb|DOWN');
  await recordClosedPartitions(linux, directory, before, states);
  expect(await withClosedPartitions(linux, directory, next)).toBe(expected);
});
