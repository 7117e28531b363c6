// Judges which slurmctld is active: exactly one, none, a failover in progress, or two at the same time.

import type {Finding, FindingArgs, FindingCode} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {SlurmHost, SlurmView} from '../../engine/cluster/slurm.ts';
import {hasStandbys, hostNamed, isSlurmctldDown, mayBeAlive, pingedUp, slurmView} from '../../engine/cluster/slurm.ts';
import type {JudgeInput} from '../judge-types.ts';
import {judgeLeaseControl} from './judge-lease.ts';
import {judgeNobodyActive} from './judge-manual-failover.ts';

export function judgeControl(input: JudgeInput, view: SlurmView): readonly Finding[] {
  const absent = judgeAbsence(input, view);
  if (absent.length > 0) return absent;
  if (view.lease !== null) return [...judgeLeaseControl(input, view, view.lease), ...judgeDispute(input, view)];
  if (!hasStandbys(view)) return [];
  if (view.isManual && view.inControl === null) return [judgeNobodyActive(input, view)];
  return [...judgeDualControl(input, view), ...judgeDispute(input, view), ...judgeHeartbeat(input, view)];
}

/** No slurmctld is running. This is reported only if every controller was read or is confirmed to be down. */
function judgeAbsence(input: JudgeInput, view: SlurmView): readonly Finding[] {
  const seen = view.hosts.filter((host) => host.facts !== null);
  if (seen.length === 0 || view.running.length > 0) return [];
  if (view.hosts.some((host) => mayBeAlive(input, host))) return [];
  const raw = seen.map((host) => `${host.host}: slurmctld ${host.facts?.slurmctld.active ?? '?'}`).join('\n');
  const evidence = {command: 'systemctl show slurmctld', raw};
  return [
    {
      code: 'SlurmNoController',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {},
      evidence,
      remedy: 'start',
    },
  ];
}

function judgeHeartbeat(input: JudgeInput, view: SlurmView): readonly Finding[] {
  const {heartbeat} = view;
  if (heartbeat === null) return judgeNoHeartbeat(view);
  const writer = hostNamed(view.hosts, view.order[heartbeat.index]);
  const name = writer?.host ?? view.order[heartbeat.index] ?? `#${heartbeat.index}`;
  const age = Math.round(heartbeat.ageSeconds);
  const report = <Code extends FindingCode>(
    code: Code,
    level: Finding['level'],
    ...[params = {}]: FindingArgs<Code, 'controller' | 'age' | 'timeout' | 'left'>
  ): readonly Finding[] => [
    asFinding({
      code,
      level,
      where: 'cluster',
      service: 'slurm',
      params: {controller: name, age, timeout: view.timeout, left: Math.max(0, view.timeout - age), ...params},
      evidence: heartbeatEvidence(view),
    }),
  ];
  if (writer === undefined) return report('SlurmHeartbeatForeign', 'critical', {index: heartbeat.index});
  if (heartbeat.ageSeconds > view.timeout) return report('SlurmNobodyInControl', 'critical');
  if (isSlurmctldDown(input, writer)) return report('SlurmTakeoverUnderWay', 'critical');
  // Allow two heartbeat intervals plus one second: the file has a resolution of seconds, and Gluster adds some delay.
  if (heartbeat.ageSeconds > 2 * view.beat + 1) return report('SlurmHeartbeatLate', 'warning');
  return writer.host === view.order[0] || hostNamed([writer], view.order[0]) !== undefined
    ? []
    : report('SlurmBackupInControl', 'info', {primary: view.order[0] ?? '?'});
}

/** No heartbeat could be read, or none was written, so the active controller is unknown. */
function judgeNoHeartbeat(view: SlurmView): readonly Finding[] {
  if (view.running.length === 0) return [];
  const raw = view.hosts.map((host) => `${host.host}: ${host.facts?.heartbeatError ?? t('no such file')}`).join('\n');
  return [
    {
      code: 'SlurmControlUnknown',
      level: 'unknown',
      where: 'cluster',
      service: 'slurm',
      params: {},
      evidence: {command: 'od StateSaveLocation/heartbeat', raw},
    },
  ];
}

function judgeDualControl(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!isDualControl(input)) return [];
  const heartbeats = recentHeartbeats(input);
  const names = [...new Set(heartbeats.map((heartbeat) => heartbeat.index))]
    .map((index) => view.order[index] ?? `#${index}`)
    .join(', ');
  const raw = heartbeats
    .map((heartbeat) => `${heartbeat.from}: index ${heartbeat.index} written ${heartbeat.writtenAt}`)
    .join('\n');
  return [
    {
      code: 'SlurmDualControl',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {controllers: names, seconds: heartbeatSpanSeconds(heartbeats)},
      evidence: {command: 'od StateSaveLocation/heartbeat', raw},
      remedy: 'takeover-slurm',
    },
  ];
}

