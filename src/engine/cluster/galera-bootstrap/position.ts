// The position (state UUID and seqno) of a stopped Galera node, read from grastate.dat or from a crash recovery.

import type {GaleraRecoveryFacts} from '../../../base/core/facts/galera.ts';
import type {Text} from '../../../base/core/message.ts';
import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../../base/core/snapshot.ts';
import {zeroUuid} from '../mariadb.ts';
import type {SeenNode} from './evidence.ts';
import {isEmptyNode} from './evidence.ts';

export type Position =
  /** The node has no data and no state UUID, so it is neither ahead of nor behind another node. */
  | {readonly kind: 'empty'}
  | {readonly kind: 'known'; readonly uuid: string; readonly seqno: bigint; readonly by: 'clean stop' | 'recovery'}
  /** No recovery has been run yet. */
  | {readonly kind: 'unknown'}
  /** The recovery failed. The node is treated like an unreachable one (row B11). */
  | {readonly kind: 'failed'; readonly why: Text};

/**
 * A valid seqno in grastate.dat means a clean shutdown and takes precedence over a recovery (row B11). A seqno of -1
 * gives no information (docs/development/services.md#galera-facts).
 */
export function positionOf(node: SeenNode, recovery: GaleraRecoveryFacts | undefined): Position {
  if (isEmptyNode(node)) return {kind: 'empty'};
  const {grastate} = node.facts;
  if (grastate !== null && grastate !== 'malformed' && grastate.uuid !== zeroUuid && grastate.seqno >= 0n) {
    return {kind: 'known', uuid: grastate.uuid, seqno: grastate.seqno, by: 'clean stop'};
  }
  const recovered = recovery?.recovered ?? null;
  if (recovered === null) return {kind: 'unknown'};
  if (recovered.kind === 'error') return {kind: 'failed', why: recovered.why};
  // A zero UUID results from an interrupted transfer or an inconsistency. Such data cannot be bootstrapped.
  if (recovered.uuid === zeroUuid || recovered.seqno < 0n) return {kind: 'empty'};
  return {kind: 'known', uuid: recovered.uuid, seqno: recovered.seqno, by: 'recovery'};
}

export function recoveryOf(snapshot: Snapshot, host: HostName): GaleraRecoveryFacts | undefined {
  return readingValue(readingOf(snapshot, 'galeraRecovery', host));
}

/** grastate.dat has safe_to_bootstrap: 1. The flag is ignored on a node without a state UUID. */
export function hasSafeToBootstrapFlag({facts}: SeenNode): boolean {
  const {grastate} = facts;
  return (
    grastate !== null && grastate !== 'malformed' && grastate.safeToBootstrap === true && grastate.uuid !== zeroUuid
  );
}

/** grastate.dat is missing, empty or truncated. Only a recovery can then determine the state UUID. */
export function lacksGrastate({facts}: SeenNode): boolean {
  return facts.grastate === null || facts.grastate === 'malformed';
}

/** Galera zeroed the UUID in grastate.dat: the node crashed during DDL or a state transfer, or was voted out. */
export function isDamaged({facts: {grastate}}: SeenNode): boolean {
  return grastate !== null && grastate !== 'malformed' && grastate.uuid === zeroUuid;
}
