// An observer's log of attempts. It never blocks the event loop: the canaries run there, so a slow disk would be
// measured as downtime of every service.

import type {FileHandle} from 'node:fs/promises';

type LogFile = Pick<FileHandle, 'appendFile' | 'datasync' | 'close'>;

const syncIntervalMs = 1_000;

export class AttemptLog {
  readonly #file: LogFile;
  readonly #onLogged: ((lines: string) => void) | undefined;
  #unwritten = '';
  #writing: Promise<void> | undefined;
  #failure: {readonly error: unknown} | undefined;
  #syncedAt = performance.now();

  /** `onLogged` receives the lines in their order, after they were written to the file. */
  constructor(file: LogFile, onLogged?: (lines: string) => void) {
    this.#file = file;
    this.#onLogged = onLogged;
  }

  /** Returns immediately. Throws if an earlier write has failed. */
  add(line: string): void {
    if (this.#failure !== undefined) throw this.#failure.error;
    this.#unwritten += line;
    this.#writing ??= this.#writeAll().catch((error: unknown) => {
      this.#failure = {error};
    });
  }

  /** Resolves when every line is on disk. */
  async close(): Promise<void> {
    try {
      await this.#writing;
      if (this.#failure !== undefined) throw this.#failure.error;
      await this.#file.datasync();
    } finally {
      await this.#file.close();
    }
  }

  async #writeAll(): Promise<void> {
    do {
      const lines = this.#unwritten;
      this.#unwritten = '';
      await this.#file.appendFile(lines);
      this.#onLogged?.(lines);
      if (performance.now() - this.#syncedAt >= syncIntervalMs) {
        await this.#file.datasync();
        this.#syncedAt = performance.now();
      }
    } while (this.#unwritten !== '');
    this.#writing = undefined;
  }
}
