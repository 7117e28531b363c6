// Judges one server by its own status variables, against the thresholds in
// docs/development/services.md#galera-thresholds.

import type {Finding, FindingStatement} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {GaleraView, RespondingMember, Status} from '../../engine/cluster/mariadb.ts';
import type {JudgeInput} from '../judge-types.ts';
import {nodeFinding} from './findings.ts';
import {flowControlShare} from './flow-control.ts';
import {donorFindings} from './judge-donor.ts';
import {linkFindings} from './judge-links.ts';
import {stallFindings} from './judge-stall.ts';

/** A rule returns undefined for a healthy status. With `needsConfirmation`, it must also match the previous sample. */
type Rule = {
  readonly needsConfirmation: boolean;
  readonly judge: (status: Status) => (FindingStatement & {readonly level: FindingLevel}) | undefined;
};

const rules: readonly Rule[] = [
  {needsConfirmation: false, judge: stateRule},
  {needsConfirmation: false, judge: readyRule},
  {needsConfirmation: false, judge: stateUuidRule},
  {needsConfirmation: false, judge: evictRule},
  {needsConfirmation: true, judge: (status) => queueRule(status, 'recv', 16, 100)},
  {needsConfirmation: true, judge: (status) => queueRule(status, 'send', 10, 100)},
];

export function nodeFindings(input: JudgeInput, view: GaleraView, speaker: RespondingMember): readonly Finding[] {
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
    ...stallFindings(input, view, speaker),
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
function flowFindings(input: JudgeInput, speaker: RespondingMember): readonly Finding[] {
  const share = flowControlShare(input, speaker.host);
  if (share === null || share <= flowControlWarningShare) return [];
  const donor = speaker.status['wsrep_local_state'] !== '4';
  const level = share > flowControlCriticalShare && !donor ? 'critical' : 'warning';
  return [nodeFinding(speaker, level, {code: 'GaleraFlowControl', params: {percent: Math.round(share * 100)}})];
}

function connectionFindings(speaker: RespondingMember): readonly Finding[] {
  const used = Number(speaker.status['Threads_connected']);
  const most = Number(speaker.facts.variables?.['max_connections']);
  const share = used / most;
  // Compare the unrounded share. Rounded, 144 of 151 would be exactly 95 % and miss the threshold.
  if (!Number.isFinite(share) || share <= 0.8) return [];
  const params = {percent: Math.round(100 * share), used, most};
  return [nodeFinding(speaker, share > 0.95 ? 'critical' : 'warning', {code: 'GaleraConnections', params})];
}
