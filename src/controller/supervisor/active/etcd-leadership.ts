// Keeps the leadership of etcd away from the active controller.
//
// A new leader gives every lease its full time again, plus an election timeout. If the holder and the leader fail
// together, a failover therefore waits for the election and then for a whole lease, which takes about 3 s longer.

import type {Etcd} from '../lease/etcd.ts';
import type {System} from '../system/system.ts';

/** A standby that keeps losing the leadership, for example through a slow disk, gets it at most this often. */
const transferEveryMs = 60_000;

/** Returns a function to call every few seconds. */
export function createLeadershipMover(
  system: Pick<System, 'now' | 'log'>,
  ownMember: Etcd,
  standbys: readonly {readonly host: string; readonly member: Etcd}[],
): () => Promise<void> {
  let transferredAt = Number.NEGATIVE_INFINITY;
  return async () => {
    if (system.now() - transferredAt < transferEveryMs) return;
    const own = await ownMember.status();
    if (own.leaderId !== own.memberId) return;
    for (const {host, member} of standbys) {
      // A member responds to a read only after it has applied everything that the leader has committed.
      const [read, status] = await Promise.allSettled([member.list('/hpcha/none/'), member.status()]);
      if (read.status === 'rejected' || status.status === 'rejected') continue;
      transferredAt = system.now();
      await ownMember.transferLeadership(status.value.memberId);
      return system.log(`moved the leadership of etcd to ${host}`);
    }
  };
}
