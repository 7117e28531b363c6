// Slurm's queue as the service Jobs shows it: looked at once for all who ask, with nobody's rights, and given to each as far as it is theirs.

import {userInfo} from 'node:os';
import {parseJobId, type Usage} from '../../core/slurm-job.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {WebSettings} from '../settings.ts';
import {type JobCounts, type JobStatistics, statisticsOf} from './active-jobs.ts';
import {
  type ActiveJobs,
  askActive,
  askJob,
  askPartitions,
  askStatistics,
  askUsage,
  type JobPage,
  listJobs,
  type Partition,
  pickJob,
} from './ask-jobs.ts';
import {CachedEnded} from './ended-jobs.ts';
import type {Job, JobFilter} from './job.ts';
import {runSlurm, type SlurmRun, slurmRefusal} from './run-slurm.ts';

// One look for everybody who asks: its answer is used again for a moment, renewed beside it, and never older than who asks can bear.

export type SharedReadOptions<T> = {
  readonly read: () => Promise<T>;
  /** Milliseconds, never going back. */
  readonly now: () => number;
  /** After this an answer is renewed while it is still given. */
  readonly freshMs: number;
  /** After this nobody is given it. */
  readonly usableMs: number;
};

/** A look that takes long rests for so many times as long: Slurm has other things to do. */
const restsFor = 4;
/** One that waited for a takeover of slurmctld says nothing about the next. */
const longestRestMs = 10_000;

type Running<T> = {readonly begunAt: number; readonly answer: Promise<T>};

export class SharedRead<T> {
  readonly #options: SharedReadOptions<T>;
  #last: {readonly begunAt: number; readonly tookMs: number; readonly value: T} | undefined;
  #running: Running<T> | undefined;
  #next: Promise<T> | undefined;

  constructor(options: SharedReadOptions<T>) {
    this.#options = options;
  }

