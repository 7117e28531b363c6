// The jobs service's view of the Slurm queue. One unprivileged query is shared by all callers and filtered for each.

import {userInfo} from 'node:os';
import type {Job} from '../../base/core/job.ts';
import {pickJob} from '../../base/core/slurm/pick-job.ts';
import {parseJobId} from '../../base/core/slurm-job.ts';
import type {Usage} from '../../base/core/slurm-usage.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {WebSettings} from '../settings.ts';
import {CachedEnded} from './ended-jobs-cache.ts';
import type {Schedule} from './expected-wait.ts';
import type {FreeResources} from './free-resources.ts';
import type {JobFilter} from './job.ts';
import {type JobCounts, type JobStatistics, statisticsOf} from './job-statistics.ts';
import type {NodeState} from './nodes.ts';
import type {Partition} from './partitions.ts';
import {
  type ActiveJobs,
  type JobPage,
  listJobs,
  queryActiveJobs,
  queryFreeResources,
  queryJob,
  queryNodeStates,
  queryPartitions,
  querySchedules,
  queryStatistics,
  queryUsage,
} from './query-jobs.ts';
import {runSlurm, type SlurmRun, slurmRefusal} from './run-slurm.ts';
import {SharedRead} from './shared-read.ts';

/** Above this many jobs each user is queried separately, so that slurmctld sends only that user's jobs. */
const maxSharedJobs = 5000;
/** How long to keep querying per user before checking the queue size again. */
const manyMs = 10 * 60_000;
/** The maximum number of users with a cached query. */
const maxCachedUsers = 500;
/** Limits the cache of finished jobs. A job takes about 1 KB. */
const cachedLimits = {questions: 1000, jobs: 20_000} as const;
/** `PrivateData` changes only with slurm.conf. */
const privacyMs = 5 * 60_000;

export type QueueOptions = {
  readonly settings: Pick<WebSettings, 'slurm' | 'node'>;
  /** A monotonic clock in milliseconds. */
  readonly now: () => number;
  /** Aborts when the service stops. */
  readonly signal: AbortSignal;
};

