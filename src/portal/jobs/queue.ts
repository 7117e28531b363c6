// The jobs service's view of the Slurm queue. One unprivileged query is shared by all callers and filtered for each.

import {userInfo} from 'node:os';
import type {Job} from '../../base/core/job.ts';
import {readNodes} from '../../base/core/slurm/nodes.ts';
import {readPartitions} from '../../base/core/slurm/partitions.ts';
import type {QueuedJobs} from '../../base/core/slurm/queue.ts';
import type {SlurmRunner} from '../../base/core/slurm/runner.ts';
import {readSetting} from '../../base/core/slurm/settings.ts';
import type {Usage} from '../../base/core/slurm-usage.ts';
import type {SlurmNode} from '../../base/core/workload.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {WebSettings} from '../settings.ts';
import {CachedEnded} from './ended-jobs-cache.ts';
import {readSchedules, type Schedule} from './expected-wait.ts';
import type {JobFilter} from './job.ts';
import {countJobs, type JobCounts, type JobStatistics, statisticsOf} from './job-statistics.ts';
import type {Partition} from './partitions.ts';
import {type JobPage, listJobs, queryActiveJobs, queryJob, queryUsage} from './query-jobs.ts';
import {runnerOf, type SlurmRun} from './run-slurm.ts';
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
  readonly #reads = new Map<string, SharedRead<QueuedJobs>>();
  readonly #counts: SharedRead<JobCounts>;
  readonly #partitions: SharedRead<readonly Partition[]>;
  readonly #nodes: SharedRead<readonly SlurmNode[]>;
  readonly #schedules: SharedRead<ReadonlyMap<string, Schedule>>;
  readonly #privacy: SharedRead<boolean>;
  #manyUntil = Number.NEGATIVE_INFINITY;
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(options: QueueOptions) {
    this.#options = options;
    this.#endedCache = new CachedEnded(options.now, cachedLimits);
    const shared = <T>(freshMs: number, read: (slurm: SlurmRunner) => Promise<T>): SharedRead<T> =>
      new SharedRead({read: async () => read(runnerOf(this.#run())), now: options.now, freshMs, usableMs: 2 * freshMs});
    this.#counts = shared(5000, countJobs);
    this.#partitions = shared(5000, readPartitions);
    this.#nodes = shared(5000, readNodes);
    this.#schedules = shared(10_000, (slurm) => readSchedules(slurm, Date.now() / 1000));
    this.#privacy = shared(privacyMs, async (slurm) => (await readSetting(slurm, 'PrivateData')) !== 'none');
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
    const active = async (): Promise<QueuedJobs> => {
      const seen = await this.#activeOf(filter.user, fresh);
      if (partition === null) return seen;
      // A job submitted to several partitions lists all of them (squeue(1)).
      return {...seen, jobs: seen.jobs.filter((job) => job.partition?.split(',').includes(partition))};
    };
    return listJobs(filter, {run: this.#run(), kept: this.#endedCache, active});
  }

  /** Rejects like `list`, and with `job-unknown`. */
  async job(id: string, fresh: boolean): Promise<Job> {
    return queryJob(this.#run(), id, this.#areMany() ? {} : {queue: (await this.#activeOf(null, fresh)).jobs});
  }

  /** If `user` is null, only the cluster is counted. */
  async statistics(user: string | null): Promise<JobStatistics> {
    return statisticsOf(await this.#counts.ask(this.#changedAt), user);
  }

  usage(): Promise<readonly Usage[]> {
    return queryUsage(this.#run());
  }

  /** Includes the nodes of hidden and restricted partitions. `fresh` bypasses the cache. */
  nodes(fresh = false): Promise<readonly SlurmNode[]> {
    return this.#nodes.ask(fresh ? this.#options.now() : this.#changedAt);
  }

  partitions(): Promise<readonly Partition[]> {
    return this.#partitions.ask();
  }

  /** This is incomplete if Slurm hides jobs. */
  schedules(fresh: boolean): Promise<ReadonlyMap<string, Schedule>> {
    return this.#schedules.ask(fresh ? this.#options.now() : this.#changedAt);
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

  async #activeOf(user: string | null, fresh: boolean): Promise<QueuedJobs> {
    const notBefore = fresh ? this.#options.now() : this.#changedAt;
    if (user !== null && this.#areMany()) return this.#readFor(user).ask(notBefore);
    const all = await this.#readFor('').ask(notBefore);
    if (all.jobs.length > maxSharedJobs) this.#manyUntil = this.#options.now() + manyMs;
    if (user === null) return all;
    return all.isCut ? this.#readFor(user).ask(notBefore) : {...all, jobs: all.jobs.filter((job) => job.user === user)};
  }

  #readFor(user: string): SharedRead<QueuedJobs> {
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
