// Reads a controller's load, memory, disks, clock, units and marker files.

import {HpchaError} from '../../core/error.ts';
import type {DiskFacts, HostFacts, UnitFacts} from '../../core/facts/host.ts';
import {type Order, ordersFolder, parseOrder} from '../../core/order.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, Output} from '../../transport/host.ts';
import {addressesCommand} from '../keepalived/read.ts';
import {wholeText} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {
  linesByFile,
  outputIfInstalled,
  type ResultsByName,
  requiredOutput,
  resultsByName,
  systemdManagerCommand,
} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';

/**
 * Parses `df -B1 --output=target,size,used,avail,ipcent` into one entry per mount point. The size is used + available,
 * as in df's own percentage, because services cannot use the blocks reserved for root.
 */
export function parseDisks(text: string, readOnly: ReadonlySet<string>, where: string): readonly DiskFacts[] {
  const disks = new Map<string, DiskFacts>();
  for (const line of text.split('\n').slice(1)) {
    const match = /^(\S.*?) (\d+) (\d+) (\d+) (\d+%|-)$/.exec(line.trimEnd().replaceAll(/\s+/g, ' '));
    if (match === null) continue;
    const [, path = '', , used = '', available = '', inodes = ''] = match;
    disks.set(path, {
      path,
      sizeBytes: Number(used) + Number(available),
      usedBytes: Number(used),
      inodesUsedPercent: inodes === '-' ? null : Number(inodes.slice(0, -1)),
      readOnly: readOnly.has(path),
    });
  }
  if (disks.size === 0) throw new HpchaError({code: 'parse', where, what: t('df listed no filesystem')});
  return [...disks.values()];
}

/** Parses `systemctl list-units --state=failed --plain --no-legend`. The unit is the first word of each line. */
export function parseFailedUnits(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim().split(/\s+/)[0] ?? '')
    .filter((unit) => unit !== '');
}

/** The last field of `chronyc -c tracking` is the leap status. Returns null if the output is incomplete. */
export function parseSynchronised(csv: string): boolean | null {
  const fields = csv.trim().split(',');
  if (fields.length < 14) return null;
  return fields.at(-1) !== 'Not synchronised';
}

const pendingDirectory = '/var/lib/hpcha/pending/';
const backupDirectory = '/var/lib/hpcha/backups/';
const runDirectory = '/run/hpcha/';

/** Sorts the marker files into pending restarts, flags, the lock, backups and announced changes. */
export function parseMarkerFiles(text: string): {
  readonly pending: readonly string[];
  readonly flags: readonly string[];
  readonly locked: boolean;
  readonly orders: readonly Order[];
  readonly backups: readonly string[];
} {
  const paths = text.split('\n').filter((line) => line !== '');
  const below = (directory: string): readonly string[] =>
    paths.filter((path) => path.startsWith(directory)).map((path) => path.slice(directory.length));
  return {
    pending: below(pendingDirectory),
    flags: paths.filter((path) => path.startsWith(runDirectory) && isFlag(path.slice(runDirectory.length))),
    locked: paths.includes(`${runDirectory}op.json`),
    backups: below(backupDirectory),
    orders: below(`${ordersFolder}/`).flatMap((name) => parseOrder(name) ?? []),
  };
}

/** Matches maintenance flags and drill leftovers. Check results and the lock file are part of normal operation. */
function isFlag(name: string): boolean {
  return /^(maintenance|drill)/.test(name);
}

/** Finds `table inet hpcha_drill` left over from a drill (docs/services.md#hosts). */
export function drillTables(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^table \S+ hpcha_drill/.test(line));
}

/** `ip -j addr` lists the root queueing discipline of each link. A link without one counts as unknown. */
export function hasOnlyClasslessQdiscs(addresses: string, plain: ReadonlySet<string>): boolean {
  const names = [...addresses.matchAll(/"qdisc":"([^"]*)"/g)].map((match) => match[1] ?? '');
  const links = [...addresses.matchAll(/"ifname":/g)].length;
  return links > 0 && names.length === links && names.every((name) => plain.has(name));
}

/** Finds netem queueing disciplines, which only drills and tests install. */
export function netemQueues(text: string): readonly string[] {
  return text
    .split('\n')
    .filter((line) => /^qdisc netem /.test(line))
    .map((line) => `netem on ${/ dev (\S+)/.exec(line)?.[1] ?? '?'}`);
}

