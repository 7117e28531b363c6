// Judges one server by its own status fields, against the thresholds of docs/services.md#galera-thresholds.

import {type GaleraView, galeraView, type Speaker, type Status} from '../../cluster/mariadb.ts';
import {
  asFinding,
  type Finding,
  type FindingCode,
  type FindingLevel,
  type FindingParams,
  type Statement,
} from '../../core/finding.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {confirmation, heldMs, type JudgeInput} from '../judge-kit.ts';

// A finding about one member, with the status fields that show it as evidence.

export const statusQuery = "SHOW GLOBAL STATUS LIKE 'wsrep_%'";

/** A maker of findings whose evidence is what that command said. */
export function findingsBy(command: string) {
  return <Code extends FindingCode>(
    code: Code,
    level: FindingLevel,
    where: Finding['where'],
    params: FindingParams<Code>,
    raw: string,
    remedy?: string,
  ): Finding =>
    asFinding({
      code,
      level,
      where,
      service: 'mariadb',
      params,
      evidence: {command, raw},
      ...(remedy === undefined ? {} : {remedy}),
    });
}

export function nodeFinding(speaker: Speaker, level: FindingLevel, {code, params}: Statement): Finding {
  const raw = Object.entries(speaker.status)
    .filter(([name]) => /local_state|ready|connected|cluster_s|queue|evs_|desync/.test(name))
    .map(([name, value]) => `${name} ${value}`)
    .join('\n');
  const evidence = {command: statusQuery, raw, at: speaker.at};
  return asFinding({code, level, where: speaker.host, service: 'mariadb', params, evidence});
}

// Judges one member's links to the others: group communication that does not settle, peers that it hears late
// (docs/services.md#galera-thresholds).

/** A change of view passes through these states within seconds. */
const unsettledCriticalMs = 30_000;
const delayedCriticalMs = 5 * 60_000;

export function linkFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  return [...unsettledFindings(input, speaker), ...delayedFindings(input, speaker)];
}

function unsettledFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const state = speaker.status['wsrep_evs_state'];
  if (!isUnsettled(speaker.status)) return [];
  const held = heldMs(input, (earlier) => isUnsettled(statusIn(earlier, speaker.host)));
  return [
    nodeFinding(speaker, levelOf(held, unsettledCriticalMs), {code: 'GaleraLinkFlaps', params: {state: state ?? ''}}),
  ];
}

function isUnsettled(status: Status | null): boolean {
  const state = status?.['wsrep_evs_state'];
  return state !== undefined && state !== 'OPERATIONAL';
}

function delayedFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const late = delayedPeers(speaker.status);
  if (late.length === 0) return [];
  const any = heldMs(input, (earlier) => delayedPeers(statusIn(earlier, speaker.host)).length > 0);
  // The list changes with every peer that comes and goes; what counts is how long one of them has stayed in it.
  const longest = late.reduce<number | null>((most, peer) => {
    const held = heldMs(input, (earlier) => delayedPeers(statusIn(earlier, speaker.host)).includes(peer));
    return held === null ? most : Math.max(most ?? 0, held);
  }, null);
  const level = levelOf(longest ?? (any === null ? null : 0), delayedCriticalMs);
  return [
    nodeFinding(speaker, level, {
      code: 'GaleraPeerDelayed',
      params: {delayed: speaker.status['wsrep_evs_delayed'] ?? ''},
    }),
  ];
}

/** Ids of the peers in `uuid:address:count,…`. */
function delayedPeers(status: Status | null): readonly string[] {
  const entries = (status?.['wsrep_evs_delayed'] ?? '').split(',');
  return entries.flatMap((entry) => entry.trim().split(':')[0] || []);
}

/** Seen once, it is a suspicion; in a row, a warning; for so long, more than that. */
function levelOf(held: number | null, criticalMs: number): 'info' | 'warning' | 'critical' {
  if (held === null) return 'info';
  return held >= criticalMs ? 'critical' : 'warning';
}

function statusIn(snapshot: Snapshot, host: HostName): Status | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  return reading.kind === 'seen' ? reading.value.status : null;
}

