// The probe that runs real jobs. It runs one at a time, and only where no user's job would have to make room.

import {isRecent} from '../../base/core/user-checks.ts';
import {asUser, command, lastKnown} from './command.ts';
import {NodeRotation, type NodeStates, nodeStatesFormat, parseNodeStates, type Turn} from './node-rotation.ts';
import type {Attempt, Probe, Settings, Standing} from './probe.ts';
import {hasRoom, type JobContext, runJob} from './run-job.ts';
import type {LastSession} from './sessions.ts';
import {isOperationRunning, runsSlurmctld} from './this-host.ts';

const maxRetriesInOneRun = 4;

export function nodeJobProbe(settings: Settings, session: LastSession): Probe {
  const kinds = (['run', 'srun'] as const).filter((kind) => settings.checks.includes(kind));
  const rotation = new NodeRotation(kinds);
  const chosenPartition = settings.jobOptions.find((each) => each.startsWith('--partition='))?.split('=')[1];
  let states: NodeStates | undefined;
  let hasJustRetried = false;

  /** A first failure is repeated immediately. Confirmed ones and slow nodes get every second turn. */
  const retryFailures = async (context: JobContext, failed: readonly (Turn & Standing)[]) => {
    const attempts: Attempt[] = [];
    const due = failed.filter(({failures}) => failures === 1 || !hasJustRetried);
    for (const turn of due.slice(0, maxRetriesInOneRun)) {
      if (attempts.some(({error}) => error !== undefined)) break;
      if (await hasRoom(context, turn)) attempts.push(await runJob(context, turn));
    }
    hasJustRetried = attempts.length > 0;
    return attempts;
  };

  const run = async (earlier: readonly Standing[]): Promise<readonly Attempt[]> => {
    states = undefined;
    // Operations look for running jobs, and restart what a job needs.
    if (!session.hasRun || !runsSlurmctld() || isOperationRunning()) return [];
    // The checks of the session report it if the user is unknown or sinfo fails.
    const account = await lastKnown(settings.user);
    if (typeof account === 'string') return [];
    const sinfo = [`${settings.slurm.bin}sinfo`, '--noheader', `--format=${nodeStatesFormat}`];
    const {stdout, error} = await command(asUser(account, sinfo));
    if (error !== undefined) return [];
    states = parseNodeStates(stdout, chosenPartition);
    rotation.observe(states);
    const candidates = states.candidates.filter(({isIdle}) => !isIdle || !settings.slurm.savesPower);
    const context = {settings, account, session, isAnyNodeBusy: states.isAnyBusy};
    const failed = earlier
      .filter(({lastedSeconds}) => lastedSeconds !== undefined)
      .toSorted((a, b) => Number(b.failures === 1) - Number(a.failures === 1) || b.ageSeconds - a.ageSeconds)
      .flatMap((each) => {
        const candidate = candidates.find(({node}) => node === each.place);
        return candidate === undefined
          ? []
          : ({...each, ...candidate, kind: each.check === 'srun' ? 'srun' : 'run'} as const);
      });
    const retried = await retryFailures(context, failed);
    if (retried.length > 0) return retried;
    for (const turn of rotation.next(candidates)) {
      rotation.take(turn);
      if (await hasRoom(context, turn)) return [await runJob(context, turn)];
    }
    return [{check: 'run', ms: 0, untried: states.isAnyBusy ? 'full' : 'closed'}];
  };

  /** Slurm's own findings report a node that is down or drained. */
  const keeps = (earlier: Standing): boolean => {
    if (earlier.failures > 0) return states?.inService.has(earlier.place ?? '') === true;
    return earlier.untried === undefined && isRecent(earlier);
  };
  return {checks: kinds, intervalMs: 30_000, run, keeps};
}
