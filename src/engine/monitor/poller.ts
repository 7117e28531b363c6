// Polls each probe at its own interval until it is stopped. A probe never overlaps itself, a first failure is
// retried sooner, and a slow probe is repeated later.

import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {confirmationTasks} from '../incidents/confirmation.ts';
import {startCadence} from './cadence.ts';
import {restAfterProbeMs} from './probe-rest.ts';
import {keepHistory, priorHistory} from './snapshot-history.ts';

/** One probe on one controller, or one probe of the cluster. */
export type PollTask = {
  /** `mariadb@server1`, `slurmCluster`. */
  readonly key: string;
  readonly intervalMs: number;
  /** The longer interval that applies while an event stream reports changes (`isWatched`) and polling is a fallback. */
  readonly watchedMs?: number | undefined;
  /** A ping costs the host almost nothing and shows when it is back, so it does not rest after a slow run. */
  readonly isPing?: boolean;
  /**
   * Runs the probe once, within its timeout. `fold` puts the reading into a snapshot. A failure is a `lost` reading
   * with `answered` false, not a rejection.
   */
  read(
    snapshot: Snapshot,
    signal: AbortSignal,
  ): Promise<{
    readonly answered: boolean;
    fold(snapshot: Snapshot): Snapshot;
  }>;
};

export type PollerOptions = {
  readonly tasks: readonly PollTask[];
  readonly initial: Snapshot;
  /** For every reading, `history[0]` holds the preceding sample, never the same one. */
  judge(snapshot: Snapshot, history: readonly Snapshot[]): Judgement;
  now(): number;
  listener(judgement: Judgement, snapshot: Snapshot): void;
  /** Whether an event stream currently reports changes for this task. The default is false. */
  isWatched?(key: string): boolean;
  /**
   * Aligns the polls of watched tasks to the wall clock (`now`), with this offset. Pollers on different hosts use
   * different offsets, so that they do not all poll in the same second. By default, the process start is used.
   */
  readonly heartbeatLateMs?: number;
  /** Called for a bug in a probe or a judge. Polling continues, because the console is needed most during an outage. */
  failed(thrown: unknown): void;
};

export type Poller = {
  stop(): void;
  refresh(): void;
  /** Runs these tasks (by default all) as soon as they have rested, and again a little later when the change has settled. */
  poke(keys?: readonly string[]): void;
  snapshot(): Snapshot;
  /** Whether every task has succeeded and no repeat after a change is pending. */
  isSettled(): boolean;
};

/** A first failure is retried this soon, to confirm or discard it (docs/development/services.md#second-sample). */
const confirmMs = 400;

/** After a poke, a task is repeated after each of these delays, because peers notice a change a little later. */
const settleMs: readonly number[] = [600, 1500, 3000];
/** The minimum time between two runs of a task that pokes trigger. */
const pokeGapMs = 300;

type TaskState = {
  timer?: NodeJS.Timeout;
  busy: boolean;
  answered: boolean;
  /** What has requested another run during the current one. A poke, unlike a refresh, waits for `restsUntil`. */
  again: 'refresh' | 'poke' | null;
  /** How many of the repeats after a poke are still pending. */
  settling: number;
  askedAt: number;
  restsUntil: number;
};

/**
 * The time to the next multiple of the interval. All watched tasks then run together and are judged once, so an idle
 * console wakes up a few times a minute instead of twice a second.
 */
function toNextHeartbeat(everyMs: number, {heartbeatLateMs, now}: PollerOptions): number {
  const clock = heartbeatLateMs === undefined ? performance.now() : now() - heartbeatLateMs;
  return everyMs - (clock % everyMs);
}

/** Starts polling immediately, and continues until `stop` is called. */
export function startPoller(options: PollerOptions): Poller {
  const abort = new AbortController();
  const states = new Map<PollTask, TaskState>();
  const neverFinished = new Set(options.tasks);
  let snapshot = options.initial;
  let judged: Judgement | null = null;
  let history: readonly Snapshot[] = [];

  const cadence = startCadence(() => {
    try {
      const judgement = options.judge(snapshot, priorHistory(snapshot, history));
      const confirmingTasks = confirmationTasks(judged, judgement);
      judged = judgement;
      for (const [task, state] of states) if (confirmingTasks.includes(task.key)) void poll(task, state);
      options.listener(judgement, snapshot);
      history = keepHistory(history, snapshot);
    } catch (thrown) {
      options.failed(thrown);
    }
  });

  const poll = async (task: PollTask, state: TaskState): Promise<void> => {
    // A task that is still running is not started twice. It runs again as soon as it has finished.
    if (state.busy) {
      state.again = 'refresh';
      return;
    }
    clearTimeout(state.timer);
    state.busy = true;
    state.askedAt = performance.now();
    const before = state.answered;
    try {
      const {answered, fold} = await task.read(snapshot, abort.signal);
      state.answered = answered;
      if (!abort.signal.aborted) snapshot = {...fold(snapshot), at: options.now()};
    } catch (thrown) {
      if (!abort.signal.aborted) options.failed(thrown);
    }
    state.busy = false;
    if (abort.signal.aborted) return;
    neverFinished.delete(task);
    cadence.request(neverFinished.size === 0);
    scheduleNext(task, state, before && !state.answered);
  };

  const scheduleNext = (task: PollTask, state: TaskState, isFirstFailure: boolean): void => {
    const isUrgent = isFirstFailure || state.again === 'refresh' || task.isPing === true;
    const restMs = isUrgent ? 0 : restAfterProbeMs(performance.now() - state.askedAt);
    const delay = state.again ? 0 : isFirstFailure ? Math.min(confirmMs, task.intervalMs) : nextDelay(task, state);
    state.again = null;
    state.restsUntil = performance.now() + restMs;
    state.timer = setTimeout(() => void poll(task, state), Math.max(delay, restMs));
  };

  const nextDelay = (task: PollTask, state: TaskState): number => {
    const settle = state.settling > 0 ? settleMs[settleMs.length - state.settling] : undefined;
    if (settle !== undefined) {
      state.settling -= 1;
      return Math.min(settle, task.intervalMs);
    }
    // A task that failed does not count as watched, because its stream comes from the same host.
    const watched = state.answered && options.isWatched?.(task.key) === true;
    return watched && task.watchedMs !== undefined ? toNextHeartbeat(task.watchedMs, options) : task.intervalMs;
  };

  const poke = (task: PollTask, state: TaskState): void => {
    state.settling = settleMs.length;
    if (state.busy) {
      state.again ??= 'poke';
      return;
    }
    clearTimeout(state.timer);
    const wait = Math.max(0, Math.max(state.askedAt + pokeGapMs, state.restsUntil) - performance.now());
    state.timer = setTimeout(() => void poll(task, state), wait);
  };

  for (const task of options.tasks) {
    const state: TaskState = {busy: false, answered: true, again: null, settling: 0, askedAt: 0, restsUntil: 0};
    states.set(task, state);
    void poll(task, state);
  }
  return {
    stop() {
      abort.abort();
      cadence.stop();
      for (const state of states.values()) clearTimeout(state.timer);
    },
    refresh() {
      for (const [task, state] of states) void poll(task, state);
    },
    poke(keys) {
      if (abort.signal.aborted) return;
      for (const [task, state] of states) if (keys === undefined || keys.includes(task.key)) poke(task, state);
    },
    snapshot: () => snapshot,
    isSettled: () =>
      neverFinished.size === 0 && [...states.values()].every(({settling, answered}) => settling === 0 && answered),
  };
}
