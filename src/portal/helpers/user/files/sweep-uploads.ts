// Removes expired uploads. It runs in the user's own process, with the user's permissions.

import {lstat, opendir, unlink} from 'node:fs/promises';
import {systemCode} from '../../../../base/core/system-code.ts';
import {uploadLifeMs} from '../../../files/path-rules.ts';
import {dataName, infoName, offsetName, removeUpload} from './upload-folders.ts';
import type {HeldFolder} from './walk.ts';

/** Completed uploads are remembered for clients that lost the final response. They retry within minutes. */
export const completedLifetimeMs = 24 * 60 * 60 * 1000;
export const maxCompleted = 200;
/** The lifetime of temporary files left by a crashed process. A live process needs them for milliseconds. */
const tempFileLifetimeMs = 60 * 60 * 1000;
/** The owner can put anything into the directory, so one request reads at most this many names. */
const maxNames = 20_000;

const ownName = /^([0-9a-f]{32})\.(data|json|offset)$/;
const brokenName = /^[0-9a-f]{32}\.(?:json|offset)\.\d{1,10}\.new$/;

type Found = {
  /** Uploads that still have a data file. */
  readonly unfinished: readonly string[];
  /** Uploads without a data file: completed, or aborted before they started. */
  readonly settled: readonly string[];
  readonly broken: readonly string[];
};

/** Removes expired uploads and resolves to the IDs of the remaining partial ones. Each chunk renews an upload. */
export async function sweepUploads(folder: HeldFolder, now: number): Promise<readonly string[]> {
  const {unfinished, settled, broken} = await namesIn(folder);
  for (const name of broken) {
    const touched = await touchedAt(folder, [name]);
    if (touched !== null && now - touched > tempFileLifetimeMs) await unlinkIfExists(folder, name);
  }
  await sweepCompleted(folder, settled, now);
  const left: string[] = [];
  for (const id of unfinished) {
    if (await isExpired(folder, id, now)) await removeUpload(folder, id);
    else left.push(id);
  }
  return left;
}

/** If there are too many, the oldest are removed early. */
async function sweepCompleted(folder: HeldFolder, ids: readonly string[], now: number): Promise<void> {
  const aged = await Promise.all(
    ids.map(async (id) => ({id, touched: (await touchedAt(folder, [offsetName(id), infoName(id)])) ?? 0})),
  );
  const newestFirst = aged.sort((a, b) => b.touched - a.touched);
  for (const [index, {id, touched}] of newestFirst.entries()) {
    if (index >= maxCompleted || now - touched > completedLifetimeMs) await removeUpload(folder, id);
  }
}

/** The offset file is almost always the newest, so the other files are checked only if it has expired. */
async function isExpired(folder: HeldFolder, id: string, now: number): Promise<boolean> {
  const noted = await touchedAt(folder, [offsetName(id)]);
  if (noted !== null && now - noted <= uploadLifeMs) return false;
  const touched = await lastTouched(folder, id);
  return touched !== null && now - touched > uploadLifeMs;
}

/** Returns when the upload was last written to, or null if none of its files exist. */
export async function lastTouched(folder: HeldFolder, id: string): Promise<number | null> {
  return touchedAt(folder, [offsetName(id), infoName(id), dataName(id)]);
}

async function touchedAt(folder: HeldFolder, names: readonly string[]): Promise<number | null> {
  const times: number[] = [];
  for (const name of names) {
    const facts = await lstat(folder.at(name)).catch((thrown: unknown) => {
      if (systemCode(thrown) === 'ENOENT') return null;
      throw thrown;
    });
    if (facts !== null) times.push(facts.mtimeMs);
  }
  return times.length === 0 ? null : Math.max(...times);
}

async function namesIn(folder: HeldFolder): Promise<Found> {
  const ids = new Map<string, boolean>();
  const broken: string[] = [];
  let seen = 0;
  for await (const {name} of await opendir(folder.here)) {
    seen += 1;
    if (seen > maxNames) break;
    const [, id, end] = ownName.exec(name) ?? [];
    if (id !== undefined) ids.set(id, end === 'data' || (ids.get(id) ?? false));
    else if (brokenName.test(name)) broken.push(name);
  }
  const of = (hasData: boolean): readonly string[] => [...ids].flatMap(([id, data]) => (data === hasData ? [id] : []));
  return {unfinished: of(true), settled: of(false), broken};
}

async function unlinkIfExists(folder: HeldFolder, name: string): Promise<void> {
  await unlink(folder.at(name)).catch((thrown: unknown) => {
    if (systemCode(thrown) !== 'ENOENT') throw thrown;
  });
}
