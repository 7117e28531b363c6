// The verdict on the Galera cluster as a whole: split brain, no Primary, all down, not observable (docs/services.md#galera-thresholds).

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
import {findingsBy, statusQuery} from './judge-node.ts';

// What brings back a server that Galera voted out because its data differ: its mariadb is stopped and started, and takes the data anew.

/** It has left the group by the vote of the others, for good: only a new start lets it take their data (seen with a full disk). */
export function isInconsistent(status: Status): boolean {
  const words = [status['wsrep_local_state_comment'], status['wsrep_cluster_status']];
  return words.some((word) => /^Inconsistent/i.test(word ?? ''));
}

/**
 * The operation that stops its database in order and, with `off`, starts it again; undefined where its data may be the best there
 * are: unless every other server is Synced in the one Primary component, and it holds no position or history that they lack.
 * `start` and `restart-galera` refuse beside such a server, and need not be tried.
 */
export function remedyWhenInconsistent(view: GaleraView, main: PrimaryView, host: string): string | undefined {
  const status = view.speakers.find((speaker) => speaker.host === host)?.status;
  if (status === undefined || !isInconsistent(status)) return undefined;
  const others = view.members.filter((member) => member.host !== host).map((member) => member.host);
  const serving = view.primaries.filter((speaker) => main.hosts.includes(speaker.host) && isSynced(speaker));
  const complete = others.length > 0 && others.every((other) => serving.some((speaker) => speaker.host === other));
  if (!complete || view.histories.length !== 1) return undefined;
  return isSameHistory(status, main) && isNotAhead(status, serving) ? `maintenance on ${host}` : undefined;
}

function isSynced({status}: Speaker): boolean {
  return status['wsrep_local_state'] === '4';
}

/** Galera forgets history and position of data that it calls inconsistent; what it still says must be the cluster's. */
function isSameHistory(status: Status, main: PrimaryView): boolean {
  const known = [status['wsrep_local_state_uuid'], status['wsrep_cluster_state_uuid']];
  return known.every((uuid) => uuid === undefined || uuid === '' || uuid === zeroUuid || uuid === main.uuid);
}

/** -1 and 2^64-1 are a position that was forgotten; one that cannot be read may be anything. */
function isNotAhead(status: Status, serving: readonly Speaker[]): boolean {
  const own = status['wsrep_last_committed'] ?? '';
  if (own === '-1' || own === '18446744073709551615') return true;
  const reached = serving.map((speaker) => position(speaker.status)).reduce((a, b) => (b > a ? b : a), -1n);
  return /^\d+$/.test(own) && BigInt(own) <= reached;
}

function position(status: Status): bigint {
  const text = status['wsrep_last_committed'] ?? '';
  return /^\d+$/.test(text) ? BigInt(text) : -1n;
}

// Judges who is in the Primary component and who is missing, unknown or foreign.

export function memberFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const main = mainView(view);
  if (main === undefined) return [];
  return [
    ...view.members.flatMap((member) => oneMember(input, view, main, member)),
    ...foreignFindings(view, main),
    ...sizeFindings(view, main),
    ...arbitratorFindings(input, view, main),
  ];
}

