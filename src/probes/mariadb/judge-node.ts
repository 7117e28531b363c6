// Judges one server by its own status variables, against the thresholds in docs/services.md#galera-thresholds.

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
import {conditionDurationMs, confirmation, type JudgeInput} from '../judge-kit.ts';

export const statusQuery = "SHOW GLOBAL STATUS LIKE 'wsrep_%'";

/** Returns a function that builds findings whose evidence is the output of `command`. */
export function findingBuilder(command: string) {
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

/** A normal view change passes through the non-operational states within seconds. */
const unsettledCriticalMs = 30_000;
const delayedCriticalMs = 5 * 60_000;

export function linkFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  return [...unsettledFindings(input, speaker), ...delayedFindings(input, speaker)];
}

function unsettledFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const state = speaker.status['wsrep_evs_state'];
  if (!isUnsettled(speaker.status)) return [];
  const durationMs = conditionDurationMs(input, (earlier) => isUnsettled(statusIn(earlier, speaker.host)));
  return [
    nodeFinding(speaker, levelByDuration(durationMs, unsettledCriticalMs), {
      code: 'GaleraLinkFlaps',
      params: {state: state ?? ''},
    }),
  ];
}

function isUnsettled(status: Status | null): boolean {
  const state = status?.['wsrep_evs_state'];
  return state !== undefined && state !== 'OPERATIONAL';
}

function delayedFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const delayed = delayedPeers(speaker.status);
  if (delayed.length === 0) return [];
  const any = conditionDurationMs(input, (earlier) => delayedPeers(statusIn(earlier, speaker.host)).length > 0);
  // The list changes whenever a peer enters or leaves it. What counts is how long any one peer has stayed in it.
  const longest = delayed.reduce<number | null>((most, peer) => {
    const durationMs = conditionDurationMs(input, (earlier) =>
      delayedPeers(statusIn(earlier, speaker.host)).includes(peer),
    );
    return durationMs === null ? most : Math.max(most ?? 0, durationMs);
  }, null);
  const level = levelByDuration(longest ?? (any === null ? null : 0), delayedCriticalMs);
  return [
    nodeFinding(speaker, level, {
      code: 'GaleraPeerDelayed',
      params: {delayed: speaker.status['wsrep_evs_delayed'] ?? ''},
    }),
  ];
}

/** Extracts the peer ids from `uuid:address:count,…`. */
function delayedPeers(status: Status | null): readonly string[] {
  const entries = (status?.['wsrep_evs_delayed'] ?? '').split(',');
  return entries.flatMap((entry) => entry.trim().split(':')[0] || []);
}

/** The first sample is info, consecutive samples are a warning, and `criticalMs` or longer is critical. */
function levelByDuration(durationMs: number | null, criticalMs: number): 'info' | 'warning' | 'critical' {
  if (durationMs === null) return 'info';
  return durationMs >= criticalMs ? 'critical' : 'warning';
}

function statusIn(snapshot: Snapshot, host: HostName): Status | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  return reading.kind === 'seen' ? reading.value.status : null;
}

/**
 * Galera shows the same state for a donor and a desynced node (gcs_group.cpp: a desynced member becomes its own donor),
 * so `wsrep_desync_count` cannot distinguish them. A node counts as left desynced if wsrep_desync was set manually, or
 * if the count persists although there is no joiner.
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
  const desyncedBefore = confirmation(input, (earlier) => {
    const before = galeraView(earlier, input.config);
    const same = before.primaries.find(({host}) => host === speaker.host);
    return same === undefined ? undefined : isLeftDesynced(before, same);
  });
  if (desyncedBefore === 'confirmed')
    return [nodeFinding(speaker, 'warning', {code: 'GaleraDesynced', params: {count}})];
  return [...donor, nodeFinding(speaker, 'info', {code: 'GaleraDesynced', params: {count}})];
}

function isLeftDesynced(view: GaleraView, {status, facts}: Speaker): boolean {
  if (!(Number(status['wsrep_desync_count'] ?? 0) > 0) || facts.process === 'sst') return false;
  if (facts.variables?.['wsrep_desync'] === 'ON' || status['wsrep_local_state'] !== '2') return true;
  // A joiner does not respond to SQL during an SST. So there is certainly no joiner only if all members respond.
  return (
    view.primaries.length === view.members.length &&
    view.primaries.every((each) => ['2', '4'].includes(each.status['wsrep_local_state'] ?? ''))
  );
}

/** A rate over a shorter interval is too noisy. */
const minSampleIntervalMs = 1_500;

type Sample = {readonly pausedNs: bigint; readonly at: number};

/**
 * Returns the share of time paused by flow control, from 0 to 1. Returns null if there is only one sample, the server
 * was restarted, or the interval is too short.
 */
