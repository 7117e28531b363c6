// Finds a server that has stopped applying changes, and so blocks the writes of all servers.

import {bootstrapCase} from '../../cluster/galera-bootstrap/bootstrap-case.ts';
import {blockingSeqno, decideKillStalled, isPast} from '../../cluster/galera-bootstrap/stalled.ts';
import type {GaleraView, RespondingMember} from '../../cluster/mariadb.ts';
import type {Finding} from '../../core/finding.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {JudgeInput} from '../judge-types.ts';
import {findingBuilder, statusQuery} from './findings.ts';

/** A busy server also pauses the others, but its seqno advances within this time. */
export const stallConfirmationMs = 2000;

const evidenceNames = ['wsrep_flow_control_requested', 'wsrep_last_committed', 'wsrep_local_recv_queue'];

export function stallFindings(input: JudgeInput, view: GaleraView, member: RespondingMember): readonly Finding[] {
  const seqno = blockingSeqno(member.status);
  if (seqno === undefined || !view.primaries.some(({status}) => isPast(status, seqno))) return [];
  const isConfirmed = input.history.some((earlier) => {
    const reading = readingOf(earlier, 'mariadb', member.host);
    if (reading.kind !== 'seen') return false;
    return member.at - reading.at >= stallConfirmationMs && blockingSeqno(reading.value.status) === seqno;
  });
  const canRestart =
    isConfirmed && decideKillStalled(bootstrapCase(input.snapshot, input.config, []))?.on === member.host;
  const raw = evidenceNames.map((name) => `${name} ${member.status[name]}`).join('\n');
  const level = isConfirmed ? 'critical' : 'info';
  const remedy = canRestart ? 'bootstrap-galera' : undefined;
  return [findingBuilder(statusQuery)('GaleraStalled', level, member.host, {seqno: String(seqno)}, raw, remedy)];
}
