// The state store: one service on every voter. It keeps a replica of Slurm's state, whether or not slurmctld may run
// there.

import type {StoreStatus} from '../../../base/core/facts/slurm-lease.ts';
import {leasePaths, leasePorts} from '../../../base/core/slurm-lease.ts';
import {type ClusterAccess, openClusterAccess} from '../cluster-access.ts';
import type {Etcd} from '../lease/etcd.ts';
import {readControlRecords, readLeaseRecords, readLostJobs} from '../lease/records.ts';
import {repeatUntil, terminationSignal} from '../runtime.ts';
import {type Generation, summaryOf} from '../state/generation.ts';
import type {System} from '../system/system.ts';
import {keepSpace} from './disk-space.ts';
import {replicateHead, scrubHead, settleTails, summarizeGenerations, verifyGenerations} from './follow-head.ts';
import {handleStoreRequest} from './server.ts';
import {createControllerSkipper} from './skip-failed-controllers.ts';

/** Older reports of lost jobs are dropped. Their scripts stay on disk. */
const maxReports = 20;
const shutdownGraceMs = 10_000;

export async function runStore(system: System): Promise<number> {
  system.keepHeapSmall();
  const stop = terminationSignal(system);
  const access = await openClusterAccess(system);
  const {etcd, replicas} = access;
  let isVoting = false;
  const vote = (): readonly string[] => (isVoting ? [access.settings.host] : []);
  await system.serveHttps(leasePorts.store, access.credentials, (request) =>
    handleStoreRequest(system, {store: replicas.local, vote}, request),
  );
  let known: {readonly head: Generation; readonly readAt: number} | null = null;
  let status: StoreStatus = {
    ...{votingHosts: [], quorumError: 'etcd has not been queried yet', leaseHolder: null, head: null},
    ...{replicaError: null, generations: [], lostJobs: [], usesReserve: false},
  };
  const update = (change: Partial<StoreStatus>): void => {
    status = {...status, ...change};
  };
  system.publishStatus(leasePaths.storeStatus, () => status);

  // The duties do not wait for each other: a peer that hangs must not delay the growth of a file system.
  const repeat = repeatUntil(system, stop);

  async function readRecords(): Promise<void> {
    const readAt = system.wallClock();
    const {holder, head} = await readControlRecords(etcd);
    known = head === null ? null : {head, readAt};
    const reports = await readLostJobs(etcd);
    for (const {key} of reports.slice(maxReports)) await etcd.remove(key);
    const lostJobs = reports.slice(0, maxReports).map(({report}) => report);
    update({leaseHolder: holder?.host ?? null, head: head && summaryOf(head), lostJobs});
  }

  async function completeReplica(): Promise<void> {
    try {
      if (known !== null) await replicateHead(access, known.head);
    } catch (thrown) {
      // `restore-slurm-state` may be needed now, and must not choose an older generation that is damaged too.
      if (status.replicaError === null) await verifyGenerations(access);
      throw thrown;
    } finally {
      update({generations: await summarizeGenerations(access)});
    }
  }

  async function tidyUp(): Promise<void> {
    if (known === null) return;
    const {head, readAt} = known;
    await replicas.local.prune(head, readAt);
    await settleTails(access, head);
  }

  const queryOwnMember = async (): Promise<void> => void (await readLeaseRecords(access.ownMember));
  void repeat('reach a majority of etcd', 1000, readRecords, (quorumError) => update({quorumError}));
  void repeat("query this host's etcd member", 1000, queryOwnMember, (error) => {
    isVoting = error === null;
  });
  void repeat('count the votes', 1000, async () =>
    update({votingHosts: [...(await replicas.votingPeers()), ...vote()]}),
  );
  const skipFailedControllers = createControllerSkipper(system, access.settings);
  void repeat('let Slurm commands skip the failed controllers', 1000, () => skipFailedControllers(status));
  void repeat('complete the replica', 1000, completeReplica, (replicaError) => update({replicaError}));
  void repeat('delete old generations', 5000, tidyUp);
  void repeat('verify the replica', 600_000, async () => (known === null ? undefined : scrubHead(access, known.head)));
  const enlargeDisks = async (): Promise<void> => update(await keepSpace(system));
  await repeat('keep space for the state and for etcd', 1000, enlargeDisks, (error) => {
    if (error !== null) update({usesReserve: true});
  });
  await awaitFinalSave(access);
  return 0;
}

/**
 * When all controllers shut down together, the active one needs a majority for a moment longer to save its final state.
 */
async function awaitFinalSave({system, etcd}: ClusterAccess): Promise<void> {
  const {stdout} = await system.run('systemctl', ['is-system-running'], {reject: false, timeout: 2000});
  if (stdout !== 'stopping') return;
  const deadline = system.now() + shutdownGraceMs;
  while (system.now() < deadline && (await isLeaseHeld(etcd))) await system.sleep(200);
}

/** Without a majority nothing can be saved, so there is nothing to wait for either. */
async function isLeaseHeld(etcd: Etcd): Promise<boolean> {
  const [result] = await Promise.allSettled([readLeaseRecords(etcd)]);
  return result.status === 'fulfilled' && result.value.holder !== null;
}
