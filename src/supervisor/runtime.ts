// What the supervisor and the state store need from their process: settings, log lines, signals, pauses and a status
// file.

import {mkdirSync, renameSync, writeFileSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {uptime} from 'node:os';
import {dirname} from 'node:path';
import {leasePaths, type SupervisorSettings} from '../core/slurm-lease.ts';

export type Credentials = {readonly ca: Buffer; readonly cert: Buffer; readonly key: Buffer};

/** `setup` writes the file, and only root can change it. */
export async function readSettings(): Promise<SupervisorSettings> {
  return JSON.parse(await readFile(leasePaths.settings, 'utf8'));
}

export async function readCredentials(): Promise<Credentials> {
  const read = (name: string): Promise<Buffer> => readFile(`${leasePaths.settingsDirectory}/${name}`);
  return {ca: await read('ca.crt'), cert: await read('host.crt'), key: await read('host.key')};
}

export function ownAddress({host, voters}: SupervisorSettings): string {
  const own = voters.find((voter) => voter.host === host);
  if (own === undefined) throw new Error(`${leasePaths.settings} does not list ${host}`);
  return own.address;
}

/** One line for the systemd journal. */
export function log(message: string): void {
  process.stderr.write(`hpcha: ${message}\n`);
}

export function errorText(thrown: unknown): string {
  if (thrown instanceof AggregateError) return thrown.errors.map(errorText).join('; ');
  return (thrown instanceof Error ? thrown.message : String(thrown)).replaceAll(/\s+/g, ' ').slice(0, 500);
}

/** Returns a function that logs a condition when it changes, so that a loop does not repeat it every second. */
export function createChangeLogger(): (message: string | null) => void {
  let last: string | null = null;
  return (message) => {
    if (message !== null && message !== last) log(message);
    last = message;
  };
}

/** Aborts when systemd stops the service. */
export function terminationSignal(): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGTERM', 'SIGINT']) process.on(name, () => controller.abort());
  return controller.signal;
}

/** Resolves after the time, or as soon as the signal aborts. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', finish);
      resolve();
    };
    const timer = setTimeout(finish, signal?.aborted ? 0 : ms);
    signal?.addEventListener('abort', finish);
  });
}

type Repeat = (
  duty: string,
  everyMs: number,
  work: () => Promise<void>,
  report?: (error: string | null) => void,
) => Promise<void>;

/** Returns a function that repeats a duty until the signal aborts, and logs each new error. */
export function repeatUntil(signal: AbortSignal): Repeat {
  return async (duty, everyMs, work, report) => {
    const logFailure = createChangeLogger();
    while (!signal.aborted) {
      const error = await work().then(() => null, errorText);
      logFailure(error && `cannot ${duty}: ${error}`);
      report?.(error);
      await pause(everyMs, signal);
    }
  };
}

/**
 * Publishes `current()` twice a second until the process exits. The uptime in it lets a reader recognize the status of
 * a process that hangs. The writes are synchronous because the file is in memory, while the thread pool may be waiting
 * for a busy disk.
 */
export function publishStatus(path: string, current: () => object): void {
  mkdirSync(dirname(path), {recursive: true, mode: 0o755});
  const logFailure = createChangeLogger();
  const write = (): void => {
    try {
      writeFileSync(`${path}.new`, `${JSON.stringify({format: 1, uptime: uptime(), ...current()})}\n`, {mode: 0o644});
      renameSync(`${path}.new`, path);
      logFailure(null);
    } catch (thrown) {
      logFailure(`cannot publish the status: ${errorText(thrown)}`);
    }
  };
  write();
  setInterval(write, 500).unref();
}
