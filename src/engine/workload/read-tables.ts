// Reads the tables of partitions, reservations, QOS and fair share.

import {instantOf} from '../../base/core/slurm/values.ts';
import type {SlurmTable, TableTopic} from '../../base/core/workload.ts';
import {cleanText} from '../transport/output.ts';
import {makeMark, readMarkedRows} from './marked-rows.ts';
import type {SlurmClient} from './slurm-client.ts';

export function readTable(slurm: SlurmClient, topic: TableTopic): Promise<SlurmTable> {
  switch (topic) {
    case 'partitions':
      return readPartitions(slurm);
    case 'reservations':
      return slurm.run('scontrol', ['--oneliner', 'show', 'reservation']).then(parseReservations);
    case 'qos':
      return readDelimited(slurm, 'sacctmgr', ['show', 'qos'], 'format=', qosColumns);
    case 'fairshare':
      return readDelimited(slurm, 'sshare', ['--all'], '--format=', shareColumns);
  }
}

const qosColumns = ['Name', 'Priority', 'MaxWall', 'MaxJobsPU', 'MaxSubmitPU', 'MaxTRESPU', 'GrpTRES', 'Preempt'];
const shareColumns = ['Account', 'User', 'RawShares', 'NormShares', 'EffectvUsage', 'FairShare', 'RawUsage'];

/** sshare indents an account to show its parent, so leading spaces are kept. */
async function readDelimited(
  slurm: SlurmClient,
  program: 'sacctmgr' | 'sshare',
  args: readonly string[],
  formatOption: string,
  columns: readonly string[],
): Promise<SlurmTable> {
  const output = await slurm.run(program, ['--noheader', '--parsable2', ...args, formatOption + columns.join(',')]);
  const lines = cleanText(output).split('\n');
  return {columns, rows: lines.filter((line) => line !== '').map((line) => line.split('|'))};
}

/** The titles that sinfo prints, by the name of the field. */
const partitionColumns = {
  Partition: 'Partition',
  Available: 'Avail',
  Time: 'TimeLimit',
  NodeAIOT: 'Nodes(A/I/O/T)',
  CPUsState: 'CPUs(A/I/O/T)',
  NodeList: 'NodeList',
};

async function readPartitions(slurm: SlurmClient): Promise<SlurmTable> {
  const mark = makeMark();
  const fields = Object.keys(partitionColumns).map((field) => `${field}:${mark}`);
  const output = await slurm.run('sinfo', ['--noheader', '--all', '--summarize', `--Format=${fields.join(',')}`]);
  const rows = readMarkedRows(output, {mark, columns: fields.length, command: 'sinfo'});
  return {columns: Object.values(partitionColumns), rows: rows.map((row) => row.map((word) => cleanText(word).trim()))};
}

const reservationColumns = ['ReservationName', 'State', 'StartTime', 'EndTime', 'Nodes', 'Users', 'Accounts', 'Flags'];

/** Without reservations, scontrol prints one sentence instead. Times are converted to ISO 8601. */
export function parseReservations(output: string): SlurmTable {
  const rows = cleanText(output)
    .split('\n')
    .filter((line) => line.startsWith('ReservationName='))
    .map((line) =>
      reservationColumns.map((key) => {
        const value = new RegExp(`(?:^| )${key}=(.*?)(?= \\w+=|$)`).exec(line)?.[1] ?? '';
        if (value === '(null)') return '';
        return key.endsWith('Time') ? (instantOf(value) ?? value) : value;
      }),
    );
  return {columns: reservationColumns, rows};
}
