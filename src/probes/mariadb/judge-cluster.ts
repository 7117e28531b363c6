// Judges the Galera cluster as a whole: split brain, no Primary component, all nodes down, or not observable
// (docs/development/services.md#galera-thresholds).

import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {plainStart} from '../../engine/cluster/galera-bootstrap/decide.ts';
import {galeraEvidence, isStarting} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {recoveryCommand} from '../../engine/cluster/galera-bootstrap/recovery-command.ts';
import {galeraName} from '../../engine/cluster/galera-name.ts';
import type {GaleraView, Member, PrimaryView} from '../../engine/cluster/mariadb.ts';
import {galeraView, isGalera, mainView} from '../../engine/cluster/mariadb.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {memberFindings, statusFinding} from './judge-members.ts';

export type ClusterVerdict = 'split' | 'non-primary' | 'all-down' | 'unobservable' | 'primary';

export function clusterVerdict(view: GaleraView): ClusterVerdict {
  if (view.stateUuids.length > 1) return 'split';
  if (view.primaries.length > 0) return 'primary';
  if (view.responding.length > 0) return 'non-primary';
  return view.members.every(isObservedDown) ? 'all-down' : 'unobservable';
}

/** A node counts as down only if it was read and has no server process. */
function isObservedDown({reading}: GaleraView['members'][number]): boolean {
  return reading.kind === 'seen' && reading.value.process === 'none';
}

/** Reports the first matching cluster state. Members are judged individually only if a Primary component exists. */
export function clusterFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  switch (clusterVerdict(view)) {
    case 'split':
      return [differentStateUuidsFinding(view)];
    case 'non-primary':
      return [nonPrimary(input, view), ...missingMembers(input, view)];
    case 'all-down':
      return [allDown(input, view)];
    case 'unobservable':
      return noResponseFindings(input, view);
    case 'primary':
      return [...twoPrimaries(input, view), ...memberFindings(input, view)];
  }
}

function differentStateUuidsFinding(view: GaleraView): Finding {
  const raw = view.primaries
    .map(({host, status}) => `${host} ${status['wsrep_cluster_state_uuid']} size ${status['wsrep_cluster_size']}`)
    .join('\n');
  const params = {kind: 'DifferentHistories', names: view.primaries.map((each) => each.host).join(', ')};
  return clusterFinding('GaleraSplitBrain', 'critical', params, raw);
}

/**
 * Two Primary views with one state UUID also occur briefly during a view change. A second sample confirms split brain.
 */
function twoPrimaries(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const claimedMembers = view.views.reduce((total, {size}) => total + size, 0);
  const hasOutdatedView = view.views.length > 1 && claimedMembers > view.wanted;
  if (!hasOutdatedView && !hasDisjointViews(view)) return [];
  const raw = view.views.map((each) => `${each.hosts.join(',')}: ${each.key} size ${each.size}`).join('\n');
  const names = view.views.map((each) => each.hosts.join('+')).join(' / ');
  const before = (earlier: Snapshot): boolean => hasDisjointViews(withoutJoiners(galeraView(earlier, input.config)));
  return hasDisjointViews(withoutJoiners(view)) && confirmation(input, before) === 'confirmed'
    ? [clusterFinding('GaleraSplitBrain', 'critical', {kind: 'TwoPrimariesSameHistory', names}, raw)]
    : [clusterFinding('GaleraViewsDiffer', 'warning', {names}, raw)];
}

/** Until its IST ends, a joiner shows an earlier Primary view. It accepts no writes, so it is not a second side. */
function withoutJoiners(view: GaleraView): GaleraView {
  const members = view.primaries.filter(({status}) => status['wsrep_local_state'] !== '1').map(({host}) => host);
  return {...view, views: view.views.filter(({hosts}) => hosts.some((host) => members.includes(host)))};
}

/**
 * A component commits only with all of its members, so two views that share a member cannot both accept writes. One of
 * them is outdated: a server shows a new view only after it has applied every earlier transaction.
 */
