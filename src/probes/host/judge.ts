// Judges the controllers themselves: disks, memory, clocks, units and backups (docs/development/services.md#hosts).

import type {HostFacts} from '../../base/core/facts/host.ts';
import type {Finding, FindingCode} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Cell} from '../../base/core/verdict.ts';
import type {WordId} from '../../base/text/cells.ts';
import {verbatim, word} from '../../base/text/cells.ts';
import {lostCell, noneCell} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement, worstLevelOn} from '../service-judgement.ts';
import {backupFindings} from './judge-backups.ts';
import {clockFindings} from './judge-clocks.ts';
import {diskFindings, fullestDisk, usedPercent} from './judge-disks.ts';
import {networkFindings} from './judge-networks.ts';
import {portGuardFindings, safeguardFindings} from './judge-safeguards.ts';
import {singleServerFindings, siteMountFindings} from './judge-site-mounts.ts';
import {unitFindings} from './judge-units.ts';
import {updateFindings} from './judge-updates.ts';

export function judgeHost(input: JudgeInput): ServiceJudgement {
  const cells: Record<HostName, Cell> = {};
  const findings: Finding[] = [
    ...networkFindings(input),
    ...clockFindings(input),
    ...backupFindings(input),
    ...safeguardFindings(input),
    ...updateFindings(input),
    ...singleServerFindings(input.config),
  ];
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
    ...siteMountFindings(input.config, host, facts),
    ...memoryFindings(host, facts),
    ...unitFindings(host, facts),
    ...portGuardFindings(input, host, facts),
    ...nameFindings(host, facts),
  ];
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
  const short = shortName(facts.hostname);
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
const diskUsageCodes: ReadonlySet<string> = new Set<FindingCode>([
  'DiskDatadirFull',
  'DiskFull',
  'DiskFilling',
  'SiteMountFilling',
]);

const labelsByCode: Readonly<Record<string, WordId>> = {
  FilesystemReadOnly: 'host.read-only',
  SiteMountMissing: 'host.no-mount',
  SiteMountUnresponsive: 'host.mount-hangs',
  SiteMountReadOnly: 'host.read-only',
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