export class Queue {
  readonly #options: QueueOptions;
  readonly #endedCache: CachedEnded;
  /** Keyed by user. The empty string stands for all users. */
  readonly #reads = new Map<string, SharedRead<ActiveJobs>>();
  readonly #counts: SharedRead<JobCounts>;
  readonly #partitions: SharedRead<readonly Partition[]>;
  readonly #freeResources: SharedRead<readonly FreeResources[]>;
  readonly #schedules: SharedRead<ReadonlyMap<string, Schedule>>;
  readonly #privacy: SharedRead<boolean>;
  #manyUntil = Number.NEGATIVE_INFINITY;
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(options: QueueOptions) {
    this.#options = options;
    this.#endedCache = new CachedEnded(options.now, cachedLimits);
    const shared = <T>(freshMs: number, read: (run: SlurmRun) => Promise<T>): SharedRead<T> =>
      new SharedRead({read: async () => read(this.#run()), now: options.now, freshMs, usableMs: 2 * freshMs});
    this.#counts = shared(5000, queryStatistics);
    this.#partitions = shared(5000, queryPartitions);
    this.#freeResources = shared(10_000, queryFreeResources);
    this.#schedules = shared(10_000, querySchedules);
    this.#privacy = shared(privacyMs, queryPrivateData);
  }

  /** Invalidates cached results after a user has submitted or changed a job. */
  changed(): void {
    this.#changedAt = this.#options.now();
  }

  /**
   * Whether PrivateData in slurm.conf hides jobs from other users. Each user must then be queried through the helper.
   */
  hidesJobs(): Promise<boolean> {
    return this.#privacy.ask();
  }

  /** `fresh` bypasses the cache. Rejects with `slurm-off`, `slurm-down` or `slurm-unreadable`. */
  async list(filter: JobFilter, fresh: boolean): Promise<JobPage> {
    const {partition} = filter;
    const active = async (): Promise<ActiveJobs> => {
      const seen = await this.#activeOf(filter.user, fresh);
      if (partition === null) return seen;
      // A job submitted to several partitions lists all of them (squeue(1)).
      return {...seen, jobs: seen.jobs.filter((job) => job.partition?.split(',').includes(partition))};
    };
    return listJobs(filter, {run: this.#run(), kept: this.#endedCache, active});
  }

  /** Rejects like `list`, and with `job-unknown`. */
  async job(id: string, fresh: boolean): Promise<Job> {
    const requested = parseJobId(id);
    if (requested === null || this.#areMany()) return queryJob(this.#run(), id);
    return pickJob((await this.#activeOf(null, fresh)).jobs, requested) ?? queryJob(this.#run(), id);
  }

  /** If `user` is null, only the cluster is counted. */
  async statistics(user: string | null): Promise<JobStatistics> {
    return statisticsOf(await this.#counts.ask(this.#changedAt), user);
  }

  usage(): Promise<readonly Usage[]> {
    return queryUsage(this.#run());
  }

  nodes(): Promise<readonly NodeState[]> {
    return queryNodeStates(this.#run());
  }

  partitions(): Promise<readonly Partition[]> {
    return this.#partitions.ask();
  }

  /** Includes hidden and restricted partitions. */
  freeResources(): Promise<readonly FreeResources[]> {
    return this.#freeResources.ask();
  }

  /** This is incomplete if Slurm hides jobs. */
  schedules(): Promise<ReadonlyMap<string, Schedule>> {
    return this.#schedules.ask();
  }

  #run(): SlurmRun {
    const {settings, signal} = this.#options;
    const {enabled, bin} = settings.slurm;
    if (!enabled) throw new WebRefusal('slurm-off', {node: settings.node});
    const {username: name, homedir: home, shell} = userInfo();
    return {bin, account: {name, home, shell: shell ?? '/bin/sh'}, signal};
  }

  #areMany(): boolean {
    return this.#options.now() < this.#manyUntil;
  }

  async #activeOf(user: string | null, fresh: boolean): Promise<ActiveJobs> {
    const notBefore = fresh ? this.#options.now() : this.#changedAt;
    if (user !== null && this.#areMany()) return this.#readFor(user).ask(notBefore);
    const all = await this.#readFor('').ask(notBefore);
    if (all.jobs.length > maxSharedJobs) this.#manyUntil = this.#options.now() + manyMs;
    if (user === null) return all;
    return all.isCut ? this.#readFor(user).ask(notBefore) : {...all, jobs: all.jobs.filter((job) => job.user === user)};
  }

  #readFor(user: string): SharedRead<ActiveJobs> {
    const known = this.#reads.get(user);
    if (known !== undefined) return known;
    const {now} = this.#options;
    const read = async () => queryActiveJobs(this.#run(), user === '' ? {} : {user});
    const made = new SharedRead({read, now, freshMs: 1000, usableMs: 5000});
    this.#reads.set(user, made);
    const [oldest] = this.#reads.keys();
    if (this.#reads.size > maxCachedUsers && oldest !== undefined) this.#reads.delete(oldest);
    return made;
  }
}

/**
 * Checks whether `scontrol show config` reports any PrivateData. The exit code alone is no failure: it is that of a final
 * ping, which with the lease goes only to the first controller, even if another one is active.
 */
async function queryPrivateData(run: SlurmRun): Promise<boolean> {
  const output = await runSlurm(run, 'scontrol', ['show', 'config']);
  const printed = /^PrivateData\s*=\s*(\S+)/m.exec(output.stdout)?.[1];
  if (printed !== undefined) return printed !== 'none';
  throw output.code === 0 ? new WebRefusal('slurm-unreadable', {command: 'scontrol'}) : slurmRefusal(output);
}
