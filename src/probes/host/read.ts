// Asks a controller about itself: load, memory, disks, clock, units, marks that something is pending or left over.

import {HpchaError} from '../../core/error.ts';
import type {DiskFacts, HostFacts, UnitFacts} from '../../core/facts/host.ts';
import {type Order, ordersFolder, parseOrder} from '../../core/order.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, Output} from '../../transport/host.ts';
import {addressesCommand} from '../keepalived/read.ts';
import {wholeText} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {type Answers, answersOf, linesByFile, managerCommand, mayLack, mustHave} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';

// Reads what df, systemctl, chronyc, find, nft and tc say about a host.

/**
 * `df -B1 --output=target,size,used,avail,ipcent`. Size is used + available, as df itself reckons its percentage: what root
 * alone may still write is no room for a service. One entry a mount point.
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

/** `systemctl list-units --state=failed --plain --no-legend`: the first word of each line. Nothing failed: no lines. */
export function parseFailedUnits(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim().split(/\s+/)[0] ?? '')
    .filter((unit) => unit !== '');
}

/** The last field of `chronyc -c tracking` is the leap status. null: chronyd did not say. */
export function parseSynchronised(csv: string): boolean | null {
  const fields = csv.trim().split(',');
  if (fields.length < 14) return null;
  return fields.at(-1) !== 'Not synchronised';
}

const pendingFolder = '/var/lib/hpcha/pending/';
const backupFolder = '/var/lib/hpcha/backups/';
const runFolder = '/run/hpcha/';

/** Files found under the folders of marks: names of pending restarts, and leftovers that an operator must know of. */
export function parseMarks(text: string): {
  readonly pending: readonly string[];
  readonly flags: readonly string[];
  readonly locked: boolean;
  readonly orders: readonly Order[];
  readonly backups: readonly string[];
} {
  const paths = text.split('\n').filter((line) => line !== '');
  const below = (folder: string): readonly string[] =>
    paths.filter((path) => path.startsWith(folder)).map((path) => path.slice(folder.length));
  return {
    pending: below(pendingFolder),
    flags: paths.filter((path) => path.startsWith(runFolder) && isFlag(path.slice(runFolder.length))),
    locked: paths.includes(`${runFolder}op.json`),
    backups: below(backupFolder),
    orders: below(`${ordersFolder}/`).flatMap((name) => parseOrder(name) ?? []),
  };
}

/** Maintenance flags and what drills leave behind; results of checks and the lock are the daily business of their owners. */
function isFlag(name: string): boolean {
  return /^(maintenance|drill)/.test(name);
}

/** `table inet hpcha_drill` left over from a drill (docs/services.md#hosts). */
export function drillTables(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^table \S+ hpcha_drill/.test(line));
}

/** `ip -j addr` names each link's own queueing discipline; one that it does not name counts as unknown. */
export function hasPlainQueues(addresses: string, plain: ReadonlySet<string>): boolean {
  const names = [...addresses.matchAll(/"qdisc":"([^"]*)"/g)].map((match) => match[1] ?? '');
  const links = [...addresses.matchAll(/"ifname":/g)].length;
  return links > 0 && names.length === links && names.every((name) => plain.has(name));
}

/** Queueing disciplines that only tests put in place. */
export function netemQueues(text: string): readonly string[] {
  return text
    .split('\n')
    .filter((line) => /^qdisc netem /.test(line))
    .map((line) => `netem on ${/ dev (\S+)/.exec(line)?.[1] ?? '?'}`);
}

/** All tables that nft lists, as `family name`. */
export function parseTables(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => {
    const match = /^table (\S+ \S+)/.exec(line.trim());
    return match?.[1] === undefined ? [] : [match[1]];
  });
}

// Reads the kernel's and the system's own files: load, memory, uptime, mounts, processors, distribution.

export type HostFileFacts = Pick<
  HostFacts,
  'hostname' | 'kernel' | 'os' | 'cpus' | 'load1' | 'memory' | 'uptimeSeconds'
> & {
  /** Mount points that the kernel has read-only. */
  readonly readOnly: ReadonlySet<string>;
};

/** Parses the answer of `host-files`. Rejects (`parse`) where a file that every Linux has is missing. */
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
    load1: numberOf(firstLine('/proc/loadavg').split(' ')[0], '/proc/loadavg', where),
    memory: parseMemory(files.get('/proc/meminfo') ?? [], where),
    uptimeSeconds: numberOf(firstLine('/proc/uptime').split(' ')[0], '/proc/uptime', where),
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

/** `0-3,6` → 5: the kernel's list of processors that are on. */
export function countCpus(list: string): number {
  return list.split(',').reduce((sum, range) => {
    const [from, to] = range.split('-').map(Number);
    if (from === undefined || !Number.isInteger(from)) return sum;
    return sum + (to === undefined ? 1 : to - from + 1);
  }, 0);
}

