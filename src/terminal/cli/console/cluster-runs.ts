// The console's access to the runs that were started on this host: list, follow and cancel.

import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {RunEvent} from '../../../base/core/run-event.ts';
import {systemClock} from '../../../base/system/clock.ts';
import {t} from '../../../base/text/phrases.ts';
import {actorText, currentActor} from '../../../engine/runner/actor.ts';
import {requestCancel} from '../../../engine/runner/record/cancel-request.ts';
import {followJournal} from '../../../engine/runner/record/follow-journal.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {RunMeta} from '../../../engine/runner/record/run-meta.ts';
import {listMetas, readMeta, runState} from '../../../engine/runner/record/run-meta.ts';
import type {Stop} from '../../state/console-deps.ts';
import type {RunSummary} from '../../state/summaries.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export type RunsOfCluster = {readonly cluster: string; readonly env: Environment};

/** Runs of that cluster, newest first. */
export async function listRuns({cluster, env}: RunsOfCluster): Promise<readonly RunSummary[]> {
  const metas = await listMetas(stateDirectory(env));
  return Promise.all(metas.filter((meta) => meta.cluster === cluster).map(summarise));
}

async function summarise(meta: RunMeta): Promise<RunSummary> {
  const alive = await runState(meta);
  return {
    runId: meta.runId,
    title: meta.title,
    actor: `${meta.user}@${meta.console}`,
    startedAt: meta.startedAt,
    reason: meta.reason ?? null,
    tookMs: meta.endedAt === undefined ? null : meta.endedAt - meta.startedAt,
    state: alive === 'running' ? 'running' : alive === 'gone' ? 'orphaned' : (meta.result ?? 'unknown'),
    counts: null,
  };
}

/**
 * Replays a run log and then follows it. Detaching does not affect the run. All clusters share the `:` history, so a
 * run ID may belong to another cluster, and such a run is rejected.
 */
export function attachRun(
  runId: string,
  {cluster, env}: RunsOfCluster,
  listener: (event: RunEvent) => void,
  failed: (error: HpchaError) => void,
): Stop {
  const abort = new AbortController();
  const follow = async (): Promise<void> => {
    for await (const followed of followJournal(stateDirectory(env), runId, systemClock, abort.signal)) {
      if (abort.signal.aborted) return;
      if (followed.kind === 'gone') return failed(runnerExitedError(runId));
      const {event} = followed;
      if (event.type === 'run-started' && event.cluster !== cluster)
        return failed(wrongClusterError(runId, event.cluster));
      listener(event);
    }
  };
  follow().catch((thrown: unknown) => {
    if (!abort.signal.aborted) failed(toHpchaError(thrown, `run ${runId}`));
  });
  return () => abort.abort();
}

function wrongClusterError(runId: string, cluster: string): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: `run ${runId}`,
    what: t('run {run} belongs to the cluster {cluster}', {run: runId, cluster}),
    hint: t('open the console with the configuration of {cluster}', {cluster}),
  });
}

function runnerExitedError(runId: string): HpchaError {
  return new HpchaError({
    code: 'missing',
    where: `run ${runId}`,
    what: t('the Runner exited without recording a result, so the outcome of the last step is unknown'),
    hint: t('release the lock with hpcha-tui runs release, then repeat the operation'),
  });
}

/** Refuses a run of another cluster, because it is not the run that the screen shows. */
export async function cancelRun(runId: string, {cluster, env}: RunsOfCluster): Promise<void> {
  const state = stateDirectory(env);
  const meta = await readMeta(state, runId);
  if (meta !== null && meta.cluster !== cluster) throw wrongClusterError(runId, meta.cluster);
  await requestCancel(state, runId, actorText(currentActor(env)));
}