function oneMember(input: JudgeInput, view: GaleraView, main: PrimaryView, member: Member): readonly Finding[] {
  const {host, reading} = member;
  const listed = lists(main, member.controller);
  const proof = `${main.hosts.join(', ')}: size ${main.size}, members ${main.incoming.join(', ')}`;
  if (reading.kind === 'lost') return listed ? [] : absentFindings(input, host, proof);
  if (reading.kind === 'none') {
    return reading.why === 'not-deployed' ? [found('GaleraNotDeployedHere', 'warning', host, {}, proof, 'start')] : [];
  }
  const facts = reading.value;
  // Installed and never joined: its cell says that it is not deployed.
  if (!isGalera(facts)) return [];
  // On its way out it leaves the group first and stops answering next: neither is a fault of its own.
  if (facts.unit.active === 'deactivating' && !view.primaries.some((primary) => primary.host === host))
    return [found('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, proof)];
  const speaks = view.speakers.some((speaker) => speaker.host === host);
  if (speaks && !view.primaries.some((primary) => primary.host === host)) {
    if (facts.process === 'sst' || facts.unit.active === 'activating')
      return [found('GaleraJoining', 'warning', host, {}, proof)];
    const remedy = remedyWhenInconsistent(view, main, host);
    return [found('GaleraPartitionMinority', 'critical', host, {status: outsideAs(facts)}, proof, remedy)];
  }
  if (speaks) return [];
  return unresponsiveFindings(input, host, facts, listed, proof);
}

/** Why it is outside: cut off from the others, or voted out by them. */
function outsideAs({status}: GaleraFacts): string {
  const cluster = status?.['wsrep_cluster_status'] ?? '';
  const own = status?.['wsrep_local_state_comment'] ?? '';
  return status !== null && isInconsistent(status) && own !== cluster ? `${cluster}, ${own}` : cluster;
}

/** Not reachable, and not in the component either. Which of the two reasons it is, is the controller's own finding. */
function absentFindings(input: JudgeInput, host: HostName, proof: string): readonly Finding[] {
  const {presence} = witnessOf(input, host);
  if (presence === 'reached') return [];
  return [found('GaleraNodeLost', 'warning', host, {}, proof, presence === 'lost' ? 'start' : undefined)];
}

/** Reached, and its server does not speak. */
function unresponsiveFindings(
  input: JudgeInput,
  host: HostName,
  facts: GaleraFacts,
  listed: boolean,
  proof: string,
): readonly Finding[] {
  const raw = `${proof}\nunit ${facts.unit.active}, process ${facts.process}, SQL: ${facts.sqlError ?? ''}`;
  if (facts.process === 'none') {
    if (!listed) return [found('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
    const before = input.history[0];
    const again = confirmation(input, () => before !== undefined && wasDown(before, host)) === 'confirmed';
    return again
      ? [found('GaleraUnknownMember', 'warning', host, {}, raw)]
      : [found('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
  }
  if (facts.process === 'sst' || facts.unit.active === 'activating')
    return [found('GaleraJoining', 'warning', host, {}, raw)];
  // The group has it, or it runs outside the group, and its server does not tell us how it is: nobody may call that ok.
  const level: FindingLevel = listed ? 'unknown' : 'critical';
  return [found('GaleraSqlSilent', level, host, {error: facts.sqlError ?? ''}, raw)];
}

function wasDown(earlier: JudgeInput['snapshot'], host: HostName): boolean {
  const reading = readingOf(earlier, 'mariadb', host);
  return reading.kind === 'seen' && reading.value.process === 'none';
}

/** An address that is none of ours, or more members than we have: somebody else joined this cluster. */
function foreignFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const known = new Set(view.members.flatMap(({controller}) => [controller.ip_address, controller.hostname]));
  const foreign = main.incoming.filter((address) => !known.has(address));
  if (foreign.length === 0 && main.size <= Math.max(view.wanted, view.members.length)) return [];
  const params = {names: foreign.join(', ') || `size ${main.size}`, wanted: view.wanted};
  return [found('GaleraForeignNode', 'critical', 'cluster', params, main.incoming.join(', '))];
}

/** Alone among three or more, or fewer than half: the component lives on, and nothing else may go wrong. */
function sizeFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const majority = majorityOf(view.wanted);
  const alone = main.size === 1 && view.wanted >= 3;
  if (!alone && main.size >= majority) return [];
  const params = {size: main.size, wanted: view.wanted};
  return [found('GaleraSizeCritical', 'critical', 'cluster', params, `wsrep_cluster_size ${main.size}`, 'start')];
}

/** With an even number of servers the arbitrator decides who goes on; it has a place in the size and no address. */
function arbitratorFindings(input: JudgeInput, view: GaleraView, main: PrimaryView): readonly Finding[] {
  const arbitrator = arbitratorOf(input.config);
  if (arbitrator !== undefined) {
    if (main.nameless > 0) return [];
    const reading = readingOf(input.snapshot, 'mariadb', arbitrator.hostname);
    const unit = reading.kind === 'seen' ? reading.value.arbitrator : null;
    const state = unit === null ? 'not seen' : isRunning(unit) ? 'running, not a member' : unit.active;
    const proof = `${main.hosts.join(', ')}: size ${main.size}`;
    return [found('GaleraArbitratorMissing', 'warning', arbitrator.hostname, {state}, proof, 'start')];
  }
  if (view.members.length % 2 !== 0) return [];
  return [found('GaleraEvenSize', 'info', 'cluster', {count: view.members.length}, `size ${main.size}`)];
}

const found = findingsBy(statusQuery);

export type ClusterVerdict = 'split' | 'non-primary' | 'all-down' | 'unobservable' | 'primary';

export function clusterVerdict(view: GaleraView): ClusterVerdict {
  if (view.histories.length > 1) return 'split';
  if (view.primaries.length > 0) return 'primary';
  if (view.speakers.length > 0) return 'non-primary';
  return view.members.every(isObservedDown) ? 'all-down' : 'unobservable';
}

/** Seen, and no server process: the only thing that counts as down. */
function isObservedDown({reading}: GaleraView['members'][number]): boolean {
  return reading.kind === 'seen' && reading.value.process === 'none';
}

/** Top down, the first that matches; below a whole Primary component its members are judged one by one. */
export function clusterFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  switch (clusterVerdict(view)) {
    case 'split':
      return [differentHistories(view)];
    case 'non-primary':
      return [nonPrimary(input, view), ...missingMembers(input, view)];
    case 'all-down':
      return [allDown(input, view)];
    case 'unobservable':
      return withoutAnswers(input, view);
    case 'primary':
      return [...twoPrimaries(input, view), ...memberFindings(input, view)];
  }
}

function differentHistories(view: GaleraView): Finding {
  const raw = view.primaries
    .map(({host, status}) => `${host} ${status['wsrep_cluster_state_uuid']} size ${status['wsrep_cluster_size']}`)
    .join('\n');
  const params = {kind: 'DifferentHistories', names: view.primaries.map((each) => each.host).join(', ')};
  return clusterFinding('GaleraSplitBrain', 'critical', params, raw);
}

/** Two views of one history: a change of view looks so for a moment, so only the second sample makes it a split brain. */
function twoPrimaries(input: JudgeInput, view: GaleraView): readonly Finding[] {
  if (!seemsTorn(view)) return [];
  const raw = view.views.map((each) => `${each.hosts.join(',')}: ${each.key} size ${each.size}`).join('\n');
  const names = view.views.map((each) => each.hosts.join('+')).join(' / ');
  const before = (earlier: Snapshot): boolean => seemsTorn(galeraView(earlier, input.config));
  return confirmation(input, before) === 'confirmed'
    ? [clusterFinding('GaleraSplitBrain', 'critical', {kind: 'TwoPrimariesSameHistory', names}, raw)]
    : [clusterFinding('GaleraViewsDiffer', 'warning', {names}, raw)];
}

/** Several views whose members are disjoint, or that count more members than there can be. */
function seemsTorn(view: GaleraView): boolean {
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

/** No server answers SQL, and not all were seen to be down. */
function withoutAnswers(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const starting = view.members.filter(({reading}) => reading.kind === 'seen' && isStarting(reading.value));
  const unread = view.members.filter(({reading}) => reading.kind === 'lost');
  const isExplained = (member: Member): boolean =>
    isObservedDown(member) || starting.includes(member) || unread.includes(member);
  // A server that runs and does not answer us may be serving others.
  if (!view.members.every(isExplained)) return [unobservable(view)];
  if (unread.length === 0) {
    const names = starting.map(({host}) => host).join(', ');
    return [clusterFinding('GaleraWaitsForPrimary', 'critical', {names}, statesOf(view), 'bootstrap-galera')];
  }
  const missing = missingMembers(input, view);
  return missing.length > 0 ? missing : [unobservable(view)];
}

/** No reachable server is Primary. An override is offered only for controllers that their peers cannot reach either. */
function missingMembers(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const unread = view.members.filter(({reading}) => reading.kind === 'lost').map(({host}) => host);
  if (unread.length === 0 || !unread.every((host) => witnessOf(input, host).presence === 'lost')) return [];
  const command = recoveryCommand(galeraEvidence(input.snapshot, input.config));
  return [clusterFinding('GaleraMembersMissing', 'critical', {names: unread.join(', ')}, statesOf(view), command)];
}

function statesOf(view: GaleraView): string {
  return view.members.map(({host, reading}) => `${host} ${seenState(reading)}`).join('\n');
}

function allDown({snapshot, config}: JudgeInput, view: GaleraView): Finding {
  const raw = statesOf(view);
  const remedy =
    plainStart(galeraEvidence(snapshot, config), galeraName(config)) === undefined ? 'bootstrap-galera' : 'start';
  return clusterFinding('GaleraAllDown', 'critical', {count: view.members.length, remedy}, raw, remedy);
}

/** Some are silent, so nobody may say "all down" (unreachable is not down). */
function unobservable(view: GaleraView): Finding {
  const unresponsive: HostName[] = view.members
    .filter((member) => !isObservedDown(member))
    .map((member) => member.host);
  const raw = statesOf(view);
  return clusterFinding('GaleraUnobservable', 'unknown', {names: unresponsive.join(', ')}, raw);
}

function seenState(reading: GaleraView['members'][number]['reading']): string {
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
  return found(code, level, 'cluster', params, raw, remedy);
}

/** Whether any configured server is part of a Galera cluster, as far as anybody knows. */
export function isAnyDeployed(view: GaleraView): boolean {
  return view.members.some(({reading}) => reading.kind === 'seen' && isGalera(reading.value));
}

export function primarySize(view: GaleraView): number | null {
  return mainView(view)?.size ?? null;
}
