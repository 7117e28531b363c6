// Judges Slurm's shared state directory: it must be shared, readable, and the same on all controllers (L06,
// docs/development/services.md#posture-lints).

import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import type {Finding} from '../../base/core/finding.ts';
import {isRunning} from '../../base/core/service.ts';
import type {SlurmHost, SlurmView} from '../../engine/cluster/slurm.ts';
import {hasStandbys, hostNamed, isSlurmctldDown, slurmView} from '../../engine/cluster/slurm.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {heartbeatEvidence, isDualControl} from './judge-control.ts';

export function judgeStateDir(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (view.lease !== null) return judgeSameLocation(view);
  if (!hasStandbys(view)) return [];
  return [
    ...view.hosts.flatMap((host) => judgeLocation(view, host)),
    ...view.hosts.flatMap(judgeMountDependency),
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
  if (!isSharedFileSystem(stateLocation.fstype)) {
    const evidence = {command: 'cat /proc/self/mounts', raw};
    const level = isRunning(facts.slurmctld) ? 'critical' : 'warning';
    found.push({...base, code: 'SlurmStateDirLocal', level, params: stateLocation, evidence});
  }
  if (heartbeatError !== null) {
    // If no controller can read the heartbeat, the active one is among those running, and it cannot save state either.
    const mayBeActive = view.inControl === null && isRunning(facts.slurmctld);
    const isRefused = /Input\/output error|not connected/.test(String(heartbeatError));
    const level = view.inControl?.host === host.host || (mayBeActive && isRefused) ? 'critical' : 'warning';
    const params = {path: stateLocation.path, error: heartbeatError};
    const evidence = {command: `od ${stateLocation.path}/heartbeat`, raw: String(heartbeatError)};
    found.push({...base, code: 'SlurmStateDirUnreadable', level, params, evidence});
  }
  return found;
}

/**
 * L17: if slurmctld starts before its mount, it finds an empty state directory and starts with no jobs
 * (docs/development/services.md#gluster-mount).
 */
function judgeMountDependency({host, facts}: SlurmHost): readonly Finding[] {
  const waits = facts?.waitsForMounts;
  const location = facts?.stateLocation;
  if (waits === undefined || location == null || !isSharedFileSystem(location.fstype)) return [];
  const path = `${location.path}/`;
  if (waits.some((each) => each.endsWith('.mount') || (each.startsWith('/') && path.startsWith(`${each}/`)))) return [];
  const evidence = {command: 'systemctl cat slurmctld', raw: waits.join('\n')};
  const params = {path: location.path};
  return [
    {code: 'SlurmMountNotAwaited', level: 'warning', where: host, service: 'slurm', params, evidence, remedy: 'start'},
  ];
}

/** Different paths mean different states, so the standby would start without the jobs. */
function judgeSameLocation(view: SlurmView): readonly Finding[] {
  const locations = view.hosts.flatMap((host) =>
    host.facts?.conf?.stateSaveLocation == null ? [] : [`${host.host}: ${host.facts.conf.stateSaveLocation}`],
  );
  const paths = new Set(locations.map((location) => location.slice(location.indexOf(': ') + 2)));
  return paths.size > 1
    ? [divergedFinding('critical', {command: 'grep StateSaveLocation slurm.conf', raw: locations.join('\n')})]
    : [];
}

/**
 * All controllers read the same file, so their readings may differ by one heartbeat at most. A failover between two
 * readings looks like a difference too, so the first sample is only a warning.
 */
function judgeSameContent(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!contentDiffers(input) || isDualControl(input)) return [];
  const differenceMs = conditionDurationMs(input, (snapshot) => contentDiffers({...input, snapshot}));
  return [divergedFinding(differenceMs === null ? 'warning' : 'critical', heartbeatEvidence(view))];
}

function contentDiffers(given: Pick<JudgeInput, 'snapshot' | 'config'>): boolean {
  const view = slurmView(given);
  const alive = view.hosts.some((host) => host.facts !== null && isRunning(host.facts.slurmctld));
  // If no slurmctld runs, the file is simply old and differences mean nothing.
  if (!alive) return false;
  const all = view.hosts.flatMap((host) => (host.facts?.heartbeat == null ? [] : [host.facts.heartbeat]));
  // If some controllers read a heartbeat and others find no state, they do not share the directory. Hosts whose
  // slurmctld is stopped are ignored, because maintenance also removes their mount.
  const isAnyWithoutState = view.hosts.some(
    ({facts}) =>
      facts !== null &&
      isRunning(facts.slurmctld) &&
      facts.heartbeat === null &&
      facts.heartbeatError === null &&
      facts.hasState !== true,
  );
  if (all.length > 0 && isAnyWithoutState) return true;
  // The last heartbeat of a failed controller next to the first of its successor is a failover, not a difference.
  const heartbeats = all.filter((heartbeat) => !isControllerDown(given, view, heartbeat.index));
  // Compare ages rather than timestamps, because the readings are not taken at the same moment.
  const ages = heartbeats.map((heartbeat) => heartbeat.ageSeconds);
  const spread = Math.max(...ages) - Math.min(...ages);
  return (
    heartbeats.length > 1 &&
    (spread > 2 * view.beat + 2 || new Set(heartbeats.map((heartbeat) => heartbeat.index)).size > 1)
  );
}

function isControllerDown(given: Pick<JudgeInput, 'snapshot' | 'config'>, view: SlurmView, index: number): boolean {
  const host = hostNamed(view.hosts, view.order[index]);
  return host !== undefined && isSlurmctldDown(given, host);
}

function divergedFinding(level: 'warning' | 'critical', evidence: NonNullable<Finding['evidence']>): Finding {
  return {code: 'SlurmStateDirDiverged', level, where: 'cluster', service: 'slurm', params: {}, evidence};
}
