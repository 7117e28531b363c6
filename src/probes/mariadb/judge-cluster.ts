// Judges the Galera cluster as a whole: split brain, no Primary component, all nodes down, or not observable
// (docs/services.md#galera-thresholds).

import {plainStart} from '../../cluster/galera-bootstrap/decide.ts';
import {galeraEvidence, galeraName, isStarting} from '../../cluster/galera-bootstrap/evidence.ts';
import {recoveryCommand} from '../../cluster/galera-bootstrap/recovery-command.ts';
import {
  arbitratorOf,
  type GaleraView,
  galeraView,
  isGalera,
  lists,
  type Member,
  mainView,
  type PrimaryView,
  type Speaker,
  type Status,
  zeroUuid,
} from '../../cluster/mariadb.ts';
import {witnessOf} from '../../cluster/presence.ts';
import type {GaleraFacts} from '../../core/facts/services.ts';
import type {Finding, FindingCode, FindingLevel, FindingParams} from '../../core/finding.ts';
import {type HostName, isRunning, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {confirmation, type JudgeInput} from '../judge-kit.ts';
import {findingBuilder, statusQuery} from './judge-node.ts';

/**
 * Whether the other nodes voted this one out, as happens with a full disk. Only a restart with an SST brings it back.
 */
export function isInconsistent(status: Status): boolean {
  const words = [status['wsrep_local_state_comment'], status['wsrep_cluster_status']];
  return words.some((word) => /^Inconsistent/i.test(word ?? ''));
}

/**
 * Returns the command that stops the node's database cleanly; `maintenance off` then starts it again. Returns undefined
 * if the node may have the best data. It is safe only if every other server is Synced in the one Primary component, and
 * this node has no other state UUID and no higher seqno. `start` and `restart-galera` refuse to run in this state.
 */
export function remedyWhenInconsistent(view: GaleraView, main: PrimaryView, host: string): string | undefined {
  const status = view.speakers.find((speaker) => speaker.host === host)?.status;
  if (status === undefined || !isInconsistent(status)) return undefined;
  const others = view.members.filter((member) => member.host !== host).map((member) => member.host);
  const serving = view.primaries.filter((speaker) => main.hosts.includes(speaker.host) && isSynced(speaker));
  const complete = others.length > 0 && others.every((other) => serving.some((speaker) => speaker.host === other));
  if (!complete || view.histories.length !== 1) return undefined;
  return hasSameStateUuid(status, main) && isNotAhead(status, serving) ? `maintenance on ${host}` : undefined;
}

function isSynced({status}: Speaker): boolean {
  return status['wsrep_local_state'] === '4';
}

/** Galera clears the state UUID and seqno of an inconsistent node. Any UUID that remains must be the cluster's. */
function hasSameStateUuid(status: Status, main: PrimaryView): boolean {
  const known = [status['wsrep_local_state_uuid'], status['wsrep_cluster_state_uuid']];
  return known.every((uuid) => uuid === undefined || uuid === '' || uuid === zeroUuid || uuid === main.uuid);
}

/** -1 and 2^64-1 mean that the seqno was cleared. A seqno that cannot be parsed could be ahead. */
function isNotAhead(status: Status, serving: readonly Speaker[]): boolean {
  const own = status['wsrep_last_committed'] ?? '';
  if (own === '-1' || own === '18446744073709551615') return true;
  const reached = serving.map((speaker) => lastCommittedSeqno(speaker.status)).reduce((a, b) => (b > a ? b : a), -1n);
  return /^\d+$/.test(own) && BigInt(own) <= reached;
}

function lastCommittedSeqno(status: Status): bigint {
  const text = status['wsrep_last_committed'] ?? '';
  return /^\d+$/.test(text) ? BigInt(text) : -1n;
}

export function memberFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const main = mainView(view);
  if (main === undefined) return [];
  return [
    ...view.members.flatMap((member) => judgeMember(input, view, main, member)),
    ...foreignFindings(view, main),
    ...sizeFindings(view, main),
    ...arbitratorFindings(input, view, main),
  ];
}