function hasDisjointViews({views}: GaleraView): boolean {
  const shareMember = (a: PrimaryView, b: PrimaryView): boolean =>
    a.incoming.some((member) => b.incoming.includes(member));
  return views.some((a) => views.some((b) => a !== b && !shareMember(a, b)));
}

function nonPrimary({snapshot, config}: JudgeInput, view: GaleraView): Finding {
  const raw = view.responding
    .map(({host, status}) => `${host} ${status['wsrep_cluster_status']} size ${status['wsrep_cluster_size']}`)
    .join('\n');
  const names = view.responding.map((each) => each.host).join(', ');
  // With a member missing, the command needs an override and a warning, which the finding about that member carries.
  const isComplete = galeraEvidence(snapshot, config).every(({kind}) => kind !== 'unseen');
  return clusterFinding('GaleraNonPrimary', 'critical', {names}, raw, isComplete ? 'bootstrap-galera' : undefined);
}

/** No server responds to SQL, and not all of them are known to be down. */
function noResponseFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const starting = view.members.filter(({reading}) => reading.kind === 'seen' && isStarting(reading.value));
  const unread = view.members.filter(({reading}) => reading.kind === 'lost');
  const isExplained = (member: Member): boolean =>
    isObservedDown(member) || starting.includes(member) || unread.includes(member);
  // A running server that does not respond to us may still be serving clients.
  if (!view.members.every(isExplained)) return [unobservable(view)];
  if (unread.length === 0) {
    const names = starting.map(({host}) => host).join(', ');
    return [clusterFinding('GaleraWaitsForPrimary', 'critical', {names}, memberStates(view), 'bootstrap-galera')];
  }
  const missing = missingMembers(input, view);
  return missing.length > 0 ? missing : [unobservable(view)];
}

/** No reachable server is Primary. An override is offered only for controllers that their peers cannot reach either. */
function missingMembers(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const unread = view.members.filter(({reading}) => reading.kind === 'lost').map(({host}) => host);
  if (unread.length === 0 || !unread.every((host) => presenceFromPeers(input, host).presence === 'lost')) return [];
  const command = recoveryCommand(galeraEvidence(input.snapshot, input.config));
  return [clusterFinding('GaleraMembersMissing', 'critical', {names: unread.join(', ')}, memberStates(view), command)];
}

function memberStates(view: GaleraView): string {
  return view.members.map(({host, reading}) => `${host} ${describeReading(reading)}`).join('\n');
}

function allDown({snapshot, config}: JudgeInput, view: GaleraView): Finding {
  const raw = memberStates(view);
  const remedy =
    plainStart(galeraEvidence(snapshot, config), galeraName(config)) === undefined ? 'bootstrap-galera' : 'start';
  return clusterFinding('GaleraAllDown', 'critical', {count: view.members.length, remedy}, raw, remedy);
}

/** Some nodes could not be read, so "all down" cannot be concluded: unreachable is not down. */
function unobservable(view: GaleraView): Finding {
  const unresponsive: HostName[] = view.members
    .filter((member) => !isObservedDown(member))
    .map((member) => member.host);
  const raw = memberStates(view);
  return clusterFinding('GaleraUnobservable', 'unknown', {names: unresponsive.join(', ')}, raw);
}

function describeReading(reading: GaleraView['members'][number]['reading']): string {
  if (reading.kind === 'lost') return `lost: ${reading.error.what}`;
  if (reading.kind === 'none') return reading.why;
  const {process, unit, sqlError} = reading.value;
  return `process ${process}, unit ${unit.active}${sqlError === null ? '' : `, SQL: ${sqlError}`}`;
}

function clusterFinding<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  params: FindingParams<Code>,
  raw: string,
  remedy?: string,
): Finding {
  return statusFinding(code, level, 'cluster', params, raw, remedy);
}

/** Whether any reading shows a server that is part of a Galera cluster. */
export function isAnyDeployed(view: GaleraView): boolean {
  return view.members.some(({reading}) => reading.kind === 'seen' && isGalera(reading.value));
}

export function primarySize(view: GaleraView): number | null {
  return mainView(view)?.size ?? null;
}
