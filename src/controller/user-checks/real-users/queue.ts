// Reads the jobs of real users, and remembers those that slurmctld has meanwhile forgotten.

import {randomUUID} from 'node:crypto';
import {command} from '../command.ts';

export type Job = {
  readonly id: string;
  readonly user: string;
  readonly state: string;
  readonly reason: string;
  readonly account: string;
  readonly qos: string;
  readonly partition: string;
  /** The first node. */
  readonly node: string;
  readonly cpus: number;
  /** Seconds since 1970, or NaN. */
  readonly submittedAt: number;
  readonly startedAt: number;
  readonly endedAt: number;
  /** As wait(2) reports it. */
  readonly status: number;
  /** The script or program. It is '' for `sbatch --wrap`. */
  readonly program: string;
};

const columns = [
  ...['JobID', 'UserName', 'State', 'Reason', 'Account', 'QOS', 'Partition', 'BatchHost', 'NumCPUs'],
  ...['SubmitTime', 'StartTime', 'EndTime', 'exit_code', 'Command'],
];

/** A user chooses the name of the program, but cannot know `separator`. */
export function parseJobs(text: string, separator: string): readonly Job[] {
  return text
    .split(`${separator}${separator}\n`)
    .slice(0, -1)
    .flatMap((row) => {
      const fields = row.split(separator);
      const [id = '', user = '', state = '', reason = '', account = '', qos = '', partition = '', node = ''] = fields;
      const [cpus = NaN, submittedAt = NaN, startedAt = NaN, endedAt = NaN] = fields.slice(8, 12).map(Number);
      const [exit = '', program = ''] = fields.slice(12);
      if (fields.length !== columns.length) return [];
      // Newer versions print CODE:SIGNAL.
      const [code = 0, signal] = exit.split(':').map(Number);
      const status = signal === undefined ? code : code * 256 + signal;
      const names = {id, user, state, reason, account, qos, partition, node};
      return {...names, cpus, submittedAt, startedAt, endedAt, status, program: program === '(null)' ? '' : program};
    });
}

/** squeue makes slurmctld serialise every job, so a longer queue is read less often. */
const jobsPerMinute = 3000;
const memorySeconds = 900;

export class Queue {
  readonly #squeue: string;
  #jobs: readonly Job[] = [];
  #nextReadAt = 0;

  constructor(bin: string) {
    this.#squeue = `${bin}squeue`;
  }

  /** Resolves to undefined if Slurm does not respond, which other checks report. */
  async jobs(now: number): Promise<readonly Job[] | undefined> {
    if (now < this.#nextReadAt) return this.#jobs;
    const separator = `|${randomUUID().slice(0, 8)}|`;
    const format = `--Format=${columns.map((name) => `${name}:${separator}`).join()}${separator}`;
    const argv = ['env', 'SLURM_TIME_FORMAT=%s', this.#squeue, '--all', '--noheader', '--states=all', format];
    const {stdout, error} = await command(argv);
    if (error !== undefined) return undefined;
    const current = parseJobs(stdout, separator);
    const known = new Set(current.map(({id}) => id));
    const forgotten = this.#jobs.filter(
      ({id, state, endedAt}) => !known.has(id) && hasEnded(state) && now - endedAt < memorySeconds,
    );
    this.#jobs = [...forgotten, ...current];
    this.#nextReadAt = now + (60 * current.length) / jobsPerMinute;
    return this.#jobs;
  }
}

export function hasEnded(state: string): boolean {
  return !/^(PENDING|RUNNING|CONFIGURING|COMPLETING|SUSPENDED|STOPPED|REQUEUE|RESIZING|SIGNALING|STAGE_OUT)/.test(
    state,
  );
}
