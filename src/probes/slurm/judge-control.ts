// Judges who is in control of Slurm (one, nobody, a takeover under way, two at once) and the shared state directory under it.

import {
  hasStandbys,
  hostNamed,
  isGone,
  mayBeAlive,
  pingedUp,
  type SlurmHost,
  type SlurmView,
  slurmView,
} from '../../cluster/slurm.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {heldMs, type JudgeInput} from '../judge-kit.ts';
import {judgeLeaseControl} from './judge-lease.ts';

export function judgeControl(input: JudgeInput, view: SlurmView): readonly Finding[] {
  const absent = judgeAbsence(input, view);
  if (absent.length > 0) return absent;
  if (view.lease !== null) return [...judgeLeaseControl(input, view, view.lease), ...judgeDispute(input, view)];
  if (!hasStandbys(view)) return [];
  return [...judgeDualControl(input, view), ...judgeDispute(input, view), ...judgeHeartbeat(input, view)];
}

/** No slurmctld runs anywhere. Only where every controller was seen, or is confirmed to be gone: unreachable is not down. */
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
  if (isGone(input, writer)) return report('SlurmTakeoverUnderWay', 'critical');
  // One second more than two beats: the file counts whole seconds, and Gluster may take a moment.
  if (heartbeat.ageSeconds > 2 * view.beat + 1) return report('SlurmHeartbeatLate', 'warning');
  return writer.host === view.order[0] || hostNamed([writer], view.order[0]) !== undefined
    ? []
    : report('SlurmBackupInControl', 'info', {primary: view.order[0] ?? '?'});
}

/** Nobody could read one, or nobody has written one: who is in control is not known. */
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
  const beats = recentBeats(input);
  const names = [...new Set(beats.map((heartbeat) => heartbeat.index))]
    .map((index) => view.order[index] ?? `#${index}`)
    .join(', ');
  const raw = beats
    .map((heartbeat) => `${heartbeat.from}: index ${heartbeat.index} written ${heartbeat.writtenAt}`)
    .join('\n');
  return [
    {
      code: 'SlurmDualControl',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {controllers: names, seconds: spanOf(beats)},
      evidence: {command: 'od StateSaveLocation/heartbeat', raw},
      remedy: 'takeover-slurm',
    },
  ];
}

/** How many seconds lie between the first and the last of them. */
function spanOf(beats: readonly Heartbeat[]): number {
  return (beats.at(-1)?.writtenAt ?? 0) - (beats[0]?.writtenAt ?? 0);
}

type Heartbeat = {readonly from: HostName; readonly index: number; readonly writtenAt: number};

/** What all controllers read in this snapshot and the ones before, oldest first, no older than a takeover takes. */
function recentBeats(input: JudgeInput): readonly Heartbeat[] {
  const beats = [input.snapshot, ...input.history].flatMap((snapshot) =>
    slurmView({...input, snapshot}).hosts.flatMap((host): readonly Heartbeat[] => {
      const heartbeat = host.facts?.heartbeat;
      return heartbeat === null || heartbeat === undefined
        ? []
        : [{from: host.host, index: heartbeat.index, writtenAt: heartbeat.writtenAt}];
    }),
  );
  const newest = Math.max(...beats.map((heartbeat) => heartbeat.writtenAt));
  const {timeout} = slurmView(input);
  return beats.filter((heartbeat) => newest - heartbeat.writtenAt <= timeout).sort((a, b) => a.writtenAt - b.writtenAt);
}

/**
 * The index went away and came back sooner than any takeover could: two write in turn (docs/services.md#slurm-control). At least one controller
 * must have read both in one file; where each reads only its own, it is the state directories that differ.
 */
export function isDualControl(input: JudgeInput): boolean {
  const beats = recentBeats(input);
  const turns = beats.filter((heartbeat, at) => at > 0 && heartbeat.index !== beats[at - 1]?.index).length;
  const hosts = [...new Set(beats.map((heartbeat) => heartbeat.from))];
  const sawBoth = hosts.some(
    (host) =>
      new Set(beats.filter((heartbeat) => heartbeat.from === host).map((heartbeat) => heartbeat.index)).size > 1,
  );
  return turns >= 2 && sawBoth;
}

