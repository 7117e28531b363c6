// Where an upload lies until it is complete, in the user's first root so that any controller can go on with it; and what is swept there.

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
  /** Absent in those that an older build began. */
  modified: z.string().max(32).nullable().default(null),
  createdAt: z.iso.datetime(),
  /** `placing` is written before the file gets its name: what a crash then leaves can be told apart. */
  phase: z.enum(['receiving', 'placing', 'placed']),
});
export type UploadInfo = z.output<typeof infoSchema>;

const create = constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW;
export const dataName = (id: string): string => `${id}.data`;
export const infoName = (id: string): string => `${id}.json`;
export const offsetName = (id: string): string => `${id}.offset`;
const longestInfo = 32 * 1024;

/** The folder of unfinished uploads, made where it is missing. Its owner alone may look into it. */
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

/** The files of a new upload. Its data are made last: an upload without them never was. */
export async function createUpload(folder: HeldFolder, id: string, info: UploadInfo): Promise<void> {
  await writeInfo(folder, id, info);
  await writeOffset(folder, id, 0);
  // Only its owner gets into the folder; the file keeps these rights (and the umask's) when it has its name.
  await (await open(folder.at(dataName(id)), constants.O_WRONLY | create, 0o666)).close();
}

export async function readInfo(folder: HeldFolder, id: string): Promise<UploadInfo> {
  const text = await readSmall(folder, infoName(id)).catch((thrown: unknown) => {
    if (errnoOf(thrown) === 'ENOENT') throw new WebRefusal('upload-unknown', {}, {cause: thrown});
    throw thrown;
  });
  // The user could write into it: whatever is no info of ours is no upload.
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
 * How far the data are known to lie on the storage. The file's length would not do: after a power failure later pieces may have arrived
 * and earlier ones not (Gluster's write-behind sends them side by side), so only what a sync confirmed counts.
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
    const {bytesRead, buffer} = await handle.read(Buffer.alloc(longestInfo), 0, longestInfo, 0);
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await handle.close();
  }
}

/** Whoever reads sees the old text or the new one, also after a power failure. */
async function replaceFile(folder: HeldFolder, name: string, text: string): Promise<void> {
  // Never the same name twice: what was left where the storage was full would refuse every later one of this process.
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

// Takes away what nobody goes on with in the folder of uploads: bounded by age and by number, by the user's own process and rights.

/** Answers for clients whose last answer was lost: they ask again within minutes, and ask for the newest. */
export const settledLifeMs = 24 * 60 * 60 * 1000;
export const mostSettled = 200;
/** Half-written notes of a process that ended in the middle: a living one needs them for milliseconds. */
const brokenLifeMs = 60 * 60 * 1000;
/** The owner may fill the folder with whatever; a request looks at no more of it than this. */
const mostNames = 20_000;

const ownName = /^([0-9a-f]{32})\.(data|json|offset)$/;
const brokenName = /^[0-9a-f]{32}\.(?:json|offset)\.\d{1,10}\.new$/;

type Found = {
  /** Ids that have data: not complete. */
  readonly unfinished: readonly string[];
  /** Ids without data: placed, or broken off before they began. */
  readonly settled: readonly string[];
  readonly broken: readonly string[];
};

/** Resolves to the ids that are left and not complete. An upload lives from the last piece that came. */
export async function sweepUploads(folder: HeldFolder, now: number): Promise<readonly string[]> {
  const {unfinished, settled, broken} = await namesIn(folder);
  for (const name of broken) {
    const touched = await touchedAt(folder, [name]);
    if (touched !== null && now - touched > brokenLifeMs) await unlinkIfThere(folder, name);
  }
  await sweepSettled(folder, settled, now);
  const left: string[] = [];
  for (const id of unfinished) {
    if (await isOver(folder, id, now)) await removeUpload(folder, id);
    else left.push(id);
  }
  return left;
}

/** The oldest of too many go before their day is over. */
async function sweepSettled(folder: HeldFolder, ids: readonly string[], now: number): Promise<void> {
  const aged = await Promise.all(
    ids.map(async (id) => ({id, touched: (await touchedAt(folder, [offsetName(id), infoName(id)])) ?? 0})),
  );
  const newestFirst = aged.sort((a, b) => b.touched - a.touched);
  for (const [index, {id, touched}] of newestFirst.entries()) {
    if (index >= mostSettled || now - touched > settledLifeMs) await removeUpload(folder, id);
  }
}

/** The note of the offset is the youngest nearly always: while it is young nothing else is asked. */
async function isOver(folder: HeldFolder, id: string, now: number): Promise<boolean> {
  const noted = await touchedAt(folder, [offsetName(id)]);
  if (noted !== null && now - noted <= uploadLifeMs) return false;
  const touched = await lastTouched(folder, id);
  return touched !== null && now - touched > uploadLifeMs;
}

/** When something last came for it; null: nothing of it is there. */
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
    if (seen > mostNames) break;
    const [, id, end] = ownName.exec(name) ?? [];
    if (id !== undefined) ids.set(id, end === 'data' || (ids.get(id) ?? false));
    else if (brokenName.test(name)) broken.push(name);
  }
  const of = (hasData: boolean): readonly string[] => [...ids].flatMap(([id, data]) => (data === hasData ? [id] : []));
  return {unfinished: of(true), settled: of(false), broken};
}

async function unlinkIfThere(folder: HeldFolder, name: string): Promise<void> {
  await unlink(folder.at(name)).catch((thrown: unknown) => {
    if (errnoOf(thrown) !== 'ENOENT') throw thrown;
  });
}