export function flowControlShare(input: JudgeInput, host: HostName): number | null {
  const now = flowControlSample(input.snapshot, host);
  if (now === null) return null;
  for (const earlier of input.history) {
    const before = flowControlSample(earlier, host);
    if (before === null || now.at - before.at < minSampleIntervalMs) continue;
    const paused = now.pausedNs - before.pausedNs;
    return paused < 0n ? null : Number(paused) / 1e6 / (now.at - before.at);
  }
  return null;
}

function flowControlSample(snapshot: Snapshot, host: HostName): Sample | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind !== 'seen') return null;
  const text = reading.value.status?.['wsrep_flow_control_paused_ns'];
  return text === undefined || !/^\d+$/.test(text) ? null : {pausedNs: BigInt(text), at: reading.at};
}

/** A rule returns undefined for a healthy status. With `needsConfirmation`, it must also match the previous sample. */
type Rule = {
  readonly needsConfirmation: boolean;
  readonly judge: (status: Status) => (Statement & {readonly level: FindingLevel}) | undefined;
};

const rules: readonly Rule[] = [
  {needsConfirmation: false, judge: stateRule},
  {needsConfirmation: false, judge: readyRule},
  {needsConfirmation: false, judge: stateUuidRule},
  {needsConfirmation: false, judge: evictRule},
  {needsConfirmation: true, judge: (status) => queueRule(status, 'recv', 16, 100)},
  {needsConfirmation: true, judge: (status) => queueRule(status, 'send', 10, 100)},
];

export function nodeFindings(input: JudgeInput, view: GaleraView, speaker: Speaker): readonly Finding[] {
  const before = input.history[0] === undefined ? undefined : readingOf(input.history[0], 'mariadb', speaker.host);
  const earlier = before?.kind === 'seen' ? before.value.status : null;
  const judged = rules.flatMap(({needsConfirmation, judge}): readonly Finding[] => {
    const now = judge(speaker.status);
    if (now === undefined) return [];
    // A queue that is long in a single sample indicates load, not a fault.
    const confirmed = !needsConfirmation || (earlier !== null && judge(earlier) !== undefined);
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

/**
 * The local states are 0 Initialized, 1 Joining, 2 Donor/Desynced, 3 Joined and 4 Synced. The state comment may have a
 * suffix, so it is matched by prefix.
 */
function stateRule(status: Status): ReturnType<Rule['judge']> {
  const state = status['wsrep_local_state'];
  const comment = status['wsrep_local_state_comment'] ?? '';
  if (/^Inconsistent/i.test(comment)) return {code: 'GaleraInconsistent', level: 'critical', params: {state: comment}};
  // A donor has its own findings.
  if (state === '4' || state === '2') return undefined;
  if (state === '1' || state === '3') return {code: 'GaleraJoining', level: 'warning', params: {state: comment}};
  return {code: 'GaleraNotSynced', level: 'critical', params: {state: comment || 'unknown'}};
}

function readyRule(status: Status): ReturnType<Rule['judge']> {
  const off = ['wsrep_ready', 'wsrep_connected'].filter((name) => status[name] !== 'ON');
  // A joiner is not ready yet, and the state rule already reports it.
  if (off.length === 0 || ['1', '3'].includes(status['wsrep_local_state'] ?? '')) return undefined;
  return {code: 'GaleraNotReady', level: 'critical', params: {fields: off.join(', ')}};
}

function stateUuidRule(status: Status): ReturnType<Rule['judge']> {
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

const flowControlWarningShare = 0.05;
const flowControlCriticalShare = 0.25;

/** Judges the share of time in which flow control paused writes. On a donor it is expected and never critical (X7). */
function flowFindings(input: JudgeInput, speaker: Speaker): readonly Finding[] {
  const share = flowControlShare(input, speaker.host);
  if (share === null || share <= flowControlWarningShare) return [];
  const donor = speaker.status['wsrep_local_state'] !== '4';
  const level = share > flowControlCriticalShare && !donor ? 'critical' : 'warning';
  return [nodeFinding(speaker, level, {code: 'GaleraFlowControl', params: {percent: Math.round(share * 100)}})];
}

function connectionFindings(speaker: Speaker): readonly Finding[] {
  const used = Number(speaker.status['Threads_connected']);
  const most = Number(speaker.facts.variables?.['max_connections']);
  const share = used / most;
  // Compare the unrounded share. Rounded, 144 of 151 would be exactly 95 % and miss the threshold.
  if (!Number.isFinite(share) || share <= 0.8) return [];
  const params = {percent: Math.round(100 * share), used, most};
  return [nodeFinding(speaker, share > 0.95 ? 'critical' : 'warning', {code: 'GaleraConnections', params})];
}
