// Judges the controllers themselves: disks, memory, clock, units, what is pending or left over (docs/services.md#hosts).

import type {ClusterConfig} from '../../config/schema.ts';
import type {DiskFacts, HostFacts} from '../../core/facts/host.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {Cell} from '../../core/verdict.ts';
import {verbatim, type WordId, word} from '../../text/cells.ts';
import {type JudgeInput, type JudgePart, levelOn, lostCell, noneCell, partOf, quietLine} from '../judge-kit.ts';

// Judges units, pending restarts and what drills left behind.

export function unitFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const managed = new Set(facts.units.map((unit) => unit.unit));
  return [
    ...facts.failedUnits.map((unit): Finding => {
      // What this product does not run has no say in its verdict, but whoever looks should know.
      const level = managed.has(unit) || /^hpcha-/.test(unit) || unit.endsWith('.mount') ? 'warning' : 'info';
      return found('UnitFailed', level, host, {unit}, `systemctl status ${unit}`);
    }),
    ...facts.units
      .filter((unit) => unit.enabled.startsWith('masked'))
      .map((unit) =>
        found('UnitMasked', 'warning', host, {unit: unit.unit, state: unit.enabled}, `systemctl unmask ${unit.unit}`),
      ),
    ...(facts.firewallFlushed ? [found('FirewallFlushed', 'warning', host, {}, 'start')] : []),
    ...facts.pendingRestarts.map((name) => found('RestartPending', 'warning', host, {unit: name}, 'start')),
    ...facts.leftovers
      .filter((what) => !what.includes('/maintenance'))
      .map((what) => found('DrillResidue', 'warning', host, {what}, undefined)),
  ];
}

function found<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: HostName,
  params: FindingParams<Code>,
  remedy: string | undefined,
): Finding {
  return asFinding({code, level, where, service: 'host', params, ...(remedy === undefined ? {} : {remedy})});
}

// Judges filesystems: how full, how many inodes, read-only (X8, docs/services.md#cross-service-rules).

/** A full data directory makes a Galera node inconsistent and aborts it (X8). */
const datadirCriticalPercent = 95;

export function usedPercent(disk: DiskFacts): number {
  return disk.sizeBytes === 0 ? 0 : (100 * disk.usedBytes) / disk.sizeBytes;
}

export function fullestDisk(facts: HostFacts): DiskFacts | undefined {
  return [...facts.disks].sort((a, b) => usedPercent(b) - usedPercent(a))[0];
}

export function diskFindings(config: ClusterConfig, host: HostName, facts: HostFacts): readonly Finding[] {
  return facts.disks.flatMap((disk) => [
    ...fillFindings(config, host, disk, disk === datadirDisk(facts)),
    ...inodeFindings(config, host, disk),
    ...(disk.readOnly ? [finding('FilesystemReadOnly', 'critical', host, {path: disk.path})] : []),
  ]);
}

/** The filesystem that /var/lib/mysql lies on: the longest mount point above it. */
function datadirDisk(facts: HostFacts): DiskFacts | undefined {
  return [...facts.disks]
    .filter((disk) => disk.path === '/' || '/var/lib/mysql'.startsWith(disk.path))
    .sort((a, b) => b.path.length - a.path.length)[0];
}

function fillFindings(config: ClusterConfig, host: HostName, disk: DiskFacts, datadir: boolean): readonly Finding[] {
  const percent = usedPercent(disk);
  const params = {path: disk.path, percent: Math.floor(percent)};
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  const database = config.nodes.controllers.some((each) => each.hostname === host && each.services.mariadb);
  if (datadir && database && percent > datadirCriticalPercent)
    return [finding('DiskDatadirFull', 'critical', host, params)];
  if (percent >= disk_critical_percent) return [finding('DiskFull', 'critical', host, params)];
  return percent >= disk_warning_percent ? [finding('DiskFilling', 'warning', host, params)] : [];
}

function inodeFindings(config: ClusterConfig, host: HostName, disk: DiskFacts): readonly Finding[] {
  const percent = disk.inodesUsedPercent;
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  if (percent === null || percent < disk_warning_percent) return [];
  const level = percent >= disk_critical_percent ? 'critical' : 'warning';
  return [finding('InodesFilling', level, host, {path: disk.path, percent})];
}

function finding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: HostName,
  params: FindingParams<Code>,
): Finding {
  return asFinding({
    code,
    level,
    where,
    service: 'host',
    params,
    evidence: {command: 'df -B1', raw: `${JSON.stringify(params)}`},
  });
}

