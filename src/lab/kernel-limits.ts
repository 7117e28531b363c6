// Raises the kernel limits of the local machine while a lab is up.

import {readFile, rm, writeFile} from 'node:fs/promises';
import {writeDurably} from '../base/system/write-durably.ts';
import {isMissing} from './missing.ts';
import type {Progress} from './progress.ts';

/** The original limits are recorded in /run, because a reboot resets the limits too. */
const RECORD = '/run/hpcha-lab-limits.json';

/**
 * All hosts of all labs are root in one user namespace and share these limits. Each systemd uses about seven of the
 * default 128 inotify instances, so the twentieth host would not boot ("Failed to create control group inotify
 * object"). Each MariaDB uses about 2600 of the default 65536 aio requests.
 */
const NEEDED: Readonly<Record<string, number>> = {
  '/proc/sys/fs/inotify/max_user_instances': 8192,
  '/proc/sys/fs/aio-max-nr': 1_048_576,
};

type Limits = Record<string, number>;

/** Records each limit that is too low and then raises it. A failure is only reported. Requires the global lock. */
export async function raiseLimits(progress: Progress): Promise<void> {
  const original = await readRecord();
  for (const [file, needed] of Object.entries(NEEDED)) {
    const now = await readLimit(file);
    if (now === undefined || now >= needed) continue;
    original[file] ??= now;
    await writeDurably(RECORD, JSON.stringify(original));
    await writeFile(file, String(needed)).catch((error: unknown) => {
      progress(
        `this machine: cannot raise ${file} above ${now} (${error instanceof Error ? error.message : String(error)}); large labs may fail to boot`,
      );
    });
  }
}

/** Restores the limits unless they have been changed since. Requires the global lock and that no lab is up. */
export async function restoreLimits(): Promise<void> {
  const original = await readRecord();
  for (const [file, value] of Object.entries(original)) {
    if (NEEDED[file] !== undefined && (await readLimit(file)) === NEEDED[file]) await writeFile(file, String(value));
  }
  await rm(RECORD, {force: true});
}

async function readLimit(file: string): Promise<number | undefined> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return undefined;
    throw error;
  });
  return text === undefined ? undefined : Number(text.trim());
}

async function readRecord(): Promise<Limits> {
  const text = await readFile(RECORD, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return '{}';
    throw error;
  });
  const parsed: unknown = JSON.parse(text);
  const entries = typeof parsed === 'object' && parsed !== null ? Object.entries(parsed) : [];
  return Object.fromEntries(entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number'));
}
