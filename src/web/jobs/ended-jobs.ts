// Jobs that have ended: asked of sacct, and kept for as long as none can have been added.

import {cleanText} from '../../transport/output.ts';
import type {Job} from './job.ts';
import {outputsNamed, outputsOfLine} from './output-path.ts';
import {exitOf, instantOf, phaseOf, readMarkedRows, secondsOf, stateOf, textOrNull} from './run-slurm.ts';

const columns = [
  'JobID',
  'JobIDRaw',
  'User',
  'Account',
  'Partition',
  'QOS',
  'State',
  'ExitCode',
  'NNodes',
  'NCPUS',
  'ReqMem',
  'NodeList',
  'Timelimit',
  'ElapsedRaw',
  'Submit',
  'Start',
  'End',
  'WorkDir',
  'SubmitLine',
  'Comment',
  'JobName',
] as const;

/** Where the job wrote, as it was submitted: since 24.05 (sacct(1)). */
const outputColumns = ['StdOut', 'StdErr'] as const;
const columnsOf = (hasOutputs: boolean) => (hasOutputs ? [...columns, ...outputColumns] : columns);

/** Words after `sacct`: whole jobs only, not their steps. */
export function endedJobsArgs(
  mark: string,
  only: {
    readonly user?: string | null;
    readonly job?: string;
    readonly partition?: string | null;
    readonly days: number;
    /** Whether this sacct knows them. */
    readonly hasOutputs: boolean;
    /** Before 21.08; another column then keeps its place. */
    readonly lacksSubmitLine?: boolean;
  },
): readonly string[] {
  return [
    '--allocations',
    '--noheader',
    '--parsable',
    `--delimiter=${mark}`,
    `--format=${columnsOf(only.hasOutputs)
      .map((name) => (name === 'SubmitLine' && only.lacksSubmitLine ? 'Cluster' : name))
      .join(',')}`,
    ...(only.job === undefined ? [`--starttime=now-${only.days}days`] : [`--jobs=${only.job}`]),
    ...(only.user == null ? ['--allusers'] : [`--user=${only.user}`]),
    ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
  ];
}

/** Jobs that have ended, in sacct's order. Those under way are left to squeue, which knows more. Throws `slurm-unreadable`. */
export function readEndedJobs(output: string, mark: string, hasOutputs = false): readonly Job[] {
  const rows = readMarkedRows(output, {mark, columns: columnsOf(hasOutputs).length, command: 'sacct'});
  return rows.map(jobOf).filter((job) => job.phase === 'ended');
}

function jobOf(row: readonly string[]): Job {
  const raw = (name: (typeof columns)[number]): string => row[columns.indexOf(name)] ?? '';
  const field = (name: (typeof columns)[number]): string => cleanText(raw(name).trim());
  const state = stateOf(field('State'));
  const workDir = textOrNull(field('WorkDir'));
  const id = field('JobID');
  const name = field('JobName');
  const nodeList = textOrNull(field('NodeList'));
  const job = {id, rawId: field('JobIDRaw'), name, user: field('User'), workDir, nodeList};
  const [stdout, stderr] = row.slice(columns.length).map((word) => textOrNull(cleanText(word.trim())));
  // Jobs that ended before the accounting kept the paths have none there either.
  const outputs = stdout == null ? outputsOfLine(raw('SubmitLine'), job) : outputsNamed(stdout, stderr ?? null, job);
  return {
    id,
    name,
    user: field('User'),
    account: textOrNull(field('Account')),
    partition: textOrNull(field('Partition')),
    qos: textOrNull(field('QOS')),
    state,
    phase: phaseOf(state),
    reason: null,
    nodes: numberOf(field('NNodes')),
    cpus: numberOf(field('NCPUS')),
    memory: textOrNull(field('ReqMem')),
    nodeList,
    timeLimitSeconds: secondsOf(field('Timelimit')),
    elapsedSeconds: numberOf(field('ElapsedRaw')),
    submittedAt: instantOf(field('Submit')),
    startedAt: instantOf(field('Start')),
    endedAt: instantOf(field('End')),
    ...exitOf(field('ExitCode')),
    workDir,
    ...outputs,
    comment: textOrNull(field('Comment')),
  };
}

function numberOf(word: string): number | null {
  return /^\d{1,12}$/.test(word) ? Number(word) : null;
}

// The accounting's last answer for each list of jobs, used again while nothing can have ended that it does not hold and squeue does not either.

/** Jobs that the accounting knows, and how many days back. */
export type EndedJobs = {readonly jobs: readonly Job[]; readonly days: number};

