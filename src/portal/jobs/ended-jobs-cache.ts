// Caches the finished jobs from the accounting for as long as squeue shows that no other job can have finished.

import type {Job} from '../../base/core/job.ts';

/** The jobs from the accounting, and how many days they cover. */
export type EndedJobs = {readonly jobs: readonly Job[]; readonly days: number};

/** The jobs from slurmctld, and those from the accounting (null if it was unreachable). */
export type ActiveAndEnded = readonly [readonly Job[], EndedJobs | null];

export type JobQueries = {
  readonly active: () => Promise<readonly Job[]>;
  readonly ended: () => Promise<EndedJobs | null>;
  /** Like `ended`, for a background refresh. */
  readonly renewed: () => Promise<EndedJobs | null>;
};

type Cached = {
  /** When the accounting was queried. */
  readonly at: number;
  /** When squeue last confirmed this entry. */
  readonly receivedAt: number;
  readonly ended: EndedJobs;
  readonly active: ReadonlySet<string>;
  readonly isBeingRenewed: boolean;
};

export type CachedLimits = {readonly questions: number; readonly jobs: number};

/**
 * After a longer gap between squeue calls, a job may have started, finished and been purged unnoticed. slurmctld purges
 * a job MinJobAge after it ends, 300 s by default (slurm.conf).
 */
export const maxPollGapMs = 60_000;
/**
 * After this time the entry is refreshed in the background. Finished jobs do not change, so this is only a safeguard.
 * sacct costs ten times as much as squeue, and 500 open pages poll every 30 seconds.
 */
export const freshMs = 10 * 60_000;

export class CachedEnded {
  readonly #entries = new Map<string, Cached>();
  readonly #now: () => number;
  readonly #limits: CachedLimits;

  /** `now` is a monotonic clock in milliseconds. The oldest entries are evicted when a limit is exceeded. */
  constructor(now: () => number, limits: CachedLimits) {
    this.#now = now;
    this.#limits = limits;
  }

  /**
   * `key` identifies the query without its paging. The accounting is queried immediately if squeue has not run for too
   * long, or if a job has disappeared from squeue, since slurmctld can be configured to purge jobs immediately.
   */
  async ask(key: string, askers: JobQueries): Promise<ActiveAndEnded> {
    const cached = this.#entries.get(key);
    if (cached !== undefined && this.#now() - cached.receivedAt < maxPollGapMs) {
      const receivedAt = this.#now();
      const active = await askers.active();
      const ids = idsOf(active);
      if ([...cached.active].every((id) => ids.has(id))) {
        this.#replace(key, cached.at, (latest) => ({...latest, active: ids, receivedAt}));
        if (this.#now() - cached.at >= freshMs) this.#renew(key, cached.at, askers);
        return [active, cached.ended];
      }
    }
    return this.#queryBoth(key, askers);
  }

  async #queryBoth(key: string, askers: JobQueries): Promise<ActiveAndEnded> {
    this.#entries.delete(key);
    const at = this.#now();
    const [active, ended] = await Promise.all([askers.active(), askers.ended()]);
    if (ended !== null) {
      this.#entries.set(key, {at, receivedAt: at, ended, active: idsOf(active), isBeingRenewed: false});
      this.#evictOldest();
    }
    return [active, ended];
  }

  #evictOldest(): void {
    let jobs = 0;
    for (const cached of this.#entries.values()) jobs += cached.ended.jobs.length;
    for (const [key, cached] of this.#entries) {
      if (this.#entries.size <= this.#limits.questions && jobs <= this.#limits.jobs) return;
      jobs -= cached.ended.jobs.length;
      this.#entries.delete(key);
    }
  }

  #renew(key: string, before: number, askers: JobQueries): void {
    if (this.#entries.get(key)?.isBeingRenewed !== false) return;
    this.#replace(key, before, (latest) => ({...latest, isBeingRenewed: true}));
    const at = this.#now();
    // A failed refresh drops the entry, so the next caller queries the accounting and sees the error.
    const forget = (): void => this.#replace(key, before, () => null);
    askers.renewed().then((ended) => {
      if (ended === null) forget();
      else this.#replace(key, before, (latest) => ({...latest, at, ended, isBeingRenewed: false}));
    }, forget);
  }

  /** Changes the entry only if it is still the one cached at `at`. */
  #replace(key: string, at: number, change: (latest: Cached) => Cached | null): void {
    const latest = this.#entries.get(key);
    if (latest?.at !== at) return;
    const changed = change(latest);
    if (changed === null) this.#entries.delete(key);
    else this.#entries.set(key, changed);
  }
}

function idsOf(jobs: readonly Job[]): ReadonlySet<string> {
  return new Set(jobs.map(({id}) => id));
}
