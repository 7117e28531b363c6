// Waits for the cluster to recover, and runs the one command that `status` names if it does not.

import {remedyCommand} from '../../base/core/remedy.ts';
import {allHosts, type Campaign, holdsWithin} from './campaign-context.ts';
import {USER_OPERATIONS} from './checks/verdict.ts';
import type {OperationKind, Recovery} from './history.ts';
import {loadKinds} from './load.ts';
import {operate} from './operator.ts';
import {lastProgressAt} from './progress.ts';
import {describeProblems, problemsOf, type Status, type StatusWatch} from './status-watch.ts';

/** How long an automatic recovery may go without progress. Its total time depends on the CPUs that the lab gets. */
const STALLED_MS = 240_000;
const AFTER_COMMAND_MS = 120_000;
/** Longer than the services need to notice a fault, and than Slurm needs to save its state. */
const STABLE_MS = 10_000;

/** An operation's timeout plus the pause before the next one. A loop that is silent for longer hangs. */
const LONGEST_SILENCE_MS = 20_000;

/**
 * What keeps the cluster from counting as recovered: findings, and users' operations that have not worked since
 * `since`.
 */
export function currentProblems(campaign: Campaign, watch: StatusWatch, since: number): readonly string[] {
  const {statuses, operations} = campaign.history;
  const status = watch.latest();
  const recently = Math.max(since, Date.now() - LONGEST_SILENCE_MS);
  if (status === undefined || (statuses.at(-1)?.at ?? 0) < recently) return ['status prints nothing'];
  const works = (host: string, kind: OperationKind): boolean => {
    const last = operations.findLast((operation) => operation.host === host && operation.kind === kind);
    return last?.acknowledged === true && last.start >= since && last.end >= recently;
  };
  const failing = allHosts(campaign).flatMap((host) =>
    USER_OPERATIONS.filter((kind) => loadKinds(campaign, host).includes(kind) && !works(host, kind)).map(
      (kind) => `${kind} operations fail on ${host}`,
    ),
  );
  return [...describeProblems(status), ...failing];
}

/**
 * Returns the moment since which the cluster has been without problems, or undefined if it did not stay so in time.
 * `deadline` is asked again whenever it has passed, so it can move.
 */
export async function awaitStable(
  campaign: Campaign,
  watch: StatusWatch,
  deadline: (start: number) => number,
): Promise<number | undefined> {
  const start = Date.now();
  let lastProblemAt = start;
  const isStable = (): boolean => {
    if (currentProblems(campaign, watch, start).length > 0) lastProblemAt = Date.now();
    return Date.now() - lastProblemAt >= STABLE_MS;
  };
  for (;;) {
    const remainingMs = deadline(start) + STABLE_MS - Date.now();
    if (remainingMs <= 0) return undefined;
    if (await holdsWithin(campaign, remainingMs, isStable)) return lastProblemAt;
  }
}

/** The first hpcha-tui command in the findings, which `status` lists worst first. */
export function namedCommand(status: Status): readonly string[] | undefined {
  return problemsOf(status)
    .flatMap(({remedy}) => (remedy === null ? [] : [remedyCommand(remedy).split(' ')]))
    .find(([program, command]) => program === 'hpcha-tui' && command !== 'status' && command !== 'runs')
    ?.slice(1);
}

export async function awaitRecovery(
  campaign: Campaign,
  watch: StatusWatch,
  {episode, allowsOperator}: {readonly episode: number; readonly allowsOperator: boolean},
): Promise<Recovery> {
  const start = Date.now();
  const stalledAt = (since: number): number => lastProgressAt(campaign.history.operations, since) + STALLED_MS;
  let okSince = await awaitStable(campaign, watch, stalledAt);
  const status = watch.latest();
  const words = okSince === undefined && allowsOperator && status !== undefined ? namedCommand(status) : undefined;
  if (words !== undefined) {
    await operate(campaign, words);
    okSince = await awaitStable(campaign, watch, (since) => since + AFTER_COMMAND_MS);
  }
  const command = words === undefined ? {} : {command: `hpcha-tui ${words.join(' ')}`};
  if (okSince !== undefined) return {episode, ...command, recovered: true, tookMs: okSince - start};
  const problems = currentProblems(campaign, watch, start);
  return {
    episode,
    ...command,
    recovered: false,
    tookMs: Date.now() - start,
    problems: problems.length > 0 ? problems : [`it did not stay ok for ${STABLE_MS / 1000} s`],
  };
}
