// The reader of each table in src/base/text/table-pages.ts.

import type {Table} from '../../base/core/table.ts';
import type {TableTopic} from '../../base/text/table-pages.ts';
import {readDiskTable} from './read-disks.ts';
import {readLicenseTable} from './read-license-table.ts';
import {readSoftware} from './read-software.ts';
import {readPartitionTable, readQosTable, readReservationTable, readShareTable} from './read-tables.ts';
import {readUpdates} from './read-updates.ts';
import {readUsers} from './read-users.ts';
import {onAnyController, requireAccounting, type SlurmClient, type WorkloadSource} from './slurm-client.ts';

type TableReader = (source: WorkloadSource, signal: AbortSignal) => Promise<Table>;
type SlurmReader = (slurm: SlurmClient) => Promise<Table>;

const fromSlurm =
  (read: SlurmReader): TableReader =>
  (source, signal) =>
    onAnyController(source, signal, read);

const fromAccounting =
  (read: SlurmReader): TableReader =>
  (source, signal) => {
    requireAccounting(source);
    return onAnyController(source, signal, read);
  };

export const tableReaders: Readonly<Record<TableTopic, TableReader>> = {
  partitions: fromSlurm(readPartitionTable),
  reservations: fromSlurm(readReservationTable),
  qos: fromAccounting(readQosTable),
  disks: readDiskTable,
  fairshare: fromAccounting(readShareTable),
  licenses: fromSlurm(readLicenseTable),
  software: readSoftware,
  users: readUsers,
  updates: readUpdates,
};
