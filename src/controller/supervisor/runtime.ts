// What the supervisor and the state store need from their process: settings, log lines, signals and loops.

import {leasePaths, type SupervisorSettings} from '../../base/core/slurm-lease.ts';
import type {Credentials, System} from './system/system.ts';

/** `setup` writes the file, and only root can change it. */
export async function readSettings(system: System): Promise<SupervisorSettings> {
  return JSON.parse(await system.files.readFile(leasePaths.settings, 'utf8'));
}

export async function readCredentials(system: System): Promise<Credentials> {
  const read = (name: string): Promise<Buffer> => system.files.readFile(`${leasePaths.settingsDirectory}/${name}`);
  return {ca: await read('ca.crt'), cert: await read('host.crt'), key: await read('host.key')};
}

export function ownAddress({host, voters}: SupervisorSettings): string {
  const own = voters.find((voter) => voter.host === host);
  if (own === undefined) throw new Error(`${leasePaths.settings} does not list ${host}`);
  return own.address;
}

export function errorText(thrown: unknown): string {
  if (thrown instanceof AggregateError) return thrown.errors.map(errorText).join('; ');
  return (thrown instanceof Error ? thrown.message : String(thrown)).replaceAll(/\s+/g, ' ').slice(0, 500);
}

/** Returns a function that logs a condition when it changes, so that a loop does not repeat it every second. */
export function createChangeLogger(system: System): (message: string | null) => void {
  let last: string | null = null;
  return (message) => {
    if (message !== null && message !== last) system.log(message);
    last = message;
  };
}

/** Aborts when systemd stops the service. */
export function terminationSignal(system: System): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGTERM', 'SIGINT'] as const) system.onSignal(name, () => controller.abort());
  return controller.signal;
}

export function timeoutSignal(system: System, ms: number): AbortSignal {
  const controller = new AbortController();
  system.after(ms, () => controller.abort());
  return controller.signal;
}

type Repeat = (
  duty: string,
  everyMs: number,
  work: () => Promise<void>,
  report?: (error: string | null) => void,
) => Promise<void>;

/** Returns a function that repeats a duty until the signal aborts, and logs each new error. */
export function repeatUntil(system: System, signal: AbortSignal): Repeat {
  return async (duty, everyMs, work, report) => {
    const logFailure = createChangeLogger(system);
    while (!signal.aborted) {
      const error = await work().then(() => null, errorText);
      logFailure(error && `cannot ${duty}: ${error}`);
      report?.(error);
      await system.sleep(everyMs, signal);
    }
  };
}
