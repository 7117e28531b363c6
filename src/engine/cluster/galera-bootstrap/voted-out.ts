// Row B1a of docs/development/services.md#galera-bootstrap: a server that Galera voted out as inconsistent is
// restarted, so that it receives an SST.

import {highestSeqno, parseSeqno} from '../galera-seqno.ts';
import {type Status, zeroUuid} from '../mariadb.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {isSynced, reportedStateUuid} from './evidence.ts';
import {primarySides} from './sides.ts';

/** Whether the other nodes voted this one out, as happens with a full disk or a damaged table. */
export function isInconsistent(status: Status): boolean {
  const states = [status['wsrep_local_state_comment'], status['wsrep_cluster_status']];
  return states.some((state) => /^Inconsistent/i.test(state ?? ''));
}

/**
 * Returns undefined if a voted-out server may have the best data. An SST is safe only if every server that was not
 * voted out is Synced in one Primary component, and no voted-out server has another state UUID or a higher seqno.
 */
export function decideRebuild({hosts, seen}: BootstrapCase): Extract<BootstrapDecision, {kind: 'rebuild'}> | undefined {
  const synced = seen.filter(({facts}) => isSynced(facts));
  const [donor] = synced;
  if (donor === undefined || primarySides(synced).length !== 1) return undefined;
  const isReplaceable = (status: Status): boolean =>
    isInconsistent(status) &&
    !hasOtherStateUuid(status, reportedStateUuid(donor.facts)) &&
    !mayBeAhead(status, highestSeqno(synced));
  const outside = seen.filter((node) => !synced.includes(node));
  const replaceable = outside.filter(({facts: {status}}) => status !== null && isReplaceable(status));
  if (replaceable.length === 0 || synced.length + replaceable.length !== hosts.length) return undefined;
  return {kind: 'rebuild', row: 'B1a', on: replaceable.map(({host}) => host), primary: synced.map(({host}) => host)};
}

/** Galera clears the state UUID of an inconsistent node. Any UUID that remains must be the cluster's. */
function hasOtherStateUuid(status: Status, clusterUuid: string | undefined): boolean {
  const own = [status['wsrep_local_state_uuid'], status['wsrep_cluster_state_uuid']];
  return own.some((uuid) => ![undefined, '', zeroUuid, clusterUuid].includes(uuid));
}

/** -1 and 2^64-1 mean that the seqno was cleared. A seqno that cannot be parsed could be ahead. */
function mayBeAhead(status: Status, clusterSeqno: bigint): boolean {
  const own = status['wsrep_last_committed'] ?? '';
  if (own === '-1' || own === '18446744073709551615') return false;
  const seqno = parseSeqno(own);
  return seqno === undefined || seqno > clusterSeqno;
}