/** Returns all tables that nft lists, as `family name`. */
export function parseTables(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => {
    const match = /^table (\S+ \S+)/.exec(line.trim());
    return match?.[1] === undefined ? [] : [match[1]];
  });
}

export type HostFileFacts = Pick<
  HostFacts,
  'hostname' | 'kernel' | 'os' | 'cpus' | 'load1' | 'memory' | 'uptimeSeconds'
> & {
  /** The mount points that are mounted read-only. */
  readonly readOnly: ReadonlySet<string>;
};

/** Parses the output of `host-files`. Throws `parse` if a file that every Linux system has is missing. */
export function parseHostFiles(text: string, where: string): HostFileFacts {
  const files = linesByFile(text);
  const firstLine = (file: string): string => {
    const line = files.get(file)?.[0];
    if (line === undefined)
      throw new HpchaError({code: 'parse', where, what: t('{file} is missing from the output', {file})});
    return line.trim();
  };
  return {
    hostname: firstLine('/proc/sys/kernel/hostname'),
    kernel: firstLine('/proc/sys/kernel/osrelease'),
    os: parseOsRelease(files.get('/etc/os-release') ?? []),
    cpus: countCpus(firstLine('/sys/devices/system/cpu/online')),
    load1: parseNumber(firstLine('/proc/loadavg').split(' ')[0], '/proc/loadavg', where),
    memory: parseMemory(files.get('/proc/meminfo') ?? [], where),
    uptimeSeconds: parseNumber(firstLine('/proc/uptime').split(' ')[0], '/proc/uptime', where),
    readOnly: readOnlyMounts(files.get('/proc/mounts') ?? []),
  };
}

