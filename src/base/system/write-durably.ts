// Replaces a file so that it survives a power failure.

import {randomUUID} from 'node:crypto';
import {chmod, chown, open, rename, rm, writeFile} from 'node:fs/promises';
import {dirname} from 'node:path';

/** By default only the owner can read the file. The umask does not apply to `mode`. */
type Access = {readonly mode?: number; readonly gid?: number};

/** After it resolves the file is complete on disk. Before that, the path has its old content or none. */
export async function writeDurably(path: string, content: Buffer | string, {mode, gid}: Access = {}): Promise<void> {
  const partial = `${path}.${randomUUID()}.partial`;
  try {
    await writeFile(partial, content, {flag: 'wx', mode: 0o600, flush: true});
    if (gid !== undefined) await chown(partial, -1, gid);
    if (mode !== undefined) await chmod(partial, mode);
    await rename(partial, path);
  } catch (thrown) {
    await rm(partial, {force: true});
    throw thrown;
  }
  await syncDirectory(dirname(path));
}

/** A new or renamed file keeps its name after a power failure only if its directory is synced. */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path);
  await directory.sync().finally(() => directory.close());
}
