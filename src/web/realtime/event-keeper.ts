// Writes events while it holds the lease: compares what is seen with what was told last, whoever told it.

import {type HpchaError, toHpchaError} from '../../core/error.ts';
import type {Judgement} from '../../core/verdict.ts';
import {pauseUnlessAborted} from '../../transport/errors.ts';
import {
  alarmingFindings,
  alertEvents,
  jobEvents,
  type Known,
  type Reported,
  runEvents,
  type SeenQueue,
  type SeenRun,
} from './derive-events.ts';
import type {EventStore} from './event-store.ts';

export type EventKeeperDeps = {
  readonly holder: string;
  readonly store: EventStore;
  /** null: Slurm is not enabled here. Rejects where squeue did not answer: then nothing is told of jobs. */
  jobs(signal: AbortSignal): Promise<SeenQueue> | null;
  /** Another controller that tells events has Slurm as well. */
  readonly othersHaveJobs: boolean;
  runs(signal: AbortSignal): Promise<readonly SeenRun[]>;
  /** The newest judgement; undefined before the first. */
  judgement(): Judgement | undefined;
  now(): number;
  /** What could not be watched, by what; null: it can again. Told once for each change. */
  onTrouble(what: 'store' | 'jobs' | 'runs', error: HpchaError | null): void;
};

const roundMs = 1_500;
/** A finding that flickers while a controller dies is not news twice: it has to hold for two rounds. */
const alertRounds = 2;

/** After so many looks in a row that brought no jobs (munge has stopped here, Slurm is not enabled here) another may tell. */
const blindReads = 3;
/** So many rounds without us: the lease runs out after five seconds, and the others ask for it in each of theirs. */
const restRounds = 6;
/** Before we make way again (five minutes): nobody else may see jobs either, and alerts and runs are late while the lease is free. */
const againRounds = 200;

export type EventKeeper = {stop(): Promise<void>; isHolder(): boolean};

/** Tries for the lease each round; whoever loses it stops telling at once, because the script looks at it. */
export function startEventKeeper(deps: EventKeeperDeps): EventKeeper {
  const abort = new AbortController();
  const keeper = new Keeper(deps);
  const loop = async (): Promise<void> => {
    while (!abort.signal.aborted) {
      await keeper.round(abort.signal);
      await pauseUnlessAborted(roundMs, abort.signal);
    }
  };
  const ended = loop();
  return {
    isHolder: () => keeper.isHolder,
    stop: async () => {
      abort.abort();
      await ended;
    },
  };
}

class Keeper {
  readonly #deps: EventKeeperDeps;
  readonly #troubled = new Set<string>();
  readonly #pendingAlerts = new Map<string, number>();
  #squeue: Promise<SeenQueue | undefined> | null = null;
  #blind = 0;
  #sinceRest = againRounds;
  isHolder = false;

  constructor(deps: EventKeeperDeps) {
    this.#deps = deps;
  }

  async round(signal: AbortSignal): Promise<void> {
    const {store, holder, now} = this.#deps;
    this.#sinceRest += 1;
    if (this.#sinceRest <= restRounds) return;
    try {
      this.isHolder = await store.hold(holder);
      if (!this.isHolder) {
        // Whoever holds the lease may have told newer things of the same jobs by the time this one answers.
        this.#squeue = null;
        this.#blind = 0;
        return;
      }
      const seen = await this.#look(signal);
      // Read after the looks: what somebody told meanwhile must not be told again.
      const {known, isFirst} = await store.known();
      const events = [
        ...(seen.jobs === undefined ? [] : jobEvents(seen.jobs, known, now())),
        ...this.#settledAlerts(known),
        ...(seen.runs === undefined ? [] : runEvents(seen.runs, known, now(), isFirst)),
      ];
      if (events.length > 0 || isFirst) this.isHolder = await store.tell(holder, events);
      this.#trouble('store', null);
      this.#makeWay();
    } catch (thrown) {
      this.isHolder = false;
      this.#trouble('store', toHpchaError(thrown, 'events'));
    }
  }

  /** Whoever goes on renewing the lease without seeing jobs keeps those who see them from telling. */
  #makeWay(): void {
    if (!this.#deps.othersHaveJobs || this.#blind < blindReads || this.#sinceRest < againRounds) return;
    this.isHolder = false;
    this.#squeue = null;
    this.#blind = 0;
    this.#sinceRest = 0;
  }

  async #look(signal: AbortSignal): Promise<{jobs?: SeenQueue; runs?: readonly SeenRun[]}> {
    const [jobs, runs] = await Promise.all([this.#jobsByNow(signal), this.#guarded('runs', this.#deps.runs(signal))]);
    return {...(jobs === undefined ? {} : {jobs}), ...(runs === undefined ? {} : {runs})};
  }

  /**
   * squeue asks a controller that is gone before the one in control, which takes longer than a round and than the lease: its answer
   * is told in the round in which it comes, and nothing else waits for it.
   */
  async #jobsByNow(signal: AbortSignal): Promise<SeenQueue | undefined> {
    if (this.#squeue === null) {
      const asked = this.#deps.jobs(signal);
      if (asked === null) {
        this.#blind += 1;
        return undefined;
      }
      this.#squeue = this.#guarded('jobs', asked);
    }
    const enough = new AbortController();
    const late = pauseUnlessAborted(roundMs, AbortSignal.any([signal, enough.signal])).then(() => 'late' as const);
    const answer = await Promise.race([this.#squeue, late]);
    enough.abort();
    if (answer === 'late') return undefined;
    this.#squeue = null;
    this.#blind = answer === undefined ? this.#blind + 1 : 0;
    return answer;
  }

  async #guarded<T>(what: 'jobs' | 'runs', asked: Promise<T>): Promise<T | undefined> {
    try {
      const answer = await asked;
      this.#trouble(what, null);
      return answer;
    } catch (thrown) {
      this.#trouble(what, toHpchaError(thrown, what));
      return undefined;
    }
  }

  #settledAlerts(known: Known): readonly Reported[] {
    const judgement = this.#deps.judgement();
    if (judgement === undefined) return [];
    const events = alertEvents(alarmingFindings(judgement), known, this.#deps.now());
    const keys = new Set(events.map(keyOf));
    for (const key of [...this.#pendingAlerts.keys()]) if (!keys.has(key)) this.#pendingAlerts.delete(key);
    return events.filter((one) => {
      const rounds = (this.#pendingAlerts.get(keyOf(one)) ?? 0) + 1;
      this.#pendingAlerts.set(keyOf(one), rounds);
      return rounds >= alertRounds;
    });
  }

  #trouble(what: 'store' | 'jobs' | 'runs', error: HpchaError | null): void {
    if (this.#troubled.has(what) === (error !== null)) return;
    if (error === null) this.#troubled.delete(what);
    else this.#troubled.add(what);
    this.#deps.onTrouble(what, error);
  }
}

function keyOf({subject, known}: Reported): string {
  return `${subject} ${known ?? ''}`;
}
