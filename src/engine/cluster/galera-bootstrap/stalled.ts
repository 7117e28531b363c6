// Row B1b of docs/development/services.md#galera-bootstrap: a server that has stopped applying changes blocks all
// writes through flow control, so it is killed and started again.

import {committedSeqno} from '../galera-seqno.ts';
import type {Status} from '../mariadb.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {isSynced} from './evidence.ts';
import {primarySides} from './sides.ts';

/** A smaller component is no longer Primary after one of its members is killed. */
const smallestSafeSize = 3;

/** The server's seqno while it asks the others to pause their writes. Otherwise the result is undefined. */
export function blockingSeqno(status: Status | null): bigint | undefined {
  if (status?.['wsrep_flow_control_requested'] !== 'true') return undefined;
  return committedSeqno(status);
}

/** A long schema change holds up all servers at the same seqno. Then none of them is past the others. */
export function isPast(status: Status | null, seqno: bigint): boolean {
  const own = committedSeqno(status);
  return own !== undefined && own > seqno;
}

/** Killing the server is safe only if every other server is Synced, has all of its commits, and stays Primary. */
export function decideKillStalled({
  hosts,
  seen,
}: BootstrapCase): Extract<BootstrapDecision, {kind: 'kill-stalled'}> | undefined {
  const areAllSynced = seen.filter(({facts}) => isSynced(facts)).length === hosts.length;
  const [stalled, ...alsoBlocking] = seen.filter(({facts}) => blockingSeqno(facts.status) !== undefined);
  const seqno = blockingSeqno(stalled?.facts.status ?? null);
  if (!areAllSynced || stalled === undefined || seqno === undefined || alsoBlocking.length > 0) return undefined;
  const others = seen.filter((node) => node !== stalled);
  // The stalled server still shows the size that the component had when it stalled.
  const keepsQuorum = others.some(({facts}) => Number(facts.status?.['wsrep_cluster_size']) >= smallestSafeSize);
  const areOthersAhead = others.every(({facts}) => isPast(facts.status, seqno));
  if (!keepsQuorum || !areOthersAhead || primarySides(seen).length !== 1) return undefined;
  return {kind: 'kill-stalled', row: 'B1b', on: stalled.host, seqno, primary: others.map(({host}) => host)};
}
