// Stores partial uploads in the user's first root, so that any controller can resume them.

import {randomInt} from 'node:crypto';
import {constants} from 'node:fs';
import {type FileHandle, mkdir, open, rename, unlink} from 'node:fs/promises';
import * as z from 'zod';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {uploadFolderName} from '../../../files/path-rules.ts';
import {enterFolder, type HeldFolder, type Location, openFolder, outside} from './walk.ts';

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
      if (systemCode(thrown) !== 'EEXIST') throw thrown;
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
    if (systemCode(thrown) === 'ENOENT') throw new WebRefusal('upload-unknown', {}, {cause: thrown});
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
 * Reads how many bytes are known to be durable. The file size is not reliable: a file system may write chunks in
 * any order, so after a power failure later chunks can exist without earlier ones. Only synced data counts.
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
      if (systemCode(thrown) !== 'ENOENT') throw thrown;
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