// Judges the clocks: slurmctld's protection against two controllers in control compares wall clocks.

type Clock = {readonly host: HostName; readonly offsetMs: number};

export function clockFindings(input: JudgeInput): readonly Finding[] {
  return [...skewFindings(input), ...ownClockFindings(input), ...synchronisationFindings(input)];
}

function clocksOf({snapshot, config}: JudgeInput): readonly Clock[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Clock[] => {
    const reading = readingOf(snapshot, 'host', hostname);
    if (reading.kind !== 'seen' || reading.value.clockOffsetMs === null) return [];
    return [{host: hostname, offsetMs: reading.value.clockOffsetMs}];
  });
}

/** Between controllers, so that a wrong clock of our own machine accuses nobody. */
function skewFindings(input: JudgeInput): readonly Finding[] {
  const sorted = [...clocksOf(input)].sort((a, b) => a.offsetMs - b.offsetMs);
  const first = sorted[0];
  const last = sorted.at(-1);
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (first === undefined || last === undefined || middle === undefined) return [];
  const spread = last.offsetMs - first.offsetMs;
  const {clock_skew_warning_ms, clock_skew_critical_ms} = input.config.thresholds;
  if (spread < clock_skew_warning_ms) return [];
  const odd = middle.offsetMs - first.offsetMs > last.offsetMs - middle.offsetMs ? first : last;
  return [
    {
      code: 'ClockSkew',
      level: spread >= clock_skew_critical_ms ? 'critical' : 'warning',
      where: odd.host,
      service: 'host',
      params: {ms: Math.round(spread)},
      evidence: {command: 'date', raw: sorted.map((clock) => `${clock.host} ${clock.offsetMs} ms`).join('\n')},
    },
  ];
}

/** All controllers agree and we differ: then it is our clock. It has no say, but ages shown here would puzzle. */
function ownClockFindings(input: JudgeInput): readonly Finding[] {
  const offsets = clocksOf(input).map((clock) => clock.offsetMs);
  const nearest = Math.min(...offsets.map((offset) => Math.abs(offset)));
  if (offsets.length < 2 || nearest < input.config.thresholds.clock_skew_warning_ms) return [];
  return [
    {code: 'OwnClockDiffers', level: 'info', where: 'cluster', service: 'host', params: {ms: Math.round(nearest)}},
  ];
}

/** In the lab the clock is the host's and chrony only watches it. */
function synchronisationFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (config.lab) return [];
  return config.nodes.controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'host', hostname);
    if (reading.kind !== 'seen' || reading.value.timeSynchronised !== false) return [];
    return [
      {code: 'TimeNotSynchronised', level: 'warning', where: hostname, service: 'host', params: {}, remedy: 'start'},
    ];
  });
}

// Judges the nightly copies of the databases: that they stopped is mostly found out on the day on which one is needed.

/** Hours. One night may be missed for a reason: a controller that was off, a maintenance. Two may not. */
const oldAfter = 50;

/** Silent where nothing was ever copied: what is wrong there the failed unit says, or a cluster of an hour is no fault. */
export function backupFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (config.backup.at === false) return [];
  const times = config.nodes.controllers
    .flatMap(({hostname}) => seenValue(readingOf(snapshot, 'host', hostname))?.backups ?? [])
    .map(timeOf)
    .filter((time) => !Number.isNaN(time));
  if (times.length === 0) return [];
  const hours = Math.floor((snapshot.at - Math.max(...times)) / 3_600_000);
  if (hours <= oldAfter) return [];
  return [{code: 'BackupsOld', level: 'warning', where: 'cluster', service: 'host', params: {hours}, remedy: 'backup'}];
}