/** /proc/meminfo in bytes. */
export function parseMemory(lines: readonly string[], where: string): HostFacts['memory'] {
  const kilobytes = (name: string): number => {
    const line = lines.find((each) => each.startsWith(`${name}:`));
    return numberOf(line?.split(/\s+/)[1], `/proc/meminfo ${name}`, where);
  };
  return {totalBytes: kilobytes('MemTotal') * 1024, availableBytes: kilobytes('MemAvailable') * 1024};
}

function readOnlyMounts(lines: readonly string[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const line of lines) {
    const [, target, , options] = line.split(' ');
    if (target === undefined) continue;
    // The last mount on a place is the one that is seen; a later writable one hides an earlier read-only one.
    if (options?.split(',').includes('ro')) found.add(target);
    else found.delete(target);
  }
  return found;
}

function numberOf(text: string | undefined, what: string, where: string): number {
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
    const askedAt = Date.now();
    const answers = answersOf(await reader.readAll(catalogue.hostCommands(config), signal));
    const span = {from: askedAt, to: Date.now()};
    const {readOnly, ...files} = parseHostFiles(
      mustHave(answers, catalogue.hostFilesCommand(), reader.host).stdout,
      reader.host,
    );
    const marks = parseMarks(mustHave(answers, catalogue.hostMarksCommand(), reader.host).stdout);
    const shown = mustHave(answers, catalogue.hostUnitsCommand(), reader.host).stdout;
    const units = parseUnitShow(shown, catalogue.managedUnits, reader.host);
    return {
      ...files,
      disks: parseDisks(
        mustHave(answers, catalogue.hostDisksCommand(config), reader.host).stdout,
        readOnly,
        reader.host,
      ),
      clockOffsetMs: surelyOff(mustHave(answers, catalogue.hostClockCommand(), reader.host).stdout, span),
      timeSynchronised: synchronised(answers, units.get('chrony.service'), reader),
      failedUnits: await failedUnits(answers, reader, signal),
      units: [...units.values()],
      pendingRestarts: marks.pending,
      locked: marks.locked,
      ...(marks.orders.length === 0 ? {} : {orders: marks.orders}),
      backups: marks.backups,
      ...((await isFirewallFlushed(answers, reader, signal)) ? {firewallFlushed: true as const} : {}),
      leftovers: [...marks.flags, ...(await leftovers(answers, reader, signal))],
    };
  },
};

/** The part of the offset that the time of asking cannot explain: a busy host must not look like one with a wrong clock. */
function surelyOff(clock: string, asked: {readonly from: number; readonly to: number}): HostFacts['clockOffsetMs'] {
  const there = Number(clock.trim()) * 1000;
  if (!Number.isFinite(there) || there <= 0) return null;
  if (there < asked.from) return Math.round(there - asked.from);
  return there > asked.to ? Math.round(there - asked.to) : 0;
}

/** systemd counts them for nothing; their names are asked only where there are any. */
async function failedUnits(answers: Answers, reader: HostReader, signal: AbortSignal): Promise<readonly string[]> {
  const count = /^NFailedUnits=(\d+)$/m.exec(mustHave(answers, managerCommand(), reader.host).stdout)?.[1];
  if (count === '0') return [];
  return parseFailedUnits((await reader.read(catalogue.hostFailedUnitsCommand(), signal)).stdout);
}

/** A chronyd that is stopped corrects no clock. One that runs and does not talk to us, or none at all, is not accused. */
function synchronised(answers: Answers, chrony: UnitFacts | undefined, reader: HostReader): boolean | null {
  const output = mayLack(answers, catalogue.hostTimeCommand(), reader.host);
  if (output === null) return null;
  if (output.exitCode === 0) return parseSynchronised(output.stdout);
  return chrony?.active === 'inactive' || chrony?.active === 'failed' ? false : null;
}

async function leftovers(answers: Answers, reader: HostReader, signal: AbortSignal): Promise<readonly string[]> {
  const tables = mayLack(answers, catalogue.hostTablesCommand(), reader.host);
  const links = mustHave(answers, addressesCommand, reader.host).stdout;
  const queues = hasPlainQueues(links, catalogue.plainQueues) ? null : await askQueues(reader, signal);
  return [
    ...(tables === null ? [] : drillTables(tables.stdout)),
    ...(queues === null ? [] : netemQueues(queues.stdout)),
  ];
}

/** null where there is no `tc`. */
async function askQueues(reader: HostReader, signal: AbortSignal): Promise<Output | null> {
  const answers = answersOf(await reader.readAll([catalogue.hostQueuesCommand()], signal));
  return mayLack(answers, catalogue.hostQueuesCommand(), reader.host);
}

async function isFirewallFlushed(answers: Answers, reader: HostReader, signal: AbortSignal): Promise<boolean> {
  const tables = mayLack(answers, catalogue.hostTablesCommand(), reader.host);
  if (tables === null || parseTables(tables.stdout).includes('inet hpcha')) return false;
  return wholeText((await reader.readAll([catalogue.hostFirewallCommand], signal))[0])?.trim() === 'active';
}
