// Repeats the query of the page on top. The pause grows with the time that a query takes, so that a console never keeps
// slurmctld busy.

import type {ReadError} from '../../base/core/reading.ts';
import type {WorkloadQuery} from '../../base/core/workload.ts';
import {isTableTopic, tablePages} from '../../base/text/table-pages.ts';
import type {ConsoleDeps} from './console-deps.ts';
import type {ConsoleEvent} from './console-event.ts';
import {queryKey} from './workload.ts';

const minPauseMs = 3000;
/** The queries of one page take at most a tenth of the time. */
const pausePerQueryTime = 9;
/** A failed query often takes its whole timeout, and the operator is waiting for Slurm to return. */
const pauseAfterFailureMs = 5000;

function shortestPauseMs(query: WorkloadQuery): number {
  const page = query.kind === 'table' && isTableTopic(query.topic) ? tablePages[query.topic] : undefined;
  return page?.pauseMs ?? minPauseMs;
}

function withLiveUse(query: WorkloadQuery): WorkloadQuery {
  const isLive = query.kind === 'nodes' || (query.kind === 'jobs' && query.days === null);
  return isLive ? {...query, use: 'background'} : query;
}

type PollerDeps = {
  readonly read: NonNullable<ConsoleDeps['readWorkload']>;
  readonly now: () => number;
  readonly dispatch: (event: ConsoleEvent) => void;
  readonly toError: (thrown: unknown) => ReadError;
};

export class WorkloadPoller {
  readonly #deps: PollerDeps;
  /** When each of the last queries may be repeated. Returning from a job to a long list does not read it again early. */
  readonly #dueAt = new Map<string, number>();
  #abort = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  constructor(deps: PollerDeps) {
    this.#deps = deps;
  }

  /** Null stops the polling. With `isUrgent`, the first query does not wait for the pause to end. */
  follow(query: WorkloadQuery | null, isUrgent = false): void {
    clearTimeout(this.#timer);
    this.#abort.abort();
    this.#abort = new AbortController();
    for (const [key, dueAt] of this.#dueAt) if (dueAt < this.#deps.now()) this.#dueAt.delete(key);
    if (query === null) return;
    if (isUrgent) this.#dueAt.delete(queryKey(query));
    this.#schedule(query, this.#abort.signal);
  }

  #schedule(query: WorkloadQuery, signal: AbortSignal): void {
    const waitMs = (this.#dueAt.get(queryKey(query)) ?? 0) - this.#deps.now();
    this.#timer = setTimeout(() => void this.#poll(query, signal), Math.max(0, waitMs));
  }

  async #poll(query: WorkloadQuery, signal: AbortSignal): Promise<void> {
    const {read, now, dispatch, toError} = this.#deps;
    const startedAt = now();
    const event = await read(withLiveUse(query), signal).then(
      (data): ConsoleEvent => ({type: 'workload-read', query, data, at: now()}),
      (thrown: unknown): ConsoleEvent => ({type: 'workload-failed', query, error: toError(thrown)}),
    );
    if (signal.aborted) return;
    const pauseMs = event.type === 'workload-read' ? (now() - startedAt) * pausePerQueryTime : pauseAfterFailureMs;
    this.#dueAt.set(queryKey(query), now() + Math.max(shortestPauseMs(query), pauseMs));
    this.#schedule(query, signal);
    dispatch(event);
  }
}