/** Returns the seconds between the first and the last heartbeat. */
function heartbeatSpanSeconds(heartbeats: readonly Heartbeat[]): number {
  return (heartbeats.at(-1)?.writtenAt ?? 0) - (heartbeats[0]?.writtenAt ?? 0);
}

type Heartbeat = {readonly from: HostName; readonly index: number; readonly writtenAt: number};

/** Returns the heartbeats in this and earlier snapshots, oldest first, going back at most one SlurmctldTimeout. */
function recentHeartbeats(input: JudgeInput): readonly Heartbeat[] {
  const heartbeats = [input.snapshot, ...input.history].flatMap((snapshot) =>
    slurmView({...input, snapshot}).hosts.flatMap((host): readonly Heartbeat[] => {
      const heartbeat = host.facts?.heartbeat;
      return heartbeat === null || heartbeat === undefined
        ? []
        : [{from: host.host, index: heartbeat.index, writtenAt: heartbeat.writtenAt}];
    }),
  );
  const newest = Math.max(...heartbeats.map((heartbeat) => heartbeat.writtenAt));
  const {timeout} = slurmView(input);
  return heartbeats
    .filter((heartbeat) => newest - heartbeat.writtenAt <= timeout)
    .sort((a, b) => a.writtenAt - b.writtenAt);
}

/**
 * Whether the index changed and changed back faster than any failover could, which means that two controllers write
 * alternately (docs/development/services.md#slurm-control). At least one host must have read both indexes. If each host
 * reads only its own, the state directories differ instead.
 */
export function isDualControl(input: JudgeInput): boolean {
  const heartbeats = recentHeartbeats(input);
  const indexChanges = heartbeats.filter(
    (heartbeat, at) => at > 0 && heartbeat.index !== heartbeats[at - 1]?.index,
  ).length;
  const hosts = [...new Set(heartbeats.map((heartbeat) => heartbeat.from))];
  const sawBoth = hosts.some(
    (host) =>
      new Set(heartbeats.filter((heartbeat) => heartbeat.from === host).map((heartbeat) => heartbeat.index)).size > 1,
  );
  return indexChanges >= 2 && sawBoth;
}

/**
 * slurmdbd has registered a different controller than the heartbeat names. That is normal for a moment after a
 * failover, but critical if the heartbeat's writer does not respond to pings.
 * The mismatch persists if the database refused writes while slurmctld started. slurmctld registers only once, and
 * neither restarting slurmdbd nor `scontrol reconfigure` repeats it (observed with 22.05). Two active controllers are
 * detected by `isDualControl`.
 */
function judgeDispute(input: JudgeInput, view: SlurmView): readonly Finding[] {
  const registered = registeredElsewhere(input);
  if (registered === null || view.inControl === null) return [];
  const level = pingedUp(view, view.inControl) === false ? 'critical' : 'warning';
  const {command, raw} = heartbeatEvidence(view);
  const params = {heartbeat: view.inControl.host, registered: registered.host};
  const evidence = {command: `${command}; sacctmgr show cluster`, raw: `${raw}\nslurmdbd: ${registered.host}`};
  return [{code: 'SlurmControlDisputed', level, where: 'cluster', service: 'slurm', params, evidence}];
}

function registeredElsewhere(given: Pick<JudgeInput, 'snapshot' | 'config'>): SlurmHost | null {
  const view = slurmView(given);
  const host = hostNamed(view.hosts, readingValue(given.snapshot.shared.slurmCluster)?.dbdControlHost);
  return host === undefined || view.inControl === null || host.host === view.inControl.host ? null : host;
}

export function heartbeatEvidence(view: SlurmView): NonNullable<Finding['evidence']> {
  const raw = view.hosts
    .filter((host) => host.facts !== null)
    .map((host) => {
      const heartbeat = host.facts?.heartbeat;
      if (heartbeat === null || heartbeat === undefined)
        return `${host.host}: ${host.facts?.heartbeatError ?? t('no such file')}`;
      return `${host.host}: index ${heartbeat.index} written ${heartbeat.writtenAt} age ${heartbeat.ageSeconds}s ${heartbeat.digest}`;
    })
    .join('\n');
  return {command: 'od -An -v -tx1 -N16 StateSaveLocation/heartbeat', raw};
}
