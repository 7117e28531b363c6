// Stores and deletes the user's own templates.

import {chmod, lstat, mkdir, rm} from 'node:fs/promises';
import {dirname} from 'node:path';
import {writeDurably} from '../../base/system/write-durably.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AppUser} from './requests.ts';
import {filesOfTemplate, templatesFolder} from './template-files.ts';
import {ifAbsent} from './user-files.ts';

/** `sharedWith` is the ID of a group. Throws `template-foreign` if another user owns the user's directory. */
export async function writeTemplate(user: AppUser, id: string, text: string, sharedWith: number | null): Promise<void> {
  const {uid, gid} = user.account;
  const [file = '', ...former] = filesOfTemplate(templatesFolder(user.settings), id, uid);
  await mkdir(dirname(file), {recursive: true, mode: 0o700});
  if ((await lstat(dirname(file))).uid !== uid) throw new WebRefusal('template-foreign');
  if (sharedWith !== null) await chmod(dirname(file), 0o755);
  await writeDurably(file, text, {gid: sharedWith ?? gid, mode: sharedWith === null ? 0o600 : 0o640});
  await removeOwn(former, uid);
}

export async function removeTemplate({settings, account}: AppUser, id: string): Promise<null> {
  await removeOwn(filesOfTemplate(templatesFolder(settings), id, account.uid), account.uid);
  return null;
}

async function removeOwn(files: readonly string[], uid: number): Promise<void> {
  for (const file of files) if ((await lstat(file).catch(ifAbsent))?.uid === uid) await rm(file, {force: true});
}