export function parseOsRelease(lines: readonly string[]): HostFacts['os'] {
  const values = new Map<string, string>();
  for (const line of lines) {
    const match = /^([A-Z_]+)=(.*)$/.exec(line.trim());
    if (match?.[1] !== undefined && match[2] !== undefined)
      values.set(match[1], match[2].replace(/^(["'])(.*)\1$/, '$2'));
  }
  return {
    id: values.get('ID') ?? '',
    version: values.get('VERSION_ID') ?? '',
    codename: values.get('VERSION_CODENAME') ?? '',
    name: values.get('PRETTY_NAME') ?? '',
  };
}

/** Counts the CPUs in the kernel's online list. For example, `0-3,6` gives 5. */
export function countCpus(list: string): number {
  return list.split(',').reduce((sum, range) => {
    const [from, to] = range.split('-').map(Number);
    if (from === undefined || !Number.isInteger(from)) return sum;
    return sum + (to === undefined ? 1 : to - from + 1);
  }, 0);
}

/** Parses /proc/meminfo into bytes. */
export function parseMemory(lines: readonly string[], where: string): HostFacts['memory'] {
  const kilobytes = (name: string): number => {
    const line = lines.find((each) => each.startsWith(`${name}:`));
    return parseNumber(line?.split(/\s+/)[1], `/proc/meminfo ${name}`, where);
  };
  return {totalBytes: kilobytes('MemTotal') * 1024, availableBytes: kilobytes('MemAvailable') * 1024};
}

function readOnlyMounts(lines: readonly string[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const line of lines) {
    const [, target, , options] = line.split(' ');
    if (target === undefined) continue;
    // The last mount on a path is the visible one, so a later writable mount hides an earlier read-only one.
    if (options?.split(',').includes('ro')) found.add(target);
    else found.delete(target);
  }
  return found;
}

function parseNumber(text: string | undefined, what: string, where: string): number {
  const value = Number(text);
  if (text === undefined || text === '' || !Number.isFinite(value)) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('{name} is not a number: {said}', {name: what, said: text ?? 'nothing'}),
    });
  }
  return value;
}

export const hostProbe: PerHostProbeDefinition<'host'> = {
  per: 'host',
  id: 'host',
  service: 'host',
  intervalMs: 5_000,
  watchedMs: 20_000,
  timeoutMs: 7_000,
  read: async (reader, {config}, signal) => {
    const startedAt = Date.now();
    const results = resultsByName(await reader.readAll(catalogue.hostCommands(config), signal));
    const span = {from: startedAt, to: Date.now()};
    const {readOnly, ...files} = parseHostFiles(
      requiredOutput(results, catalogue.hostFilesCommand(), reader.host).stdout,
      reader.host,
    );
    const markers = parseMarkerFiles(requiredOutput(results, catalogue.hostMarkerFilesCommand(), reader.host).stdout);
    const shown = requiredOutput(results, catalogue.hostUnitsCommand(), reader.host).stdout;
    const units = parseUnitShow(shown, catalogue.managedUnits, reader.host);
    return {
      ...files,
      disks: parseDisks(
        requiredOutput(results, catalogue.hostDisksCommand(config), reader.host).stdout,
        readOnly,
        reader.host,
      ),
      clockOffsetMs: minimumClockOffsetMs(
        requiredOutput(results, catalogue.hostClockCommand(), reader.host).stdout,
        span,
      ),
      timeSynchronised: synchronised(results, units.get('chrony.service'), reader),
      failedUnits: await failedUnits(results, reader, signal),
      units: [...units.values()],
      pendingRestarts: markers.pending,
      locked: markers.locked,
      ...(markers.orders.length === 0 ? {} : {orders: markers.orders}),
      backups: markers.backups,
      ...((await isFirewallFlushed(results, reader, signal)) ? {firewallFlushed: true as const} : {}),
      leftovers: [...markers.flags, ...(await leftovers(results, reader, signal))],
    };
  },
};

/**
 * Returns only the part of the offset that the query's duration cannot explain, so a busy host does not look skewed.
 */
function minimumClockOffsetMs(
  clock: string,
  interval: {readonly from: number; readonly to: number},
): HostFacts['clockOffsetMs'] {
  const remoteMs = Number(clock.trim()) * 1000;
  if (!Number.isFinite(remoteMs) || remoteMs <= 0) return null;
  if (remoteMs < interval.from) return Math.round(remoteMs - interval.from);
  return remoteMs > interval.to ? Math.round(remoteMs - interval.to) : 0;
}

/** The count is cheap to read. The names are queried only if it is not zero. */
async function failedUnits(
  results: ResultsByName,
  reader: HostReader,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const count = /^NFailedUnits=(\d+)$/m.exec(requiredOutput(results, systemdManagerCommand(), reader.host).stdout)?.[1];
  if (count === '0') return [];
  return parseFailedUnits((await reader.read(catalogue.hostFailedUnitsCommand(), signal)).stdout);
}

/** A stopped chronyd means not synchronised. The result is unknown if chronyd refuses the query or is not installed. */
function synchronised(results: ResultsByName, chrony: UnitFacts | undefined, reader: HostReader): boolean | null {
  const output = outputIfInstalled(results, catalogue.hostTimeCommand(), reader.host);
  if (output === null) return null;
  if (output.exitCode === 0) return parseSynchronised(output.stdout);
  return chrony?.active === 'inactive' || chrony?.active === 'failed' ? false : null;
}

async function leftovers(results: ResultsByName, reader: HostReader, signal: AbortSignal): Promise<readonly string[]> {
  const tables = outputIfInstalled(results, catalogue.hostTablesCommand(), reader.host);
  const links = requiredOutput(results, addressesCommand, reader.host).stdout;
  const queues = hasOnlyClasslessQdiscs(links, catalogue.classlessQdiscs) ? null : await readQdiscs(reader, signal);
  return [
    ...(tables === null ? [] : drillTables(tables.stdout)),
    ...(queues === null ? [] : netemQueues(queues.stdout)),
  ];
}

/** Returns null if `tc` is not installed. */
async function readQdiscs(reader: HostReader, signal: AbortSignal): Promise<Output | null> {
  const results = resultsByName(await reader.readAll([catalogue.hostQueuesCommand()], signal));
  return outputIfInstalled(results, catalogue.hostQueuesCommand(), reader.host);
}

async function isFirewallFlushed(results: ResultsByName, reader: HostReader, signal: AbortSignal): Promise<boolean> {
  const tables = outputIfInstalled(results, catalogue.hostTablesCommand(), reader.host);
  if (tables === null || parseTables(tables.stdout).includes('inet hpcha')) return false;
  return wholeText((await reader.readAll([catalogue.hostFirewallCommand], signal))[0])?.trim() === 'active';
}
