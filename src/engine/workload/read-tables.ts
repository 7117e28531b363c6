// Reads the tables of partitions, reservations, QOS and fair share.

import {cleanText} from '../../base/core/clean-text.ts';
import {formatSlurmTime} from '../../base/core/quantity.ts';
import {readPartitions} from '../../base/core/slurm/partitions.ts';
import {parseRecords, splitRows} from '../../base/core/slurm/rows.ts';
import {stdoutOf} from '../../base/core/slurm/runner.ts';
import {type Allocation, instantOf} from '../../base/core/slurm/values.ts';
import type {Table} from '../../base/core/table.ts';
import type {SlurmClient} from './slurm-client.ts';

export const readReservationTable = (slurm: SlurmClient): Promise<Table> =>
  stdoutOf(slurm, 'scontrol', ['--oneliner', 'show', 'reservation']).then(parseReservations);

export const readQosTable = (slurm: SlurmClient): Promise<Table> =>
  readDelimited(slurm, 'sacctmgr', ['show', 'qos'], 'format=', qosColumns);

export const readShareTable = (slurm: SlurmClient): Promise<Table> =>
  readDelimited(slurm, 'sshare', ['--all'], '--format=', shareColumns);

/** The columns have the names that Slurm's own commands use. */
const columnsNamed = (keys: readonly string[]): Table['columns'] =>
  keys.map((key) => (key.endsWith('Time') ? {key, format: 'time'} : {key}));

const qosColumns = ['Name', 'Priority', 'MaxWall', 'MaxJobsPU', 'MaxSubmitPU', 'MaxTRESPU', 'GrpTRES', 'Preempt'];
const shareColumns = ['Account', 'User', 'RawShares', 'NormShares', 'EffectvUsage', 'FairShare', 'RawUsage'];

/** sshare indents an account to show its parent, so leading spaces are kept. */
async function readDelimited(
  slurm: SlurmClient,
  program: 'sacctmgr' | 'sshare',
  args: readonly string[],
  formatOption: string,
  columns: readonly string[],
): Promise<Table> {
  const output = await stdoutOf(slurm, program, [
    '--noheader',
    '--parsable2',
    ...args,
    formatOption + columns.join(','),
  ]);
  return {columns: columnsNamed(columns), rows: splitRows(cleanText(output), columns).map(Object.values)};
}

/** The titles and the values are those that sinfo prints. */
export async function readPartitionTable(slurm: SlurmClient): Promise<Table> {
  const counts = ({allocated, idle, other, total}: Allocation): string => `${allocated}/${idle}/${other}/${total}`;
  return {
    columns: columnsNamed(['Partition', 'Avail', 'TimeLimit', 'Nodes(A/I/O/T)', 'CPUs(A/I/O/T)', 'NodeList']),
    rows: (await readPartitions(slurm, {all: true})).map((partition) => [
      partition.isDefault ? `${partition.name}*` : partition.name,
      partition.state,
      partition.timeLimitSeconds === null ? 'infinite' : formatSlurmTime(partition.timeLimitSeconds),
      counts(partition.nodes),
      counts(partition.cpus),
      partition.nodeList,
    ]),
  };
}

const reservationColumns = ['ReservationName', 'State', 'StartTime', 'EndTime', 'Nodes', 'Users', 'Accounts', 'Flags'];

/** Without reservations, scontrol prints one sentence instead. Times are converted to ISO 8601. */
export function parseReservations(output: string): Table {
  const rows = parseRecords(cleanText(output), reservationColumns).map((record) =>
    Object.entries(record).map(([key, value]) => (key.endsWith('Time') ? (instantOf(value) ?? value) : value)),
  );
  return {columns: columnsNamed(reservationColumns), rows};
}