// Judges a member in the state Donor/Desynced: it gives its data to another one, or somebody has left it so.

/**
 * Galera shows one state for both (gcs_group.cpp: a desynchronised member becomes its own donor), so `wsrep_desync_count` alone
 * cannot tell them apart. Left behind is what was switched on by hand, and a count that stays although nobody receives anything.
 */
export function donorFindings(input: JudgeInput, view: GaleraView, speaker: Speaker): readonly Finding[] {
  const {status} = speaker;
  const count = Number(status['wsrep_desync_count'] ?? 0);
  const donor =
    status['wsrep_local_state'] === '2'
      ? [
          nodeFinding(speaker, 'warning', {
            code: 'GaleraDonor',
            params: {state: status['wsrep_local_state_comment'] ?? ''},
          }),
        ]
      : [];
  if (!isLeftDesynced(view, speaker)) return donor;
  const again = confirmation(input, (earlier) => {
    const before = galeraView(earlier, input.config);
    const same = before.primaries.find(({host}) => host === speaker.host);
    return same === undefined ? undefined : isLeftDesynced(before, same);
  });
  if (again === 'confirmed') return [nodeFinding(speaker, 'warning', {code: 'GaleraDesynced', params: {count}})];
  return [...donor, nodeFinding(speaker, 'info', {code: 'GaleraDesynced', params: {count}})];
}

function isLeftDesynced(view: GaleraView, {status, facts}: Speaker): boolean {
  if (!(Number(status['wsrep_desync_count'] ?? 0) > 0) || facts.process === 'sst') return false;
  if (facts.variables?.['wsrep_desync'] === 'ON' || status['wsrep_local_state'] !== '2') return true;
  // Whoever receives a full copy does not speak SQL meanwhile: only where all members speak is nobody joining.
  return (
    view.primaries.length === view.members.length &&
    view.primaries.every((each) => ['2', '4'].includes(each.status['wsrep_local_state'] ?? ''))
  );
}

// Flow control as a rate between two snapshots: the average since FLUSH that the server offers says nothing about now.

/** Shorter spans are noise: a rate needs two samples that lie apart. */
const leastSpanMs = 1_500;

type Sample = {readonly pausedNs: bigint; readonly at: number};

/** 0…1; null: not measured (one look, a restarted server, or too short a span). */
export function flowControlShare(input: JudgeInput, host: HostName): number | null {
  const now = sampleOf(input.snapshot, host);
  if (now === null) return null;
  for (const earlier of input.history) {
    const before = sampleOf(earlier, host);
    if (before === null || now.at - before.at < leastSpanMs) continue;
    const paused = now.pausedNs - before.pausedNs;
    return paused < 0n ? null : Number(paused) / 1e6 / (now.at - before.at);
  }
  return null;
}

function sampleOf(snapshot: Snapshot, host: HostName): Sample | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind !== 'seen') return null;
  const text = reading.value.status?.['wsrep_flow_control_paused_ns'];
  return text === undefined || !/^\d+$/.test(text) ? null : {pausedNs: BigInt(text), at: reading.at};
}

/** One rule: what it says of a status, undefined where all is well. `twice`: only true if the sample before said so too. */
type Rule = {
  readonly twice: boolean;
  readonly judge: (status: Status) => (Statement & {readonly level: FindingLevel}) | undefined;
};

const rules: readonly Rule[] = [
  {twice: false, judge: stateRule},
  {twice: false, judge: readyRule},
  {twice: false, judge: historyRule},
  {twice: false, judge: evictRule},
  {twice: true, judge: (status) => queueRule(status, 'recv', 16, 100)},
  {twice: true, judge: (status) => queueRule(status, 'send', 10, 100)},
];

