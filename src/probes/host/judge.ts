// Judges the controllers themselves: disks, memory, clocks, units and backups (docs/services.md#hosts).

import type {ClusterConfig} from '../../config/schema.ts';
import type {DiskFacts, HostFacts} from '../../core/facts/host.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {Cell} from '../../core/verdict.ts';
import {verbatim, type WordId, word} from '../../text/cells.ts';
import {
  inactiveServiceLine,
  type JudgeInput,
  type JudgePart,
  lostCell,
  noneCell,
  serviceJudgement,
  worstLevelOn,
} from '../judge-kit.ts';

export function unitFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const managed = new Set(facts.units.map((unit) => unit.unit));
  return [
    ...facts.failedUnits.map((unit): Finding => {
      // A unit that hpcha-tui does not manage is reported, but does not affect the verdict.
      const level = managed.has(unit) || /^hpcha-/.test(unit) || unit.endsWith('.mount') ? 'warning' : 'info';
      return unitFinding('UnitFailed', level, host, {unit}, `systemctl status ${unit}`);
    }),
    ...facts.units
      .filter((unit) => unit.enabled.startsWith('masked'))
      .map((unit) =>
        unitFinding(
          'UnitMasked',
          'warning',
          host,
          {unit: unit.unit, state: unit.enabled},
          `systemctl unmask ${unit.unit}`,
        ),
      ),
    ...(facts.firewallFlushed ? [unitFinding('FirewallFlushed', 'warning', host, {}, 'start')] : []),
    ...facts.pendingRestarts.map((name) => unitFinding('RestartPending', 'warning', host, {unit: name}, 'start')),
    ...facts.leftovers
      .filter((what) => !what.includes('/maintenance'))
      .map((what) => unitFinding('DrillResidue', 'warning', host, {what}, undefined)),
  ];
}

function unitFinding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: HostName,
  params: FindingParams<Code>,
  remedy: string | undefined,
): Finding {
  return asFinding({code, level, where, service: 'host', params, ...(remedy === undefined ? {} : {remedy})});
}

/** A full data directory makes a Galera node inconsistent, and the node aborts (X8). */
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
    ...(disk.readOnly ? [diskFinding('FilesystemReadOnly', 'critical', host, {path: disk.path})] : []),
  ]);
}

/** Returns the filesystem of /var/lib/mysql, which is the longest mount point above it. */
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
    return [diskFinding('DiskDatadirFull', 'critical', host, params)];
  if (percent >= disk_critical_percent) return [diskFinding('DiskFull', 'critical', host, params)];
  return percent >= disk_warning_percent ? [diskFinding('DiskFilling', 'warning', host, params)] : [];
}

function inodeFindings(config: ClusterConfig, host: HostName, disk: DiskFacts): readonly Finding[] {
  const percent = disk.inodesUsedPercent;
  const {disk_warning_percent, disk_critical_percent} = config.thresholds;
  if (percent === null || percent < disk_warning_percent) return [];
  const level = percent >= disk_critical_percent ? 'critical' : 'warning';
  return [diskFinding('InodesFilling', level, host, {path: disk.path, percent})];
}

function diskFinding<Code extends FindingCode>(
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

type Clock = {readonly host: HostName; readonly offsetMs: number};

export function clockFindings(input: JudgeInput): readonly Finding[] {
  return [...skewFindings(input), ...ownClockFindings(input), ...synchronisationFindings(input)];
}

function controllerClocks({snapshot, config}: JudgeInput): readonly Clock[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Clock[] => {
    const reading = readingOf(snapshot, 'host', hostname);
    if (reading.kind !== 'seen' || reading.value.clockOffsetMs === null) return [];
    return [{host: hostname, offsetMs: reading.value.clockOffsetMs}];
  });
}

/** Compares the controllers with each other, so that a wrong clock on the console's host blames no controller. */
function skewFindings(input: JudgeInput): readonly Finding[] {
  const sorted = [...controllerClocks(input)].sort((a, b) => a.offsetMs - b.offsetMs);
  const first = sorted[0];
  const last = sorted.at(-1);
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (first === undefined || last === undefined || middle === undefined) return [];
  const spread = last.offsetMs - first.offsetMs;
  const {clock_skew_warning_ms, clock_skew_critical_ms} = input.config.thresholds;
  if (spread < clock_skew_warning_ms) return [];
  const outlier = middle.offsetMs - first.offsetMs > last.offsetMs - middle.offsetMs ? first : last;
  return [
    {
      code: 'ClockSkew',
      level: spread >= clock_skew_critical_ms ? 'critical' : 'warning',
      where: outlier.host,
      service: 'host',
      params: {ms: Math.round(spread)},
      evidence: {command: 'date', raw: sorted.map((clock) => `${clock.host} ${clock.offsetMs} ms`).join('\n')},
    },
  ];
}