function judgeMember(input: JudgeInput, view: GaleraView, main: PrimaryView, member: Member): readonly Finding[] {
  const {host, reading} = member;
  const listed = lists(main, member.controller);
  const rawEvidence = `${main.hosts.join(', ')}: size ${main.size}, members ${main.incoming.join(', ')}`;
  if (reading.kind === 'lost') return listed ? [] : absentFindings(input, host, rawEvidence);
  if (reading.kind === 'none') {
    return reading.why === 'not-deployed'
      ? [statusFinding('GaleraNotDeployedHere', 'warning', host, {}, rawEvidence, 'start')]
      : [];
  }
  const facts = reading.value;
  // The server is installed but has never joined. Its cell shows that it is not deployed.
  if (!isGalera(facts)) return [];
  // A stopping server first leaves the group and then stops responding. Neither is a separate fault.
  if (facts.unit.active === 'deactivating' && !view.primaries.some((primary) => primary.host === host))
    return [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, rawEvidence)];
  const responds = view.speakers.some((speaker) => speaker.host === host);
  if (responds && !view.primaries.some((primary) => primary.host === host)) {
    if (facts.process === 'sst' || facts.unit.active === 'activating')
      return [statusFinding('GaleraJoining', 'warning', host, {}, rawEvidence)];
    const remedy = remedyWhenInconsistent(view, main, host);
    return [
      statusFinding('GaleraPartitionMinority', 'critical', host, {status: outsideReason(facts)}, rawEvidence, remedy),
    ];
  }
  if (responds) return [];
  return unresponsiveFindings(input, host, facts, listed, rawEvidence);
}

/** Describes why the node is outside the Primary component: partitioned, or voted out. */
function outsideReason({status}: GaleraFacts): string {
  const cluster = status?.['wsrep_cluster_status'] ?? '';
  const own = status?.['wsrep_local_state_comment'] ?? '';
  return status !== null && isInconsistent(status) && own !== cluster ? `${cluster}, ${own}` : cluster;
}

/** The host is unreachable and not in the component. The controller's own finding gives the cause. */
function absentFindings(input: JudgeInput, host: HostName, rawEvidence: string): readonly Finding[] {
  const {presence} = witnessOf(input, host);
  if (presence === 'reached') return [];
  return [statusFinding('GaleraNodeLost', 'warning', host, {}, rawEvidence, presence === 'lost' ? 'start' : undefined)];
}

/** The host is reachable, but its server does not respond to SQL. */
function unresponsiveFindings(
  input: JudgeInput,
  host: HostName,
  facts: GaleraFacts,
  listed: boolean,
  rawEvidence: string,
): readonly Finding[] {
  const raw = `${rawEvidence}\nunit ${facts.unit.active}, process ${facts.process}, SQL: ${facts.sqlError ?? ''}`;
  if (facts.process === 'none') {
    if (!listed) return [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
    const before = input.history[0];
    const isConfirmed = confirmation(input, () => before !== undefined && wasDown(before, host)) === 'confirmed';
    return isConfirmed
      ? [statusFinding('GaleraUnknownMember', 'warning', host, {}, raw)]
      : [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
  }
  if (facts.process === 'sst' || facts.unit.active === 'activating')
    return [statusFinding('GaleraJoining', 'warning', host, {}, raw)];
  // The server runs, inside or outside the group, but does not report its state. That is never ok.
  const level: FindingLevel = listed ? 'unknown' : 'critical';
  return [statusFinding('GaleraSqlSilent', level, host, {error: facts.sqlError ?? ''}, raw)];
}

function wasDown(earlier: JudgeInput['snapshot'], host: HostName): boolean {
  const reading = readingOf(earlier, 'mariadb', host);
  return reading.kind === 'seen' && reading.value.process === 'none';
}

/** An unknown address, or more members than configured, means that a foreign node has joined the cluster. */
function foreignFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const known = new Set(view.members.flatMap(({controller}) => [controller.ip_address, controller.hostname]));
  const foreign = main.incoming.filter((address) => !known.has(address));
  if (foreign.length === 0 && main.size <= Math.max(view.wanted, view.members.length)) return [];
  const params = {names: foreign.join(', ') || `size ${main.size}`, wanted: view.wanted};
  return [statusFinding('GaleraForeignNode', 'critical', 'cluster', params, main.incoming.join(', '))];
}

/** The component is still Primary, but it is a single node out of three or more, or lacks a majority of all members. */
function sizeFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const majority = majorityOf(view.wanted);
  const alone = main.size === 1 && view.wanted >= 3;
  if (!alone && main.size >= majority) return [];
  const params = {size: main.size, wanted: view.wanted};
  return [
    statusFinding('GaleraSizeCritical', 'critical', 'cluster', params, `wsrep_cluster_size ${main.size}`, 'start'),
  ];
}

