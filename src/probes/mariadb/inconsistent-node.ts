// Chooses the remedy for a node that Galera voted out as inconsistent. It must be restarted to receive an SST.

import type {GaleraView, PrimaryView, RespondingMember, Status} from '../../cluster/mariadb.ts';
import {zeroUuid} from '../../cluster/mariadb.ts';

/**
 * Whether the other nodes voted this one out, as happens with a full disk. Only a restart with an SST brings it back.
 */
export function isInconsistent(status: Status): boolean {
  const words = [status['wsrep_local_state_comment'], status['wsrep_cluster_status']];
  return words.some((word) => /^Inconsistent/i.test(word ?? ''));
}

/**
 * Returns the command that stops the node's database cleanly; `maintenance off` then starts it again. Returns undefined
 * if the node may have the best data. It is safe only if every other server is Synced in the one Primary component, and
 * this node has no other state UUID and no higher seqno. `start` and `restart-galera` refuse to run in this state.
 */
export function remedyWhenInconsistent(view: GaleraView, main: PrimaryView, host: string): string | undefined {
  const status = view.responding.find((speaker) => speaker.host === host)?.status;
  if (status === undefined || !isInconsistent(status)) return undefined;
  const others = view.members.filter((member) => member.host !== host).map((member) => member.host);
  const serving = view.primaries.filter((speaker) => main.hosts.includes(speaker.host) && isSynced(speaker));
  const complete = others.length > 0 && others.every((other) => serving.some((speaker) => speaker.host === other));
  if (!complete || view.stateUuids.length !== 1) return undefined;
  return hasSameStateUuid(status, main) && isNotAhead(status, serving) ? `maintenance on ${host}` : undefined;
}

function isSynced({status}: RespondingMember): boolean {
  return status['wsrep_local_state'] === '4';
}

/** Galera clears the state UUID and seqno of an inconsistent node. Any UUID that remains must be the cluster's. */
function hasSameStateUuid(status: Status, main: PrimaryView): boolean {
  const known = [status['wsrep_local_state_uuid'], status['wsrep_cluster_state_uuid']];
  return known.every((uuid) => uuid === undefined || uuid === '' || uuid === zeroUuid || uuid === main.uuid);
}

/** -1 and 2^64-1 mean that the seqno was cleared. A seqno that cannot be parsed could be ahead. */
function isNotAhead(status: Status, serving: readonly RespondingMember[]): boolean {
  const own = status['wsrep_last_committed'] ?? '';
  if (own === '-1' || own === '18446744073709551615') return true;
  const reached = serving.map((speaker) => lastCommittedSeqno(speaker.status)).reduce((a, b) => (b > a ? b : a), -1n);
  return /^\d+$/.test(own) && BigInt(own) <= reached;
}

function lastCommittedSeqno(status: Status): bigint {
  const text = status['wsrep_last_committed'] ?? '';
  return /^\d+$/.test(text) ? BigInt(text) : -1n;
}