export function nodeFindings(input: JudgeInput, view: GaleraView, speaker: Speaker): readonly Finding[] {
  const before = input.history[0] === undefined ? undefined : readingOf(input.history[0], 'mariadb', speaker.host);
  const earlier = before?.kind === 'seen' ? before.value.status : null;
  const judged = rules.flatMap(({twice, judge}): readonly Finding[] => {
    const now = judge(speaker.status);
    if (now === undefined) return [];
    // A queue that is long for one moment is a busy database, not a sick one.
    const confirmed = !twice || (earlier !== null && judge(earlier) !== undefined);
    return [nodeFinding(speaker, confirmed ? now.level : 'info', now)];
  });
  return [
    ...judged,
    ...donorFindings(input, view, speaker),
    ...linkFindings(input, speaker),
    ...flowFindings(input, speaker),
    ...connectionFindings(speaker),
  ];
}

/** Local states: 0 Initialized, 1 Joining, 2 Donor/Desynced, 3 Joined, 4 Synced. Comments carry suffixes: prefix match. */
function stateRule(status: Status): ReturnType<Rule['judge']> {
  const state = status['wsrep_local_state'];
  const comment = status['wsrep_local_state_comment'] ?? '';
  if (/^Inconsistent/i.test(comment)) return {code: 'GaleraInconsistent', level: 'critical', params: {state: comment}};
  // A donor has findings of its own.
  if (state === '4' || state === '2') return undefined;
  if (state === '1' || state === '3') return {code: 'GaleraJoining', level: 'warning', params: {state: comment}};
  return {code: 'GaleraNotSynced', level: 'critical', params: {state: comment || 'unknown'}};
}

function readyRule(status: Status): ReturnType<Rule['judge']> {
  const off = ['wsrep_ready', 'wsrep_connected'].filter((name) => status[name] !== 'ON');
  // A joining node is not ready yet, and its state says so already.
  if (off.length === 0 || ['1', '3'].includes(status['wsrep_local_state'] ?? '')) return undefined;
  return {code: 'GaleraNotReady', level: 'critical', params: {fields: off.join(', ')}};
}

function historyRule(status: Status): ReturnType<Rule['judge']> {
  const own = status['wsrep_local_state_uuid'];
  const cluster = status['wsrep_cluster_state_uuid'];
  if (own === cluster || own === undefined || cluster === undefined) return undefined;
  const level = status['wsrep_local_state'] === '4' ? 'critical' : 'warning';
  return {code: 'GaleraOwnHistory', level, params: {own: own.slice(0, 8), cluster: cluster.slice(0, 8)}};
}

function evictRule(status: Status): ReturnType<Rule['judge']> {
  const list = status['wsrep_evs_evict_list'] ?? '';
  return list === '' ? undefined : {code: 'GaleraEvicted', level: 'critical', params: {list}};
}

function queueRule(
  status: Status,
  queue: 'recv' | 'send',
  warning: number,
  critical: number,
): ReturnType<Rule['judge']> {
  const length = Number(status[`wsrep_local_${queue}_queue`] ?? 0);
  if (!(length > warning)) return undefined;
  return {code: 'GaleraQueue', level: length > critical ? 'critical' : 'warning', params: {queue, length}};
}

const flowWarning = 0.05;
const flowCritical = 0.25;

/** Share of time in which flow control held writers back, between two snapshots; a donor explains it (X7). */
function flowFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const share = flowControlShare(input, speaker.host);
  if (share === null || share <= flowWarning) return [];
  const donor = speaker.status['wsrep_local_state'] !== '4';
  const level = share > flowCritical && !donor ? 'critical' : 'warning';
  return [nodeFinding(speaker, level, {code: 'GaleraFlowControl', params: {percent: Math.round(share * 100)}})];
}

function connectionFindings(speaker: Speaker): readonly Finding[] {
  const used = Number(speaker.status['Threads_connected']);
  const most = Number(speaker.facts.variables?.['max_connections']);
  const share = used / most;
  // The share itself decides: rounded first, 144 of 151 would be 95 % and no more than that.
  if (!Number.isFinite(share) || share <= 0.8) return [];
  const params = {percent: Math.round(100 * share), used, most};
  return [nodeFinding(speaker, share > 0.95 ? 'critical' : 'warning', {code: 'GaleraConnections', params})];
}
