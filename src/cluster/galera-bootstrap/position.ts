// The position (state UUID and seqno) of a stopped Galera node, read from grastate.dat or from a crash recovery.

import type {GaleraRecoveryFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {zeroUuid} from '../mariadb.ts';
import type {SeenNode} from './evidence.ts';
import {isFresh} from './evidence.ts';

export type Position =
  /** No data and no history: it can be behind nobody and ahead of nobody. */
  | {readonly kind: 'empty'}
  | {readonly kind: 'known'; readonly uuid: string; readonly seqno: bigint; readonly by: 'clean stop' | 'recovery'}
  /** Nobody has asked its data yet. */
  | {readonly kind: 'unknown'}
  /** A recovery was tried and failed: treated like a node that cannot be seen (row B11). */
  | {readonly kind: 'failed'; readonly why: Text};

/** A valid seqno in grastate.dat is a clean stop and wins over a recovery (row B11); -1 says nothing (docs/services.md#galera-facts). */
export function positionOf(node: SeenNode, recovery: GaleraRecoveryFacts | undefined): Position {
  if (isFresh(node)) return {kind: 'empty'};
  const {grastate} = node.facts;
  if (grastate !== null && grastate !== 'malformed' && grastate.uuid !== zeroUuid && grastate.seqno >= 0n) {
    return {kind: 'known', uuid: grastate.uuid, seqno: grastate.seqno, by: 'clean stop'};
  }
  const recovered = recovery?.recovered ?? null;
  if (recovered === null) return {kind: 'unknown'};
  if (recovered.kind === 'error') return {kind: 'failed', why: recovered.why};
  // Zero uuid: a transfer that did not end, or an inconsistency: no data that anybody could lead with.
  if (recovered.uuid === zeroUuid || recovered.seqno < 0n) return {kind: 'empty'};
  return {kind: 'known', uuid: recovered.uuid, seqno: recovered.seqno, by: 'recovery'};
}

export function recoveryOf(snapshot: Snapshot, host: HostName): GaleraRecoveryFacts | undefined {
  return seenValue(readingOf(snapshot, 'galeraRecovery', host));
}

/** grastate.dat says that it left last. The flag of a node without a history proves nothing. */
export function claimsLastOut({facts}: SeenNode): boolean {
  const {grastate} = facts;
  return (
    grastate !== null && grastate !== 'malformed' && grastate.safeToBootstrap === true && grastate.uuid !== zeroUuid
  );
}

/** grastate.dat is missing, empty or cut off: Galera reads all three alike, and only the data can say whose they are. */
export function lacksState({facts}: SeenNode): boolean {
  return facts.grastate === null || facts.grastate === 'malformed';
}

/** Galera took the history out of its file: it died within a change of definitions or a transfer, or was voted inconsistent. */
export function isDamaged({facts: {grastate}}: SeenNode): boolean {
  return grastate !== null && grastate !== 'malformed' && grastate.uuid === zeroUuid;
}
