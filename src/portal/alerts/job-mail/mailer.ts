// Sends the queued mail of Slurm jobs, one round at a time. A file is deleted only after the server has answered for it.

import {readdir, readFile, rm} from 'node:fs/promises';
import {join} from 'node:path';
import type {JobMailSettings} from '../../../base/core/job-mail.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {messageOf} from '../../../engine/transport/errors.ts';
import {sendMail} from '../mail.ts';
import {Allowance, ownerOf} from './allowance.ts';
import {composeJobMail, maxListed} from './compose.ts';
import {type Efficiency, efficiencyArgs, parseEfficiencies} from './efficiency.ts';
import {parseQueuedMail, type QueuedMail} from './queued-mail.ts';

export type MailerDeps = {
  readonly settings: JobMailSettings;
  readonly password: Secret | undefined;
  readonly spool: string;
  readonly now: () => number;
  /** Resolves to the output of sacct. Null without accounting. */
  readonly sacct: ((args: readonly string[]) => Promise<string>) | null;
  readonly log: (line: string) => void;
};

/** A mail waits this long for the accounting to have the end of its job, and is then sent without the efficiency. */
const accountingWaitMs = 60_000;
const retryMs = 60_000;
const expiryMs = 24 * 3_600_000;
/** This bounds the spool while the mail server is down. */
const maxWaitingPerUser = 10_000;

export class JobMailer {
  readonly #deps: MailerDeps;
  readonly #allowance = new Allowance();
  readonly #waiting = new Map<string, QueuedMail>();
  #retryAt = 0;

  constructor(deps: MailerDeps) {
    this.#deps = deps;
  }

  /** Resolves to false when no mail waits and no limit needs to be remembered. */
  async round(): Promise<boolean> {
    const {now} = this.#deps;
    await this.#readSpool();
    if (now() >= this.#retryAt) await this.#sendAll(this.#allowance.take([...this.#waiting.values()], now()));
    return this.#waiting.size > 0 || !this.#allowance.isUnused(now());
  }

  async #readSpool(): Promise<void> {
    const {spool, now, log} = this.#deps;
    for (const file of (await readdir(spool)).sort()) {
      if (!file.endsWith('.mail') || this.#waiting.has(file)) continue;
      const mail = parseQueuedMail(file, await readFile(join(spool, file), 'utf8'));
      if ('file' in mail) this.#waiting.set(file, mail);
      else {
        log(`not sent: ${mail.refusal}`);
        await rm(join(spool, file));
      }
    }
    for (const [owner, own] of Map.groupBy(this.#waiting.values(), ownerOf)) {
      const dropped = own.filter(({queuedAt}, index) => index >= maxWaitingPerUser || queuedAt < now() - expiryMs);
      if (dropped.length > 0) log(`not sent: ${dropped.length} events of ${owner}, which were too old or too many`);
      await this.#remove(dropped);
    }
  }

  async #sendAll(groups: readonly (readonly QueuedMail[])[]): Promise<void> {
    const {now, sacct} = this.#deps;
    const efficiencies = await this.#readEfficiencies(groups.flatMap((events) => events.slice(0, maxListed)));
    const awaitsAccounting = ({finishedJob, queuedAt}: QueuedMail): boolean =>
      sacct !== null && finishedJob !== null && !efficiencies.has(finishedJob) && now() < queuedAt + accountingWaitMs;
    for (const events of groups) {
      const [first] = events;
      if (first === undefined) continue;
      if (now() < this.#retryAt || awaitsAccounting(first)) this.#allowance.refund(first);
      else await this.#send(first, events, efficiencies);
    }
  }

  async #readEfficiencies(events: readonly QueuedMail[]): Promise<ReadonlyMap<string, Efficiency>> {
    const {sacct, log} = this.#deps;
    const jobs = [...new Set(events.flatMap(({finishedJob}) => finishedJob ?? []))];
    if (sacct === null || jobs.length === 0) return new Map();
    try {
      return parseEfficiencies(await sacct(efficiencyArgs(jobs)));
    } catch (thrown) {
      log(`the efficiency was not read: ${messageOf(thrown)}`);
      return new Map();
    }
  }

  async #send(first: QueuedMail, events: readonly QueuedMail[], figures: ReadonlyMap<string, Efficiency>) {
    const {settings, password, now, log} = this.#deps;
    const to = [...first.recipients];
    const message = {...composeJobMail(events, figures, settings), id: `${first.file}.${events.length}`};
    const about = `${ownerOf(first)} to ${to.join()}: ${events.length === 1 ? first.subject : `${events.length} events`}`;
    try {
      const channel = {type: 'email', ...settings.server, to} as const;
      const {refused} = await sendMail(channel, password, {...message, sender: settings.host}, {});
      log(refused === undefined ? `sent: ${about}` : `sent in part: ${about}: ${refused.reason}`);
    } catch (thrown) {
      const fault = faultOf(thrown);
      log(`${fault === 'refused' ? 'not sent' : 'postponed'}: ${about}: ${messageOf(thrown)}`);
      // A deferred mail uses up its owner's allowance, so that one bad address delays nobody else.
      if (fault === 'deferred') return;
      if (fault === 'server') {
        this.#allowance.refund(first);
        this.#retryAt = now() + retryMs;
        return;
      }
    }
    await this.#remove(events);
  }

  async #remove(events: readonly QueuedMail[]): Promise<void> {
    for (const {file} of events) {
      await rm(join(this.#deps.spool, file), {force: true});
      this.#waiting.delete(file);
    }
  }
}

/** Only a reply to the recipients or to the text is about this mail. Any other failure would hit every mail. */
function faultOf(thrown: unknown): 'refused' | 'deferred' | 'server' {
  if (!(thrown instanceof Error && 'command' in thrown && 'responseCode' in thrown)) return 'server';
  if (thrown.command !== 'RCPT TO' && thrown.command !== 'DATA') return 'server';
  return Number(thrown.responseCode) >= 500 ? 'refused' : 'deferred';
}
