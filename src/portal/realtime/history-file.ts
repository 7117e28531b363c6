// Keeps the cluster history on this controller's own disk, because the shared services may be what has failed.

import {readdir, readFile, rename, rm} from 'node:fs/promises';
import {join} from 'node:path';
import {
  emptyHistory,
  type History,
  historyFileName,
  historyFilePattern,
  historyMonthSchema,
} from '../../base/core/cluster-history.ts';
import {storedJson} from '../../base/core/json.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {parseAnyStored} from '../../base/text/stored.ts';
import {recordHistory} from '../../engine/incidents/record-history.ts';

const retainedMonths = 25;
/** While nothing changes, the file is written this often. A power failure loses at most that much of the history. */
const writeIntervalMs = 60_000;

/** No method rejects, because monitoring must go on with a full disk. Errors are passed to `failed`. */
export class HistoryFile {
  readonly #directory: string;
  readonly #failed: (thrown: unknown) => void;
  #name = '';
  #history: History = emptyHistory;
  #savedVersion = '';
  #work: Promise<void> = Promise.resolve();

  constructor(directory: string, failed: (thrown: unknown) => void) {
    this.#directory = directory;
    this.#failed = failed;
  }

  record(judgement: Judgement, snapshot: Snapshot): Promise<void> {
    return this.#enqueue(async () => {
      await this.#open(historyFileName(judgement.at));
      this.#history = recordHistory(this.#history, judgement, snapshot);
      const {periods, incidents, verifications} = this.#history;
      const stages = incidents.map(({course, worst}) => `${course.length} ${worst}`);
      const minute = Math.floor(judgement.at / writeIntervalMs);
      const version = [minute, periods.length, verifications.length, ...stages].join();
      if (version === this.#savedVersion) return;
      this.#savedVersion = version;
      await this.#save();
    });
  }

  close(): Promise<void> {
    return this.#enqueue(() => this.#save());
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#work = this.#work.then(work).catch(this.#failed);
    return this.#work;
  }

  async #save(): Promise<void> {
    if (this.#name !== '')
      await writeDurably(join(this.#directory, this.#name), `${storedJson({format: 1, ...this.#history})}\n`);
  }

  async #open(name: string): Promise<void> {
    if (name === this.#name) return;
    await this.#save().catch(this.#failed);
    const names = (await readdir(this.#directory)).filter((each) => historyFilePattern.test(each)).sort();
    const loaded = names.includes(name) ? await this.#load(join(this.#directory, name)) : emptyHistory;
    // A new month continues the last period, so that its first second does not count as unobserved.
    this.#history = loaded.periods.length > 0 ? loaded : {...loaded, periods: this.#history.periods.slice(-1)};
    this.#name = name;
    for (const old of names.slice(0, -retainedMonths)) await rm(join(this.#directory, old));
  }

  /** A file that cannot be parsed, such as one of a later version, is kept under another name. */
  async #load(path: string): Promise<History> {
    const text = await readFile(path, 'utf8');
    try {
      return historyMonthSchema.parse(parseAnyStored(text));
    } catch (thrown) {
      this.#failed(thrown);
      await rename(path, `${path}.unreadable`);
      return emptyHistory;
    }
  }
}
