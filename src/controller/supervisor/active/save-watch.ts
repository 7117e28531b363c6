// Makes slurmctld save a queue that has a new job directory, and measures how long that save is overdue.
//
// A directory does not prove that a save is due. slurmctld also writes one for a submission that it then rejects, and
// for scrontab, and schedules no save in either case. So only a save that was requested can be overdue.

import type {Slurmctld} from './slurmctld.ts';
import type {StateSaver} from './state-saver.ts';

export const saveWatchMs = 1000;

/** slurmctld saves an accepted job within 5 s. It does not repeat a save that failed, so the request is repeated. */
const requestEveryMs = 6000;

export class SaveWatch {
  readonly #daemon: Pick<Slurmctld, 'requestSave'>;
  readonly #saver: Pick<StateSaver, 'unsavedSince'>;
  #requests: {readonly unsavedSince: number; readonly firstAt: number | null; readonly lastAt: number} | null = null;

  constructor(daemon: Pick<Slurmctld, 'requestSave'>, saver: Pick<StateSaver, 'unsavedSince'>) {
    this.#daemon = daemon;
    this.#saver = saver;
  }

  /** A request that times out counts, because a slurmctld that hangs with its locks still responds to pings. */
  async requestIfDue(now: number): Promise<void> {
    const {unsavedSince} = this.#saver;
    if (unsavedSince === null) return;
    const earlier = this.#requests?.unsavedSince === unsavedSince ? this.#requests : null;
    if (now - (earlier?.lastAt ?? unsavedSince) < requestEveryMs) return;
    this.#requests = {unsavedSince, firstAt: earlier?.firstAt ?? now, lastAt: now};
    const wasSent = await this.#daemon.requestSave();
    if (!wasSent) this.#requests = {unsavedSince, firstAt: null, lastAt: now};
  }

  forgetRequests(): void {
    if (this.#requests !== null) this.#requests = {...this.#requests, firstAt: null};
  }

  overdueMs(now: number): number {
    if (this.#requests?.unsavedSince !== this.#saver.unsavedSince) return 0;
    return now - (this.#requests.firstAt ?? now);
  }
}
