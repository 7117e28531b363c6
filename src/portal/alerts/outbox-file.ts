// Keeps the outbox on the controller's own disk, so that it survives a restart of all controllers.

import {readFile} from 'node:fs/promises';
import * as z from 'zod';
import {systemCode} from '../../base/core/system-code.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {moveToChannels} from './destinations.ts';
import {type Entry, entrySchema} from './outbox.ts';

const fileSchema = z.object({
  format: z.literal(1),
  entries: z.array(entrySchema),
  destinations: z.array(z.string()).optional(),
});

/** `seenAt` changes every second during an incident, which alone is worth a write only this often. */
const sightingMs = 60_000;

/** No method rejects: alerts must be sent even if the disk is full or broken. Errors are passed to `failed`. */
export class OutboxFile {
  readonly #path: string;
  readonly #destinations: readonly string[];
  readonly #failed: (thrown: unknown) => void;
  #saved = '[]';
  #writing: Promise<void> = Promise.resolve();

  constructor(path: string, destinations: readonly string[], failed: (thrown: unknown) => void) {
    this.#path = path;
    this.#destinations = destinations;
    this.#failed = failed;
  }

  async load(): Promise<readonly Entry[]> {
    try {
      const {entries, destinations} = fileSchema.parse(JSON.parse(await readFile(this.#path, 'utf8')));
      // The first save must store the current destinations, even if no entry has changed.
      this.#saved = '';
      return moveToChannels(entries, destinations, this.#destinations);
    } catch (thrown) {
      const isMissing = systemCode(thrown) === 'ENOENT';
      if (!isMissing) this.#failed(thrown);
      return [];
    }
  }

  /** Writes only if the entries have changed. A failed write is repeated with the next change. */
  save(entries: readonly Entry[]): Promise<void> {
    const current = fingerprint(entries);
    if (current === this.#saved) return this.#writing;
    this.#saved = current;
    this.#writing = this.#writing
      .then(async () => {
        // A later change makes this write unnecessary.
        if (current !== this.#saved) return;
        await writeDurably(this.#path, JSON.stringify({format: 1, entries, destinations: this.#destinations}));
      })
      .catch(this.#failed);
    return this.#writing;
  }
}

function fingerprint(entries: readonly Entry[]): string {
  return JSON.stringify(entries.map((entry) => ({...entry, seenAt: Math.floor(entry.seenAt / sightingMs)})));
}
