// Makes slurmctld save its queue after scancel or scrontab. It does not do so for a pending job that they cancel, which
// would otherwise return to the queue, and run, after a failover in the next five minutes.

import type {Slurmctld} from './slurmctld.ts';

/** Returns a function that requests a save if the output of sdiag shows a cancellation since its last call. */
export function createCancellationSaver(daemon: Pick<Slurmctld, 'requestSave'>): (statistics: string) => Promise<void> {
  let savedCounts = '';
  return async (statistics) => {
    const counts = cancellationCounts(statistics);
    if (counts === savedCounts) return;
    if (await daemon.requestSave()) savedCounts = counts;
  };
}

/** sdiag counts a request when it has been handled. Its order of the request types varies. */
function cancellationCounts(statistics: string): string {
  const counts = statistics.match(/REQUEST_(KILL_JOBS?|CANCEL_JOB_STEP|UPDATE_CRONTAB) +\( *\d+\) count:\d+/g) ?? [];
  return counts.toSorted().join();
}
