// Makes slurmctld save its queue after scancel. It does not do so for a pending job, which would otherwise return to
// the queue, and run, after a failover in the next five minutes.

import type {Slurmctld} from './slurmctld.ts';

/** Returns a function that requests a save if slurmctld has handled a cancellation since its last call. */
export function createCancellationSaver(daemon: Pick<Slurmctld, 'statistics' | 'requestSave'>): () => Promise<void> {
  let savedCounts = '';
  return async () => {
    const counts = cancellationCounts(await daemon.statistics());
    if (counts === savedCounts) return;
    await daemon.requestSave();
    savedCounts = counts;
  };
}

/** sdiag counts a request when it has been handled. Its order of the request types varies. */
function cancellationCounts(statistics: string): string {
  const counts = statistics.match(/REQUEST_(KILL_JOBS?|CANCEL_JOB_STEP) +\( *\d+\) count:\d+/g) ?? [];
  return counts.toSorted().join();
}