/** Of a copy's name, 20261218T023000Z, in milliseconds; NaN for another name. */
function timeOf(name: string): number {
  return Date.parse(name.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
}

export function judgeHost(input: JudgeInput): JudgePart {
  const cells: Record<HostName, Cell> = {};
  const findings: Finding[] = [...clockFindings(input), ...lockFindings(input), ...backupFindings(input)];
  for (const {hostname} of input.config.nodes.controllers) {
    const reading = readingOf(input.snapshot, 'host', hostname);
    if (reading.kind === 'none') cells[hostname] = noneCell(reading.why);
    else if (reading.kind === 'lost') {
      const lost = lostCell(input, 'host', hostname, reading);
      cells[hostname] = lost.cell;
      findings.push(...lost.findings);
    } else {
      findings.push(...hostFindings(input, hostname, reading.value));
      cells[hostname] = seenCell(reading.value, reading.at, findings, hostname);
    }
  }
  return partOf({cells, findings, line: lineOf(cells), tolerance: null, facts: {}});
}

function hostFindings(input: JudgeInput, host: HostName, facts: HostFacts): readonly Finding[] {
  return [
    ...diskFindings(input.config, host, facts),
    ...memoryFindings(host, facts),
    ...unitFindings(host, facts),
    ...nameFindings(host, facts),
  ];
}

/** That somebody works on the cluster is no fault, but nobody should take what it does for one. */
function lockFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  const held = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => seenValue(readingOf(snapshot, 'host', host))?.locked === true);
  if (held.length === 0) return [];
  const params = {hosts: held.join(', ')};
  return [{code: 'OperationLockHeld', level: 'info', where: 'cluster', service: 'host', params, remedy: 'runs list'}];
}

/** Percent of memory that programs can still get; below these the kernel soon kills something. */
const memoryWarning = 5;
const memoryCritical = 2;

function memoryFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const percent = availablePercent(facts);
  if (percent >= memoryWarning) return [];
  const level = percent < memoryCritical ? 'critical' : 'warning';
  return [{code: 'MemoryLow', level, where: host, service: 'host', params: {percent: Math.round(percent * 10) / 10}}];
}

function availablePercent({memory}: HostFacts): number {
  return memory.totalBytes === 0 ? 0 : (100 * memory.availableBytes) / memory.totalBytes;
}

/** Slurm and Galera know their members by name: a machine that calls itself something else is not found there. */
function nameFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const short = facts.hostname.split('.')[0];
  if (facts.hostname === host || short === host) return [];
  return [
    {
      code: 'HostCallsItselfOtherwise',
      level: 'warning',
      where: host,
      service: 'host',
      params: {actual: facts.hostname},
    },
  ];
}

function seenCell(facts: HostFacts, at: number, findings: readonly Finding[], host: HostName): Cell {
  const fullest = fullestDisk(facts);
  return {
    reading: 'seen',
    level: levelOn(findings, host),
    word: wordOf(facts, findings, host),
    at,
    facts: {
      load1: facts.load1,
      cpus: facts.cpus,
      memory_available_percent: Math.round(availablePercent(facts)),
      memory_total_bytes: facts.memory.totalBytes,
      disk_fullest: fullest?.path ?? null,
      disk_fullest_percent: fullest === undefined ? null : Math.round(usedPercent(fullest)),
      clock_offset_ms: facts.clockOffsetMs,
      time_synchronised: facts.timeSynchronised,
      uptime_seconds: Math.round(facts.uptimeSeconds),
      failed_units: facts.failedUnits.join(' '),
      pending_restarts: facts.pendingRestarts.join(' '),
      os: facts.os.name,
      kernel: facts.kernel,
    },
  };
}

/**
 * The worst thing in two words, or the load where all is well. A load below the number of processors is one word, so that a cluster
 * in which nothing happens is a picture in which nothing moves.
 */
function wordOf(facts: HostFacts, findings: readonly Finding[], host: HostName): Message {
  const here = findings.filter((finding) => finding.where === host && finding.level !== 'info');
  const worst = here.find((finding) => finding.level === 'critical') ?? here[0];
  if (worst === undefined)
    return word('host.load', {load: facts.load1 < facts.cpus ? `<${facts.cpus}` : Math.round(facts.load1)});
  if (worst.code.startsWith('Disk')) return word('host.disk', {percent: worst.params['percent'] ?? ''});
  const id = textsOfCodes[worst.code];
  return id === undefined ? verbatim(worst.code) : word(id);
}

const textsOfCodes: Readonly<Record<string, WordId>> = {
  FilesystemReadOnly: 'host.read-only',
  InodesFilling: 'host.inodes',
  MemoryLow: 'host.memory',
  ClockSkew: 'host.clock',
  TimeNotSynchronised: 'host.no-sync',
  UnitFailed: 'host.unit-failed',
  UnitMasked: 'host.unit-masked',
  RestartPending: 'host.restart-due',
  DrillResidue: 'host.drill',
  HostCallsItselfOtherwise: 'host.name',
};

function lineOf(cells: Readonly<Record<HostName, Cell>>): Message {
  const all = Object.values(cells);
  const seen = all.filter((cell) => cell.reading === 'seen').length;
  return all.every((cell) => cell.reading === 'none')
    ? quietLine(cells)
    : word('host.answering', {seen, total: all.length});
}
