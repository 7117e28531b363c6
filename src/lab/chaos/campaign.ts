// One campaign from start to end: load, episodes, recoveries, and the final reading.

import {HpchaError} from '../../base/core/error.ts';
import {powerOn} from '../boot.ts';
import {allHosts, type Campaign, holdsWithin, uninterruptible} from './campaign-context.ts';
import {readFinalState} from './final-state.ts';
import type {FinalState} from './history.ts';
import {startLoad, stopLoad} from './load.ts';
import {inspectLongJob, startLongJob} from './long-job.ts';
import {awaitRecovery, awaitStable, currentProblems} from './recovery.ts';
import {describeRecovery} from './report.ts';
import {runEpisode} from './run-episode.ts';
import type {Schedule} from './schedule.ts';
import {describeProblems, isOk, type StatusWatch, watchStatus} from './status-watch.ts';
import {createWorkspace, removeLeftoverFaults} from './workspace.ts';

const READY_MS = 120_000;

export async function runCampaign(campaign: Campaign, schedule: Schedule): Promise<FinalState> {
  await removeLeftoverFaults(campaign);
  const watch = watchStatus(campaign);
  let loadStoppedAt: number;
  try {
    await startOnHealthyCluster(campaign, watch);
    await runEpisodes(campaign, watch, schedule);
  } finally {
    loadStoppedAt = Date.now();
    await watch.stop();
    await Promise.all(allHosts(campaign).map((host) => leaveIdle(uninterruptible(campaign), host)));
  }
  campaign.log('load stopped; reading back');
  return readFinalState(campaign, loadStoppedAt);
}

/** An interrupted episode may have left the host powered off. */
async function leaveIdle(campaign: Campaign, host: string): Promise<void> {
  await powerOn(campaign.lab, host, {awaitsUnits: false});
  await stopLoad(campaign, host);
}

async function startOnHealthyCluster(campaign: Campaign, watch: StatusWatch): Promise<void> {
  const statusIsOk = (): boolean => {
    const status = watch.latest();
    return status !== undefined && isOk(status);
  };
  if (!(await holdsWithin(campaign, READY_MS, statusIsOk))) {
    const status = watch.latest();
    throw notHealthy(campaign, status === undefined ? ['status prints nothing'] : describeProblems(status));
  }
  await createWorkspace(campaign);
  await Promise.all(allHosts(campaign).map((host) => startLoad(campaign, host)));
}

async function runEpisodes(
  campaign: Campaign,
  watch: StatusWatch,
  {episodes, allowsOperator}: Schedule,
): Promise<void> {
  // The stable period after the job's start also lets Slurm save that start before the next fault.
  const startJob = async () => {
    const job = await startLongJob(campaign);
    if ((await awaitStable(campaign, watch, (since) => since + READY_MS)) === undefined)
      throw notHealthy(campaign, currentProblems(campaign, watch, job.startedAt));
    return job;
  };
  let job = await startJob();
  for (const episode of episodes) {
    await runEpisode(campaign, watch, episode);
    const isLast = episode === episodes.at(-1);
    if (!episode.awaitsRecovery && !isLast) continue;
    const recovery = await awaitRecovery(campaign, watch, {episode: episode.number, allowsOperator});
    campaign.history.recoveries.push(recovery);
    campaign.log(describeRecovery(recovery));
    const jobRuns = await inspectLongJob(campaign, job);
    if (!recovery.recovered) return;
    if (!jobRuns && !isLast) job = await startJob();
  }
}

function notHealthy({lab}: Campaign, problems: readonly string[]): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: `lab ${lab.store.get().name}`,
    what: `the cluster is not healthy before a fault: ${problems.join('; ')}`,
    hint: `hpcha-tui status --config ${lab.paths.config}`,
  });
}
