// Finds a server that has stopped applying changes. It returns old data, and blocks the writes of all servers as soon
// as its receive queue is full.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {bootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {blockingSeqno, decideKillStalled, isPast} from '../../engine/cluster/galera-bootstrap/stalled.ts';
import {committedSeqno} from '../../engine/cluster/galera-seqno.ts';
import {type GaleraView, galeraView, type RespondingMember, viewIncludes} from '../../engine/cluster/mariadb.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import type {JudgeInput} from '../judge-types.ts';
import {statusFinding} from './judge-members.ts';

/** A busy server also pauses the others, but its seqno advances within this time. */
const blockingConfirmationMs = 2000;
/** A server that does not block the others gets longer, because a large change may take seconds to apply. */
export const behindConfirmationMs = 5000;

const evidenceNames = ['wsrep_flow_control_requested', 'wsrep_last_committed', 'wsrep_local_recv_queue'];

export function stallFindings(input: JudgeInput, view: GaleraView, member: RespondingMember): readonly Finding[] {
  const seqno = blockingSeqno(member.status);
  if (seqno === undefined) return notApplyingFindings(input, view, member);
  if (!view.primaries.some(({status}) => isPast(status, seqno))) return [];
  const isConfirmed = input.history.some((earlier) => {
    const reading = readingOf(earlier, 'mariadb', member.host);
    if (reading.kind !== 'seen') return false;
    return member.at - reading.at >= blockingConfirmationMs && blockingSeqno(reading.value.status) === seqno;
  });
  const canRestart =
    isConfirmed && decideKillStalled(bootstrapCase(input.snapshot, input.config, []))?.on === member.host;
  const level = isConfirmed ? 'critical' : 'info';
  const remedy = canRestart ? 'bootstrap-galera' : undefined;
  return [statusFinding('GaleraStalled', level, member.host, {seqno: String(seqno)}, evidenceOf(member), remedy)];
}

export function isConfirmedStall({code, level}: Finding): boolean {
  return (code === 'GaleraStalled' || code === 'GaleraNotApplying') && level !== 'info';
}

function notApplyingFindings(input: JudgeInput, view: GaleraView, member: RespondingMember): readonly Finding[] {
  const now = positionIfBehind(view, member.host);
  if (now === undefined) return [];
  const isConfirmed = input.history.some((earlier) => hasStayedBehind(member, galeraView(earlier, input.config)));
  if (!isConfirmed) return [];
  return [statusFinding('GaleraNotApplying', 'warning', member.host, {seqno: String(now.seqno)}, evidenceOf(member))];
}

/** The servers that were behind in `earlier`, and have applied nothing for long enough since. */
export function serversNotApplying(earlier: Snapshot, {snapshot, config}: Observed): readonly HostName[] {
  const earlierView = galeraView(earlier, config);
  const {primaries} = galeraView(snapshot, config);
  return primaries.filter((member) => hasStayedBehind(member, earlierView)).map(({host}) => host);
}

function hasStayedBehind({host, status, at}: RespondingMember, earlier: GaleraView): boolean {
  const before = positionIfBehind(earlier, host);
  return before !== undefined && before.seqno === committedSeqno(status) && at - before.knownAt >= behindConfirmationMs;
}

/** The seqno of each server that is behind. One sample proves nothing, because the servers are read at different times. */
export function serversBehind({snapshot, config}: Observed): ReadonlyMap<HostName, bigint> {
  const view = galeraView(snapshot, config);
  return new Map(
    view.primaries.flatMap(({host}) => {
      const position = positionIfBehind(view, host);
      return position === undefined ? [] : [[host, position.seqno] as const];
    }),
  );
}

/** `knownAt` is the time by which both this server and one that is ahead of it had been read. */
type Position = {readonly seqno: bigint; readonly knownAt: number};

/** Donors and joiners may fall behind unless they pause the others. The sides of a split-brain count separately. */
function positionIfBehind(view: GaleraView, host: HostName): Position | undefined {
  const own = view.primaries.find((member) => member.host === host);
  const controller = view.members.find((member) => member.host === host)?.controller;
  const seqno = committedSeqno(own?.status ?? null);
  if (own === undefined || controller === undefined || seqno === undefined) return undefined;
  if (own.status['wsrep_local_state'] !== '4' && blockingSeqno(own.status) === undefined) return undefined;
  const peers = view.views.filter((component) => viewIncludes(component, controller)).flatMap(({hosts}) => hosts);
  const ahead = view.primaries.find((peer) => peers.includes(peer.host) && isPast(peer.status, seqno));
  return ahead === undefined ? undefined : {seqno, knownAt: Math.max(own.at, ahead.at)};
}

function evidenceOf({status}: RespondingMember): string {
  return evidenceNames.map((name) => `${name} ${status[name]}`).join('\n');
}
