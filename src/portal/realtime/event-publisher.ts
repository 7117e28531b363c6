// Publishes events while this controller holds the lease, by comparing the current state with the last published one.

import {type HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {sleep} from '../../base/system/sleep.ts';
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

export type EventPublisherDeps = {
  readonly holder: string;
  readonly store: EventStore;
  /** Returns null if Slurm is not enabled here. Rejects if squeue fails, and no job events are then published. */
  jobs(signal: AbortSignal): Promise<SeenQueue> | null;
  /** Whether another controller that can publish events has Slurm. */
  readonly othersHaveJobs: boolean;
  runs(signal: AbortSignal): Promise<readonly SeenRun[]>;
  /** The latest assessment, or undefined before the first. */
  judgement(): Judgement | undefined;
  now(): number;
  /** Called once when a source starts failing, and with null when it recovers. */
  onTrouble(what: 'store' | 'jobs' | 'runs', error: HpchaError | null): void;
};

const roundMs = 1_500;
/** A finding must persist for two rounds, so that flapping during a controller failure raises only one alert. */
const alertRounds = 2;

/**
 * After this many polls without job data, for example because munge is down, the lease is offered to another
 * controller.
 */
const maxFailedReads = 3;
/** The number of rounds to skip. The lease expires after five seconds, and the others try for it every round. */
const pauseRounds = 6;
/**
 * The minimum time between handovers (five minutes). The others may not see jobs either, and alerts are delayed while
 * the lease is free.
 */
const handoverRounds = 200;

export type EventPublisher = {stop(): Promise<void>; isHolder(): boolean};

/** Tries to acquire the lease every round. The Redis script checks the lease, so a former holder cannot publish. */
export function startEventPublisher(deps: EventPublisherDeps): EventPublisher {
  const abort = new AbortController();
  const keeper = new Publisher(deps);
  const loop = async (): Promise<void> => {
    while (!abort.signal.aborted) {
      await keeper.round(abort.signal);
      await sleep(roundMs, abort.signal);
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

class Publisher {
  readonly #deps: EventPublisherDeps;
  readonly #troubled = new Set<string>();
  readonly #pendingAlerts = new Map<string, number>();
  #squeue: Promise<SeenQueue | undefined> | null = null;
  #failedReads = 0;
  #roundsSinceYield = handoverRounds;
  isHolder = false;

  constructor(deps: EventPublisherDeps) {
    this.#deps = deps;
  }

  async round(signal: AbortSignal): Promise<void> {
    const {store, holder, now} = this.#deps;
    this.#roundsSinceYield += 1;
    if (this.#roundsSinceYield <= pauseRounds) return;
    try {
      this.isHolder = await store.hold(holder);
      if (!this.isHolder) {
        // By the time a pending squeue returns, the lease holder may have published newer states.
        this.#squeue = null;
        this.#failedReads = 0;
        return;
      }
      const seen = await this.#poll(signal);
      // This is read after polling, so that events published in the meantime are not repeated.
      const {known, isFirst} = await store.known();
      const events = [
        ...(seen.jobs === undefined ? [] : jobEvents(seen.jobs, known, now())),
        ...this.#settledAlerts(known),
        ...(seen.runs === undefined ? [] : runEvents(seen.runs, known, now(), isFirst)),
      ];
      if (events.length > 0 || isFirst) this.isHolder = await store.tell(holder, events);
      this.#trouble('store', null);
      this.#yieldLease();
    } catch (thrown) {
      this.isHolder = false;
      this.#trouble('store', toHpchaError(thrown, 'events'));
    }
  }

  /** Gives up the lease if this controller cannot see jobs, so that one that can is able to publish them. */
  #yieldLease(): void {
    if (!this.#deps.othersHaveJobs || this.#failedReads < maxFailedReads || this.#roundsSinceYield < handoverRounds)
      return;
    this.isHolder = false;
    this.#squeue = null;
    this.#failedReads = 0;
    this.#roundsSinceYield = 0;
  }

  async #poll(signal: AbortSignal): Promise<{jobs?: SeenQueue; runs?: readonly SeenRun[]}> {
    const [jobs, runs] = await Promise.all([this.#jobsIfReady(signal), this.#guarded('runs', this.#deps.runs(signal))]);
    return {...(jobs === undefined ? {} : {jobs}), ...(runs === undefined ? {} : {runs})};
  }

  /**
   * squeue may try a dead controller before the active one, which takes longer than the lease lasts. Its result is
   * therefore published in whichever round it arrives, and nothing else waits for it.
   */
  async #jobsIfReady(signal: AbortSignal): Promise<SeenQueue | undefined> {
    if (this.#squeue === null) {
      const requested = this.#deps.jobs(signal);
      if (requested === null) {
        this.#failedReads += 1;
        return undefined;
      }
      this.#squeue = this.#guarded('jobs', requested);
    }
    const enough = new AbortController();
    const late = sleep(roundMs, AbortSignal.any([signal, enough.signal])).then(() => 'late' as const);
    const response = await Promise.race([this.#squeue, late]);
    enough.abort();
    if (response === 'late') return undefined;
    this.#squeue = null;
    this.#failedReads = response === undefined ? this.#failedReads + 1 : 0;
    return response;
  }

  async #guarded<T>(what: 'jobs' | 'runs', requested: Promise<T>): Promise<T | undefined> {
    try {
      const response = await requested;
      this.#trouble(what, null);
      return response;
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