/** If every controller differs from the local clock, the local clock is wrong. This only distorts displayed ages. */
function ownClockFindings(input: JudgeInput): readonly Finding[] {
  const offsets = controllerClocks(input).map((clock) => clock.offsetMs);
  const nearest = Math.min(...offsets.map((offset) => Math.abs(offset)));
  if (offsets.length < 2 || nearest < input.config.thresholds.clock_skew_warning_ms) return [];
  return [
    {code: 'OwnClockDiffers', level: 'info', where: 'cluster', service: 'host', params: {ms: Math.round(nearest)}},
  ];
}

/** In a lab, the machines share the host's clock and chrony does not adjust it. */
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

/** One nightly backup may be missed because of an outage or maintenance. Two missed backups are reported. */
const maxBackupAgeHours = 50;

/** Reports nothing if there has never been a backup: either the cluster is new, or the failed unit is reported. */
export function backupFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (config.backup.at === false) return [];
  const times = config.nodes.controllers
    .flatMap(({hostname}) => seenValue(readingOf(snapshot, 'host', hostname))?.backups ?? [])
    .map(backupTime)
    .filter((time) => !Number.isNaN(time));
  if (times.length === 0) return [];
  const hours = Math.floor((snapshot.at - Math.max(...times)) / 3_600_000);
  if (hours <= maxBackupAgeHours) return [];
  return [{code: 'BackupsOld', level: 'warning', where: 'cluster', service: 'host', params: {hours}, remedy: 'backup'}];
}

/** Converts a backup name such as 20261218T023000Z to milliseconds. Returns NaN for any other name. */
function backupTime(name: string): number {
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
      cells[hostname] = controllerCell(reading.value, reading.at, findings, hostname);
    }
  }
  return serviceJudgement({cells, findings, line: summaryLine(cells), tolerance: null, facts: {}});
}

function hostFindings(input: JudgeInput, host: HostName, facts: HostFacts): readonly Finding[] {
  return [
    ...diskFindings(input.config, host, facts),
    ...memoryFindings(host, facts),
    ...unitFindings(host, facts),
    ...nameFindings(host, facts),
  ];
}

/** A running operation is not a fault. It is reported so that operators do not mistake its effects for one. */
function lockFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  const lockedHosts = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => seenValue(readingOf(snapshot, 'host', host))?.locked === true);
  if (lockedHosts.length === 0) return [];
  const params = {hosts: lockedHosts.join(', ')};
  return [{code: 'OperationLockHeld', level: 'info', where: 'cluster', service: 'host', params, remedy: 'runs list'}];
}

/** Thresholds in percent of available memory. Below them the kernel's OOM killer is likely to act soon. */
const memoryWarningPercent = 5;
const memoryCriticalPercent = 2;

function memoryFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const percent = availablePercent(facts);
  if (percent >= memoryWarningPercent) return [];
  const level = percent < memoryCriticalPercent ? 'critical' : 'warning';
  return [{code: 'MemoryLow', level, where: host, service: 'host', params: {percent: Math.round(percent * 10) / 10}}];
}

function availablePercent({memory}: HostFacts): number {
  return memory.totalBytes === 0 ? 0 : (100 * memory.availableBytes) / memory.totalBytes;
}

/** Slurm and Galera identify members by name, so they do not find a host whose host name differs. */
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

function controllerCell(facts: HostFacts, at: number, findings: readonly Finding[], host: HostName): Cell {
  const fullest = fullestDisk(facts);
  return {
    reading: 'seen',
    level: worstLevelOn(findings, host),
    word: cellLabel(facts, findings, host),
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
 * Returns a short label for the worst finding, or the load if there is none. Every load below the CPU count has the
 * same label, so that the screen of an idle cluster does not change.
 */
function cellLabel(facts: HostFacts, findings: readonly Finding[], host: HostName): Message {
  const here = findings.filter((finding) => finding.where === host && finding.level !== 'info');
  const worst = here.find((finding) => finding.level === 'critical') ?? here[0];
  if (worst === undefined)
    return word('host.load', {load: facts.load1 < facts.cpus ? `<${facts.cpus}` : Math.round(facts.load1)});
  if (diskUsageCodes.has(worst.code)) return word('host.disk', {percent: worst.params['percent'] ?? ''});
  const id = labelsByCode[worst.code];
  return id === undefined ? verbatim(worst.code) : word(id);
}

/** The findings whose label is their `percent` parameter. */
const diskUsageCodes: ReadonlySet<string> = new Set<FindingCode>(['DiskDatadirFull', 'DiskFull', 'DiskFilling']);

const labelsByCode: Readonly<Record<string, WordId>> = {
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

function summaryLine(cells: Readonly<Record<HostName, Cell>>): Message {
  const all = Object.values(cells);
  const seen = all.filter((cell) => cell.reading === 'seen').length;
  return all.every((cell) => cell.reading === 'none')
    ? inactiveServiceLine(cells)
    : word('host.answering', {seen, total: all.length});
}
