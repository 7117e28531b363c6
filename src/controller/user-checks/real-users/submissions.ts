// Finds users whose jobs Slurm does not accept, whatever they type.

import {asUser, command, lookUp} from '../command.ts';
import type {Settings} from '../probe.ts';
import type {HostAccount} from './host-people.ts';
import {hasEnded, type Job} from './queue.ts';
import {distinctUsers, largestGroups, type Trouble} from './trouble.ts';

/** slurmctld's own cache is asked, because it can lack a user, or the UID, that the database has. */
export async function missingAssociations(
  {slurm}: Settings,
  accounts: readonly HostAccount[],
): Promise<readonly Trouble[]> {
  if (accounts.length === 0) return [];
  const scontrol = `${slurm.bin}scontrol`;
  const [, enforced] =
    /^AccountingStorageEnforce *= *(.*associations.*)/m.exec((await command([scontrol, 'show', 'config'])).stdout) ??
    [];
  if (enforced === undefined) return [];
  const names = accounts.map(({name}) => name).join();
  const {stdout, error} = await command([scontrol, '--oneliner', 'show', 'assoc_mgr', 'flags=assoc', `users=${names}`]);
  if (error !== undefined) return [];
  const cached = new Set(stdout.match(/(?<= UserName=)\S+/g));
  const users = accounts.filter(({name, ids}) => !cached.has(`${name}(${ids.split(':')[0]})`)).map(({name}) => name);
  const detail = `AccountingStorageEnforce=${enforced}`;
  return users.length === 0 ? [] : [{check: 'associations', kind: 'association', users: users.sort(), detail}];
}

export type Rejection = {readonly at: number; readonly message: string};

/** slurmctld logs the message of each rejection, but not the user. */
export function parseRejections(log: string): readonly Rejection[] {
  const line = /^\[([^\]]+)\] _slurm_rpc_(?:submit_batch_\w+|allocate_\w+): (?!JobId=)(.*\S)/gm;
  return [...log.matchAll(line)].map(([, time = '', message = '']) => ({at: Date.parse(time) / 1000, message}));
}

const recentSeconds = 900;
/** Each trial uses up a job ID. */
const trialsPerRound = 5;

/**
 * After a rejection, the plainest job is tried as each user who has had none accepted since. If it gets the same
 * message, and the probe user's does not, no typing can help that user.
 */
export class Submissions {
  readonly #settings: Settings;
  readonly #trials = new Map<string, {readonly at: number; readonly message: string | undefined}>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  async troubles(users: readonly string[], jobs: readonly Job[], now: number): Promise<readonly Trouble[]> {
    const {stdout: log} = await command(['tail', '-c', '500000', `${this.#settings.slurm.logs}/slurmctld.log`]);
    const rejections = parseRejections(log).filter(({at}) => now - at < recentSeconds);
    const lastAt = rejections.at(-1)?.at ?? 0;
    // A user with jobs in the queue may simply have reached a limit.
    const served = new Set(distinctUsers(jobs.filter((job) => !hasEnded(job.state) || job.submittedAt > lastAt)));
    const suspects = new Set(users.filter((user) => !served.has(user)));
    for (const user of this.#trials.keys()) if (!suspects.has(user)) this.#trials.delete(user);
    const triedAt = (user: string): number => this.#trials.get(user)?.at ?? 0;
    const due = [...suspects]
      .filter((user) => triedAt(user) < lastAt || this.#trials.get(user)?.message !== undefined)
      .toSorted((a, b) => triedAt(a) - triedAt(b))
      .slice(0, trialsPerRound);
    if (due.length > 0 && (await this.#trial(this.#settings.user)) !== undefined) return [];
    for (const user of due) {
      const message = await this.#trial(user);
      const isMet = message === this.#trials.get(user)?.message || rejections.some((each) => each.message === message);
      this.#trials.set(user, {at: now, message: isMet ? message : undefined});
    }
    const refused = [...this.#trials].flatMap(([user, {message}]) => (message === undefined ? [] : {user, message}));
    return largestGroups(refused, ({message}) => message)
      .slice(0, 1)
      .map((same) => ({
        check: 'submissions',
        kind: 'trial',
        users: distinctUsers(same),
        detail: same[0]?.message ?? '',
      }));
  }

  /** Resolves to the error. Slurm validates the job, but does not queue it. */
  async #trial(user: string): Promise<string | undefined> {
    const account = await lookUp(user);
    if (typeof account === 'string') return account;
    const sbatch = [`${this.#settings.slurm.bin}sbatch`, '--test-only', '--time=1', '--chdir=/tmp', '--wrap=true'];
    const {error} = await command(asUser(account, sbatch));
    return error === undefined ? undefined : (/allocation failure: (.*\S)/.exec(error)?.[1] ?? error);
  }
}
