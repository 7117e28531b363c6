// Stores partial uploads in the user's first root, so that any controller can resume them.

import {randomInt} from 'node:crypto';
import {constants} from 'node:fs';
import {type FileHandle, lstat, mkdir, open, opendir, rename, unlink} from 'node:fs/promises';
import * as z from 'zod';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {uploadFolderName, uploadLifeMs} from '../../../files/path-rules.ts';
import {enterFolder, errnoOf, type HeldFolder, type Location, openFolder, outside} from './walk.ts';

const infoSchema = z.strictObject({
  version: z.literal(1),
  path: z.string().max(8192),
  size: z.int().min(0),
  overwrite: z.boolean(),
  sha256: z.string().nullable(),
  /** This field is missing from uploads started by an older build. */
  modified: z.string().max(32).nullable().default(null),
  createdAt: z.iso.datetime(),
  /** `placing` is written before the file is moved into place, so that the state after a crash is unambiguous. */
  phase: z.enum(['receiving', 'placing', 'placed']),
});
export type UploadInfo = z.output<typeof infoSchema>;

const create = constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW;
export const dataName = (id: string): string => `${id}.data`;
export const infoName = (id: string): string => `${id}.json`;
export const offsetName = (id: string): string => `${id}.offset`;
const maxInfoBytes = 32 * 1024;

/** Opens the directory of partial uploads, creating it if necessary. Only its owner can read it. */
export async function openUploads(location: Location): Promise<HeldFolder> {
  const [root] = location.roots;
  if (root === undefined) throw outside(location);
  const home = await openFolder(location, root);
  try {
    await mkdir(home.at(uploadFolderName), 0o700).catch((thrown: unknown) => {
      if (errnoOf(thrown) !== 'EEXIST') throw thrown;
    });
    return await enterFolder(home, Buffer.from(uploadFolderName));
  } finally {
    await home.close();
  }
}

/** Creates the files of a new upload. The data file comes last, and an upload does not exist without it. */
export async function createUpload(folder: HeldFolder, id: string, info: UploadInfo): Promise<void> {
  await writeInfo(folder, id, info);
  await writeOffset(folder, id, 0);
  // The directory is private. The file keeps this mode, minus the umask, once it is moved into place.
  await (await open(folder.at(dataName(id)), constants.O_WRONLY | create, 0o666)).close();
}

export async function readInfo(folder: HeldFolder, id: string): Promise<UploadInfo> {
  const text = await readSmall(folder, infoName(id)).catch((thrown: unknown) => {
    if (errnoOf(thrown) === 'ENOENT') throw new WebRefusal('upload-unknown', {}, {cause: thrown});
    throw thrown;
  });
  // The user can edit this file, so invalid content is treated as an unknown upload.
  const parsed = infoSchema.safeParse(jsonOf(text));
  if (!parsed.success) throw new WebRefusal('upload-unknown', {}, {cause: parsed.error});
  return parsed.data;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

export async function writeInfo(folder: HeldFolder, id: string, info: UploadInfo): Promise<void> {
  await replaceFile(folder, infoName(id), JSON.stringify(info));
}

/**
 * Reads how many bytes are known to be durable. The file size is not reliable: Gluster's write-behind sends chunks in
 * parallel, so after a power failure later chunks can exist without earlier ones. Only synced data counts.
 */
export async function readOffset(folder: HeldFolder, id: string): Promise<number> {
  const text = await readSmall(folder, offsetName(id));
  if (!/^\d{1,15}\n$/.test(text)) throw new WebRefusal('upload-unknown');
  return Number(text);
}

export async function writeOffset(folder: HeldFolder, id: string, offset: number): Promise<void> {
  await replaceFile(folder, offsetName(id), `${offset}\n`);
}

export async function removeUpload(folder: HeldFolder, id: string): Promise<void> {
  for (const name of [dataName(id), offsetName(id), infoName(id)]) {
    await unlink(folder.at(name)).catch((thrown: unknown) => {
      if (errnoOf(thrown) !== 'ENOENT') throw thrown;
    });
  }
}

export async function openData(folder: HeldFolder, id: string): Promise<FileHandle> {
  return open(folder.at(dataName(id)), constants.O_RDWR | constants.O_NOFOLLOW);
}

async function readSmall(folder: HeldFolder, name: string): Promise<string> {
  const handle = await open(folder.at(name), constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const {bytesRead, buffer} = await handle.read(Buffer.alloc(maxInfoBytes), 0, maxInfoBytes, 0);
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await handle.close();
  }
}

/** Replaces a file atomically, even across a power failure. */
async function replaceFile(folder: HeldFolder, name: string, text: string): Promise<void> {
  // The name is unique. Otherwise a file left behind on full storage would block every later write.
  const fresh = `${name}.${randomInt(1e10)}.new`;
  const handle = await open(folder.at(fresh), constants.O_WRONLY | create, 0o600);
  try {
    await handle.writeFile(text);
    await handle.datasync();
  } finally {
    await handle.close();
  }
  await rename(folder.at(fresh), folder.at(name));
}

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
      if (errnoOf(thrown) === 'ENOENT') return null;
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
    if (errnoOf(thrown) !== 'ENOENT') throw thrown;
  });
}