  /**
   * An answer to a look that began at `notBefore` or later, where that is given: what was changed by then is in it. Rejects as the look
   * does; a failure is not kept.
   */
  ask(notBefore = Number.NEGATIVE_INFINITY): Promise<T> {
    const last = this.#last;
    if (last !== undefined && last.begunAt >= notBefore) {
      const {freshMs, usableMs, now} = this.#options;
      const age = now() - last.begunAt;
      const rest = Math.min(last.tookMs * restsFor, longestRestMs);
      if (age < Math.max(freshMs, rest)) return Promise.resolve(last.value);
      if (age < usableMs + rest) {
        // Should it fail, whoever asks once this answer is too old hears why.
        this.#begin().catch(() => undefined);
        return Promise.resolve(last.value);
      }
    }
    if (this.#running === undefined || this.#running.begunAt >= notBefore) return this.#begin();
    // The one under way may have looked before the change: the next is for all who wait for it.
    const {answer} = this.#running;
    this.#next ??= answer
      .catch(() => undefined)
      .then(() => {
        this.#next = undefined;
        return this.#begin();
      });
    return this.#next;
  }

  /** Joins the look that is under way. */
  #begin(): Promise<T> {
    if (this.#running !== undefined) return this.#running.answer;
    const {read, now} = this.#options;
    const begunAt = now();
    const answer = read()
      .then((value) => {
        this.#last = {begunAt, tookMs: now() - begunAt, value};
        return value;
      })
      .finally(() => {
        this.#running = undefined;
      });
    this.#running = {begunAt, answer};
    return answer;
  }
}

/** With more jobs each user is looked at alone: squeue has slurmctld search for one user, and sends that one's jobs only. */
const mostShared = 5000;
/** Until it is seen whether there are fewer again. */
const manyMs = 10 * 60_000;
/** People whose own looks are remembered. */
const mostReads = 500;
/** Ended jobs of so many questions, and so many jobs of all of them (1 KB each). */
const cachedLimits = {questions: 1000, jobs: 20_000} as const;
/** `PrivateData` only changes with slurm.conf. */
const privacyMs = 5 * 60_000;

export type QueueOptions = {
  readonly settings: Pick<WebSettings, 'slurm' | 'node'>;
  /** Milliseconds, never going back. */
  readonly now: () => number;
  /** Aborts when the service has to stop. */
  readonly signal: AbortSignal;
};

export class Queue {
  readonly #options: QueueOptions;
  readonly #kept: CachedEnded;
  /** By user; '' is everybody. */
  readonly #looks = new Map<string, SharedRead<ActiveJobs>>();
  readonly #counts: SharedRead<JobCounts>;
  readonly #partitions: SharedRead<readonly Partition[]>;
  readonly #privacy: SharedRead<boolean>;
  #manyUntil = Number.NEGATIVE_INFINITY;
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(options: QueueOptions) {
    this.#options = options;
    this.#kept = new CachedEnded(options.now, cachedLimits);
    const shared = <T>(freshMs: number, read: (run: SlurmRun) => Promise<T>): SharedRead<T> =>
      new SharedRead({read: async () => read(this.#run()), now: options.now, freshMs, usableMs: 2 * freshMs});
    this.#counts = shared(5000, askStatistics);
    this.#partitions = shared(5000, askPartitions);
    this.#privacy = shared(privacyMs, askPrivacy);
  }

  /** Somebody has ordered something: what was seen before is of no use any more. */
  changed(): void {
    this.#changedAt = this.#options.now();
  }

  /** Slurm shows jobs to their owners alone (slurm.conf, PrivateData): then they have to ask themselves. */
  hidesJobs(): Promise<boolean> {
    return this.#privacy.ask();
  }

  /** `fresh`: nothing from before this question. Rejects with `slurm-off`, `slurm-down`, `slurm-unreadable`. */
  async list(filter: JobFilter, fresh: boolean): Promise<JobPage> {
    const {partition} = filter;
    const active = async (): Promise<ActiveJobs> => {
      const seen = await this.#activeOf(filter.user, fresh);
      if (partition === null) return seen;
      // A job that waits for any of several partitions has all their names (squeue(1)).
      return {...seen, jobs: seen.jobs.filter((job) => job.partition?.split(',').includes(partition))};
    };
    return listJobs(filter, {run: this.#run(), kept: this.#kept, active});
  }

  /** Rejects with `job-unknown` too. */
  async job(id: string, fresh: boolean): Promise<Job> {
    const asked = parseJobId(id);
    if (asked === null || this.#areMany()) return askJob(this.#run(), id);
    return pickJob((await this.#activeOf(null, fresh)).jobs, asked) ?? askJob(this.#run(), id);
  }

  /** `user` null: of nobody but the cluster. */
  async statistics(user: string | null): Promise<JobStatistics> {
    return statisticsOf(await this.#counts.ask(this.#changedAt), user);
  }

  usage(): Promise<readonly Usage[]> {
    return askUsage(this.#run());
  }

  partitions(): Promise<readonly Partition[]> {
    return this.#partitions.ask();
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
    if (user !== null && this.#areMany()) return this.#look(user).ask(notBefore);
    const all = await this.#look('').ask(notBefore);
    if (all.jobs.length > mostShared) this.#manyUntil = this.#options.now() + manyMs;
    if (user === null) return all;
    return all.isCut ? this.#look(user).ask(notBefore) : {...all, jobs: all.jobs.filter((job) => job.user === user)};
  }

  #look(user: string): SharedRead<ActiveJobs> {
    const known = this.#looks.get(user);
    if (known !== undefined) return known;
    const {now} = this.#options;
    const read = async () => askActive(this.#run(), user === '' ? {} : {user});
    const made = new SharedRead({read, now, freshMs: 1000, usableMs: 5000});
    this.#looks.set(user, made);
    const [oldest] = this.#looks.keys();
    if (this.#looks.size > mostReads && oldest !== undefined) this.#looks.delete(oldest);
    return made;
  }
}

/** Whether `scontrol show config` names anything that is private. */
async function askPrivacy(run: SlurmRun): Promise<boolean> {
  const output = await runSlurm(run, 'scontrol', ['show', 'config']);
  if (output.code !== 0) throw slurmRefusal(output);
  const printed = /^PrivateData\s*=\s*(\S+)/m.exec(output.stdout)?.[1];
  if (printed === undefined) throw new WebRefusal('slurm-unreadable', {command: 'scontrol'});
  return printed !== 'none';
}
