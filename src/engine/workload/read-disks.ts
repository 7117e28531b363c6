// Reads the disk usage of users and groups from the controllers' records. Nothing is measured on request.

import type {DirectoryUsage, UsageRecord} from '../../base/core/disk-usage.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {quotaPercent} from '../../base/core/quotas.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Table} from '../../base/core/table.ts';
import {t} from '../../base/text/phrases.ts';
import {diskUsageCommand, requireUsageRecord} from '../../probes/host/read-disk-warnings.ts';
import {BoundedBytes} from '../transport/stream-buffers.ts';
import type {WorkloadSource} from './slurm-client.ts';

export type DiskFigures = Pick<DirectoryUsage, 'kind' | 'name' | 'quotaBytes'> & {
  readonly usedBytes: number | null;
  readonly percent: number | null;
  readonly files: number | null;
  /** Null without a quota. */
  readonly enforced: boolean | null;
  readonly measuredAt: string;
};

/** The largest come first. `disks` is null if no controller has a record. */
export type DiskReading = {readonly disks: readonly DiskFigures[] | null; readonly problems: readonly Text[]};

const maxRecordBytes = 64 * 1024 * 1024;

export async function readDisks({config, transport}: WorkloadSource, signal: AbortSignal): Promise<DiskReading> {
  const failures: Text[] = [];
  const read = async (host: HostName) => {
    const bytes = new BoundedBytes(maxRecordBytes);
    try {
      await transport.connection(host).readLarge(diskUsageCommand, (chunk) => bytes.add(chunk), signal);
      const text = bytes.bytes().toString('utf8');
      return text === '' ? [] : [{host, ...requireUsageRecord(text, host)}];
    } catch (thrown) {
      const error = toHpchaError(thrown, host);
      if (error.code === 'cancelled' || error.code === 'bug') throw error;
      failures.push(t('the disk usage on {host} was not read: {why}', {host, why: error.what}));
      return [];
    }
  };
  const records = (await Promise.all(config.nodes.controllers.map(({hostname}) => read(hostname)))).flat();
  // A controller whose brick or mount is missing finds no directories.
  const flaws = ({errors, directories}: UsageRecord): number => errors.length + (directories.length === 0 ? 1 : 0);
  const [newest] = records.sort((a, b) => flaws(a) - flaws(b) || b.at - a.at);
  if (newest === undefined) return {disks: null, problems: failures};
  return {
    disks: newest.directories.toSorted((a, b) => (b.bytes ?? -1) - (a.bytes ?? -1)).map(figuresOf),
    problems: newest.errors.map((why) => t('the measurement on {host} failed: {why}', {host: newest.host, why})),
  };
}

function figuresOf(directory: DirectoryUsage): DiskFigures {
  const {name, kind, bytes, quotaBytes, entries, enforcedBytes, measuredAt} = directory;
  return {
    name,
    kind,
    usedBytes: bytes,
    quotaBytes,
    percent: quotaPercent(directory),
    files: entries,
    enforced: quotaBytes === null ? null : enforcedBytes === quotaBytes,
    measuredAt: new Date(measuredAt).toISOString(),
  };
}

export async function readDiskTable(source: WorkloadSource, signal: AbortSignal): Promise<Table> {
  const {disks, problems} = await readDisks(source, signal);
  const columns = [
    {key: 'name', title: t('owner')},
    {key: 'kind', title: t('owner type')},
    {key: 'usedBytes', title: t('usage'), format: 'bytes'},
    {key: 'quotaBytes', title: t('quota'), format: 'bytes'},
    {key: 'percent', title: '%'},
    {key: 'files', title: t('files')},
    {key: 'enforced', title: t('enforced')},
    {key: 'measuredAt', title: t('measured'), format: 'time'},
  ] as const;
  const unmeasured = t(
    'No controller has measured the disk usage. That starts a minute after setup, unless the homes have root_squash.',
  );
  return {
    columns,
    rows: (disks ?? []).map((each) => columns.map(({key}) => (key === 'kind' ? t(each.kind) : each[key]))),
    problems: disks === null && problems.length === 0 ? [unmeasured] : problems,
  };
}
