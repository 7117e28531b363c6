// Reads the partitions with their limits and their counts of nodes and CPUs.

import {queryRows} from './rows.ts';
import type {SlurmRunner} from './runner.ts';
import {type Allocation, allocationOf, secondsOf} from './values.ts';

export type SlurmPartition = {
  readonly name: string;
  readonly isDefault: boolean;
  /** `up`, `down`, `drain` or `inactive`. */
  readonly state: string;
  readonly up: boolean;
  readonly timeLimitSeconds: number | null;
  readonly nodes: Allocation;
  readonly cpus: Allocation;
  readonly nodeList: string;
};

/** Without `all`, sinfo omits the partitions that are hidden, or that the querying account may not use. */
export async function readPartitions(slurm: SlurmRunner, {all = false} = {}): Promise<readonly SlurmPartition[]> {
  const {rows} = await queryRows(slurm, {
    program: 'sinfo',
    args: [...(all ? ['--all'] : []), '--summarize'],
    columns: ['PartitionName', 'Partition', 'Available', 'Time', 'NodeAIOT', 'CPUsState', 'NodeList'],
    map: (row) => ({
      name: row.PartitionName,
      isDefault: row.Partition.endsWith('*'),
      state: row.Available,
      up: row.Available === 'up',
      timeLimitSeconds: secondsOf(row.Time),
      nodes: allocationOf(row.NodeAIOT),
      cpus: allocationOf(row.CPUsState),
      nodeList: row.NodeList,
    }),
  });
  return rows;
}