/** With an even number of servers the arbitrator breaks ties. It counts in the cluster size but has no address. */
function arbitratorFindings(input: JudgeInput, view: GaleraView, main: PrimaryView): readonly Finding[] {
  const arbitrator = arbitratorOf(input.config);
  if (arbitrator !== undefined) {
    if (main.nameless > 0) return [];
    const reading = readingOf(input.snapshot, 'mariadb', arbitrator.hostname);
    const unit = reading.kind === 'seen' ? reading.value.arbitrator : null;
    const state = unit === null ? 'not seen' : isRunning(unit) ? 'running, not a member' : unit.active;
    const rawEvidence = `${main.hosts.join(', ')}: size ${main.size}`;
    return [statusFinding('GaleraArbitratorMissing', 'warning', arbitrator.hostname, {state}, rawEvidence, 'start')];
  }
  if (view.members.length % 2 !== 0) return [];
  return [statusFinding('GaleraEvenSize', 'info', 'cluster', {count: view.members.length}, `size ${main.size}`)];
}

const statusFinding = findingBuilder(statusQuery);

export type ClusterVerdict = 'split' | 'non-primary' | 'all-down' | 'unobservable' | 'primary';

export function clusterVerdict(view: GaleraView): ClusterVerdict {
  if (view.histories.length > 1) return 'split';
  if (view.primaries.length > 0) return 'primary';
  if (view.speakers.length > 0) return 'non-primary';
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
  if (!looksPartitioned(view)) return [];
  const raw = view.views.map((each) => `${each.hosts.join(',')}: ${each.key} size ${each.size}`).join('\n');
  const names = view.views.map((each) => each.hosts.join('+')).join(' / ');
  const before = (earlier: Snapshot): boolean => looksPartitioned(galeraView(earlier, input.config));
  return confirmation(input, before) === 'confirmed'
    ? [clusterFinding('GaleraSplitBrain', 'critical', {kind: 'TwoPrimariesSameHistory', names}, raw)]
    : [clusterFinding('GaleraViewsDiffer', 'warning', {names}, raw)];
}

/** Whether there are several views whose members are disjoint, or whose sizes add up to more than the cluster has. */
function looksPartitioned(view: GaleraView): boolean {
  if (view.views.length < 2) return false;
  const all = view.views.flatMap((each) => each.incoming);
  const disjoint = new Set(all).size === all.length;
  const sum = view.views.reduce((total, each) => total + each.size, 0);
  return disjoint || sum > view.wanted;
}

function nonPrimary({snapshot, config}: JudgeInput, view: GaleraView): Finding {
  const raw = view.speakers
    .map(({host, status}) => `${host} ${status['wsrep_cluster_status']} size ${status['wsrep_cluster_size']}`)
    .join('\n');
  const names = view.speakers.map((each) => each.host).join(', ');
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
  if (unread.length === 0 || !unread.every((host) => witnessOf(input, host).presence === 'lost')) return [];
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