/** Jobs that slurmctld knows; jobs that the accounting knows, null where it could not be asked. */
export type ActiveAndEnded = readonly [readonly Job[], EndedJobs | null];

export type JobAskers = {
  readonly active: () => Promise<readonly Job[]>;
  readonly ended: () => Promise<EndedJobs | null>;
  /** The same question while nobody waits for it. */
  readonly renewed: () => Promise<EndedJobs | null>;
};

type Cached = {
  /** When the accounting was asked. */
  readonly at: number;
  /** When squeue was last heard beside it. */
  readonly receivedAt: number;
  readonly ended: EndedJobs;
  readonly active: ReadonlySet<string>;
  readonly isBeingRenewed: boolean;
};

export type CachedLimits = {readonly questions: number; readonly jobs: number};

/**
 * Longer without a look at squeue, and a job may have come, ended and been forgotten meanwhile: slurmctld forgets it MinJobAge after its
 * end, 300 s unless a site says otherwise (slurm.conf, MinJobAge).
 */
export const unheardMs = 60_000;
/**
 * After this the accounting is asked anew, beside the answer. What has ended does not change, so this only mends what nobody thought of;
 * its question costs ten times squeue's, and five hundred open pages ask every half minute.
 */
export const freshMs = 10 * 60_000;

export class CachedEnded {
  readonly #kept = new Map<string, Cached>();
  readonly #now: () => number;
  readonly #limits: CachedLimits;

  /** `now` in milliseconds, never going back. The oldest questions go where there are more than the limits. */
  constructor(now: () => number, limits: CachedLimits) {
    this.#now = now;
    this.#limits = limits;
  }

  /**
   * `key` names the question but for its page. Rejects as the askers do. The accounting is asked at once where squeue was not heard for
   * too long, and where a job that squeue listed is not listed any more: slurmctld may be told to forget at once.
   */
  async ask(key: string, askers: JobAskers): Promise<ActiveAndEnded> {
    const cached = this.#kept.get(key);
    if (cached !== undefined && this.#now() - cached.receivedAt < unheardMs) {
      const receivedAt = this.#now();
      const active = await askers.active();
      const ids = idsOf(active);
      if ([...cached.active].every((id) => ids.has(id))) {
        this.#replace(key, cached.at, (latest) => ({...latest, active: ids, receivedAt}));
        if (this.#now() - cached.at >= freshMs) this.#renew(key, cached.at, askers);
        return [active, cached.ended];
      }
    }
    return this.#askBoth(key, askers);
  }

  async #askBoth(key: string, askers: JobAskers): Promise<ActiveAndEnded> {
    this.#kept.delete(key);
    const at = this.#now();
    const [active, ended] = await Promise.all([askers.active(), askers.ended()]);
    if (ended !== null) {
      this.#kept.set(key, {at, receivedAt: at, ended, active: idsOf(active), isBeingRenewed: false});
      this.#forgetOldest();
    }
    return [active, ended];
  }

  #forgetOldest(): void {
    let jobs = 0;
    for (const cached of this.#kept.values()) jobs += cached.ended.jobs.length;
    for (const [key, cached] of this.#kept) {
      if (this.#kept.size <= this.#limits.questions && jobs <= this.#limits.jobs) return;
      jobs -= cached.ended.jobs.length;
      this.#kept.delete(key);
    }
  }

  #renew(key: string, before: number, askers: JobAskers): void {
    if (this.#kept.get(key)?.isBeingRenewed !== false) return;
    this.#replace(key, before, (latest) => ({...latest, isBeingRenewed: true}));
    const at = this.#now();
    // Without an answer nothing is kept: whoever asks next asks the accounting, and hears why it does not answer.
    const forget = (): void => this.#replace(key, before, () => null);
    askers.renewed().then((ended) => {
      if (ended === null) forget();
      else this.#replace(key, before, (latest) => ({...latest, at, ended, isBeingRenewed: false}));
    }, forget);
  }

  /** Only what was kept at `at`: an answer that came meanwhile is newer. */
  #replace(key: string, at: number, change: (latest: Cached) => Cached | null): void {
    const latest = this.#kept.get(key);
    if (latest?.at !== at) return;
    const changed = change(latest);
    if (changed === null) this.#kept.delete(key);
    else this.#kept.set(key, changed);
  }
}

function idsOf(jobs: readonly Job[]): ReadonlySet<string> {
  return new Set(jobs.map(({id}) => id));
}
