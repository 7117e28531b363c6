// Records every event that reaches the console's reducer, for `replay`. The files are compressed, limited in size and
// number, and readable only by their owner.

import {chmod, type FileHandle, mkdir, open, readdir, rm} from 'node:fs/promises';
import {join} from 'node:path';
import {constants, createGzip} from 'node:zlib';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import {version} from '../../../version.ts';
import type {ConsoleEvent} from '../../state/console-event.ts';
import {RecordLines} from '../../state/recording.ts';
import type {ConsoleSummary} from '../../state/summaries.ts';

/** A file is closed at this size or age. With the number of retained files, a cluster uses at most 64 MiB. */
const maxFileBytes = 8 * 1024 * 1024;
const maxFileAgeMs = 6 * 60 * 60_000;
const retainedFiles = 8;
/** A crash loses at most this much of the recording. */
const flushMs = 5000;
/** If the disk stalls, events beyond this backlog are dropped so that the console does not wait. */
const maxBacklogBytes = 4 * 1024 * 1024;

export type FlightRecorder = {
  record(event: ConsoleEvent): void;
  /** Flushes the remaining events. Never rejects. */
  close(): Promise<void>;
};

export type FlightRecorderOptions = {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly summary: ConsoleSummary;
  readonly config?: string;
  now(): {readonly at: number; readonly zoneOffsetMinutes: number};
  /** Called once, when recording stops because of a write error. */
  failed(thrown: unknown): void;
};

export function recordingsDirectory(env: FlightRecorderOptions['env'], cluster: string): string {
  return join(stateDirectory(env), 'recordings', cluster.replaceAll(/[^\w.-]/g, '_'));
}

/** Recording begins with the first event. On failure, the recorder reports it and stops, and the console continues. */
export function startFlightRecorder(options: FlightRecorderOptions): FlightRecorder {
  let current: RecordingFile | undefined;
  let broken = false;
  const fail = (thrown: unknown): void => {
    if (broken) return;
    broken = true;
    options.failed(thrown);
  };
  const currentFile = (): RecordingFile => {
    if (current !== undefined && !current.isFull()) return current;
    void current?.close();
    current = new RecordingFile(options, fail);
    return current;
  };
  return {
    record(event) {
      if (broken) return;
      try {
        currentFile().add(event);
      } catch (thrown) {
        fail(thrown);
      }
    },
    close: async () => current?.close(),
  };
}

class RecordingFile {
  readonly #lines: RecordLines;
  readonly #gzip = createGzip({level: 6});
  readonly #now: FlightRecorderOptions['now'];
  readonly #startedAt: number;
  readonly #flushing: NodeJS.Timeout;
  readonly #written: Promise<void>;
  #dirty = false;
  #bytes = 0;
  #backlogBytes = 0;

  constructor({env, summary, config, now}: FlightRecorderOptions, failed: (thrown: unknown) => void) {
    const {at, zoneOffsetMinutes} = now();
    this.#now = now;
    this.#startedAt = at;
    this.#lines = new RecordLines(at);
    this.#written = this.#write(recordingsDirectory(env, summary.cluster)).catch(failed);
    this.#flushing = setInterval(() => this.#flush(), flushMs);
    this.#flushing.unref();
    this.#put(this.#lines.head({version, zoneOffsetMinutes, summary, config}));
  }

  isFull(): boolean {
    return this.#bytes >= maxFileBytes || this.#now().at - this.#startedAt >= maxFileAgeMs;
  }

  add(event: ConsoleEvent): void {
    if (this.#backlogBytes > maxBacklogBytes) return;
    this.#put(this.#lines.line(event, this.#now().at));
  }

  async close(): Promise<void> {
    clearInterval(this.#flushing);
    this.#gzip.end();
    await this.#written;
  }

  #put(line: string): void {
    if (line === '') return;
    this.#dirty = true;
    this.#backlogBytes += line.length;
    this.#gzip.write(line, () => {
      this.#backlogBytes -= line.length;
    });
  }

  /** Writes complete gzip blocks, so that the recording is readable even if the console is killed. */
  #flush(): void {
    if (!this.#dirty) return;
    this.#dirty = false;
    this.#gzip.flush(constants.Z_SYNC_FLUSH);
  }

  async #write(directory: string): Promise<void> {
    await mkdir(directory, {recursive: true, mode: 0o700});
    await chmod(directory, 0o700);
    await removeOldest(directory);
    const name = `${new Date(this.#startedAt).toISOString().replaceAll(':', '-')}.hpcha`;
    const file = await open(join(directory, name), 'ax', 0o600);
    try {
      await this.#drainTo(file);
    } finally {
      await file.close();
    }
  }

  async #drainTo(file: FileHandle): Promise<void> {
    for await (const chunk of this.#gzip) {
      if (!Buffer.isBuffer(chunk)) continue;
      this.#bytes += chunk.length;
      await file.write(chunk);
    }
  }
}

async function removeOldest(directory: string): Promise<void> {
  const names = (await readdir(directory)).filter((name) => name.endsWith('.hpcha')).sort();
  await Promise.all(
    names.slice(0, Math.max(0, names.length - retainedFiles + 1)).map((name) => rm(join(directory, name))),
  );
}
