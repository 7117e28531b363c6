// Where templates are stored. Each owner has a directory, named by the UID, which only root can create. The work for one
// directory is limited, so no user's files can hide those of another.

import type {Stats} from 'node:fs';
import {chown, lstat, mkdir} from 'node:fs/promises';
import {join} from 'node:path';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {appDirectories} from '../../base/core/web/apps.ts';
import type {UnixAccount} from '../helpers/user/unix-account.ts';
import type {WebSettings} from '../settings.ts';
import {ifAbsent, listUserDirectory} from './user-files.ts';

export const maxEntriesPerOwner = 1000;
const maxOwners = 100_000;

export function templatesFolder({files}: WebSettings): string {
  return appDirectories(files.appsParent ?? files.mount).templates;
}

/** Runs as root. On a file server that maps root to another user, users create their directories themselves. */
export async function createOwnerFolder(settings: WebSettings, {uid, gid}: UnixAccount): Promise<void> {
  if (settings.apps === undefined) return;
  const common = await lstat(templatesFolder(settings)).catch(ifAbsent);
  if (common?.uid !== 0 || (common.mode & 0o022) !== 0) return;
  const folder = join(templatesFolder(settings), String(uid));
  if ((await lstat(folder).catch(ifAbsent))?.uid === uid) return;
  try {
    await mkdir(folder, {recursive: true, mode: 0o700});
    await chown(folder, uid, gid);
  } catch (thrown) {
    // The user must still be able to delete files from a volume that is full or has lost its quorum.
    if (!['ENOSPC', 'EDQUOT', 'EROFS'].includes(systemCode(thrown) ?? '')) throw thrown;
  }
}

/** Each owner chooses the IDs of their templates, so the ID of another user's template begins with the owner's UID. */
export function offeredId(id: string, {uid: owner}: Stats, reader: number): string {
  return owner === reader ? id : `${owner}-${id}`;
}

/**
 * The places of one template, by its offered ID. The second is where version 0.1.0 stored it, and where it stays on a
 * file server that does not let root move it.
 */
export function filesOfTemplate(folder: string, offered: string, reader: number): readonly string[] {
  const [, owner = String(reader), id] = /^(?:(\d+)-)?([0-9a-f]{16})$/.exec(offered) ?? [];
  return id === undefined ? [] : [join(folder, owner, `${id}.json`), join(folder, `${id}.json`)];
}

/** Lists the files of all owners who share templates, and tells whether the reader's own directory was read whole. */
export async function listTemplateFiles(
  folder: string,
  reader: number,
): Promise<{readonly files: readonly string[]; readonly isOwnComplete: boolean}> {
  const {names} = await listUserDirectory(folder, maxOwners);
  const isOwner = (name: string): boolean => /^\d+$/.test(name);
  const owners = await mapConcurrently(names.filter(isOwner), async (owner) => ({
    owner,
    ...(await listUserDirectory(join(folder, owner), maxEntriesPerOwner)),
  }));
  return {
    files: [
      ...names.filter((name) => !isOwner(name)).map((name) => join(folder, name)),
      ...owners.flatMap((each) => each.names.map((name) => join(folder, each.owner, name))),
    ],
    isOwnComplete: owners.every(({owner, isComplete}) => isComplete || owner !== String(reader)),
  };
}