/**
 * slurmdbd has another controller registered as the one in control than the heartbeat names.
 * After a takeover that takes a moment; one that does not even answer has certainly no business writing heartbeats. It stays so where
 * the database took no write while slurmctld started: it registers once, and neither a new slurmdbd nor `scontrol reconfigure` has it
 * done again (seen with 22.05). Two that really write are found by what they write, above.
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
  const host = hostNamed(view.hosts, seenValue(given.snapshot.shared.slurmCluster)?.dbdControlHost);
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

// Judges the shared state directory: on Gluster, the same for everybody, readable (L06, docs/services.md#posture-lints).

export function judgeStateDir(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (view.lease !== null) return judgeSameLocation(view);
  if (!hasStandbys(view)) return [];
  return [
    ...view.hosts.flatMap((host) => judgeLocation(view, host)),
    ...view.hosts.flatMap(judgeWaits),
    ...judgeSameLocation(view),
    ...judgeSameContent(input, view),
  ];
}

function judgeLocation(view: SlurmView, host: SlurmHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null) return [];
  const base = {where: host.host, service: 'slurm' as const};
  const {stateLocation, heartbeatError} = facts;
  if (stateLocation === null) {
    const raw = facts.problems.join('\n');
    return [
      {...base, code: 'SlurmStateDirUnknown', level: 'unknown', params: {}, evidence: {command: 'slurm.conf', raw}},
    ];
  }
  const found: Finding[] = [];
  const raw = `${stateLocation.path} ${stateLocation.fstype}`;
  if (stateLocation.fstype !== 'fuse.glusterfs') {
    const evidence = {command: 'cat /proc/self/mounts', raw};
    const level = isRunning(facts.slurmctld) ? 'critical' : 'warning';
    found.push({...base, code: 'SlurmStateDirLocal', level, params: stateLocation, evidence});
  }
  if (heartbeatError !== null) {
    // Where no controller can read the heartbeat, the active one is among those that run, and it cannot save either.
    const mayBeActive = view.inControl === null && isRunning(facts.slurmctld);
    const isRefused = /Input\/output error|not connected/.test(String(heartbeatError));
    const level = view.inControl?.host === host.host || (mayBeActive && isRefused) ? 'critical' : 'warning';
    const params = {path: stateLocation.path, error: heartbeatError};
    const evidence = {command: `od ${stateLocation.path}/heartbeat`, raw: String(heartbeatError)};
    found.push({...base, code: 'SlurmStateDirUnreadable', level, params, evidence});
  }
  return found;
}

/** L17: started before its mount, slurmctld finds an empty state directory, and begins without a single job (docs/services.md#gluster-mount). */
function judgeWaits({host, facts}: SlurmHost): readonly Finding[] {
  const waits = facts?.waitsForMounts;
  const location = facts?.stateLocation;
  if (waits === undefined || location == null || location.fstype !== 'fuse.glusterfs') return [];
  const path = `${location.path}/`;
  if (waits.some((each) => each.endsWith('.mount') || (each.startsWith('/') && path.startsWith(`${each}/`)))) return [];
  const evidence = {command: 'systemctl cat slurmctld', raw: waits.join('\n')};
  const params = {path: location.path};
  return [
    {code: 'SlurmMountNotAwaited', level: 'warning', where: host, service: 'slurm', params, evidence, remedy: 'start'},
  ];
}

/** Two paths are two states: the standby would start without the jobs. */
function judgeSameLocation(view: SlurmView): readonly Finding[] {
  const locations = view.hosts.flatMap((host) =>
    host.facts?.conf?.stateSaveLocation == null ? [] : [`${host.host}: ${host.facts.conf.stateSaveLocation}`],
  );
  const paths = new Set(locations.map((location) => location.slice(location.indexOf(': ') + 2)));
  return paths.size > 1
    ? [diverged('critical', {command: 'grep StateSaveLocation slurm.conf', raw: locations.join('\n')})]
    : [];
}

/**
 * Everyone reads the same file, so what they read may differ by a beat, not by more. A takeover between two readings looks the
 * same for a moment: the first sample is a hypothesis.
 */
function judgeSameContent(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!contentDiffers(input) || isDualControl(input)) return [];
  const stays = heldMs(input, (snapshot) => contentDiffers({...input, snapshot}));
  return [diverged(stays === null ? 'warning' : 'critical', heartbeatEvidence(view))];
}

function contentDiffers(given: Pick<JudgeInput, 'snapshot' | 'config'>): boolean {
  const view = slurmView(given);
  const alive = view.hosts.some((host) => host.facts !== null && isRunning(host.facts.slurmctld));
  // After everything was stopped the file is simply old, whoever reads what.
  if (!alive) return false;
  const all = view.hosts.flatMap((host) => (host.facts?.heartbeat == null ? [] : [host.facts.heartbeat]));
  // Some read a heartbeat, and others have no state at all: they are not looking at the same directory.
  // One whose slurmctld is stopped (maintenance: its mount is taken away too) looks at nothing.
  const without = view.hosts.some(
    ({facts}) =>
      facts !== null &&
      isRunning(facts.slurmctld) &&
      facts.heartbeat === null &&
      facts.heartbeatError === null &&
      facts.hasState !== true,
  );
  if (all.length > 0 && without) return true;
  // The last beat of one that is gone beside the first of its successor is a takeover, not a difference.
  const beats = all.filter((heartbeat) => !isGoneIndex(given, view, heartbeat.index));
  // By age, not by what the file says: readings are not made at the same moment, and each one's beat may be new.
  const ages = beats.map((heartbeat) => heartbeat.ageSeconds);
  const spread = Math.max(...ages) - Math.min(...ages);
  return (
    beats.length > 1 && (spread > 2 * view.beat + 2 || new Set(beats.map((heartbeat) => heartbeat.index)).size > 1)
  );
}

function isGoneIndex(given: Pick<JudgeInput, 'snapshot' | 'config'>, view: SlurmView, index: number): boolean {
  const host = hostNamed(view.hosts, view.order[index]);
  return host !== undefined && isGone(given, host);
}

function diverged(level: 'warning' | 'critical', evidence: NonNullable<Finding['evidence']>): Finding {
  return {code: 'SlurmStateDirDiverged', level, where: 'cluster', service: 'slurm', params: {}, evidence};
}
