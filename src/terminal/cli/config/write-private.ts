// Writes a file that contains passwords.

import {open, rm} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {syncDirectory, writeDurably} from '../../../base/system/write-durably.ts';
import {t} from '../../../base/text/phrases.ts';

/** Creates the file with mode 0600. With `force`, an existing file is replaced atomically. */
export async function writePrivate(
  path: string,
  text: Buffer | string,
  force: boolean,
  hintIfExists: Text = t('use --output OTHER.yaml, or --force to overwrite the file'),
): Promise<void> {
  try {
    await (force ? writeDurably(path, text) : createDurably(path, text));
  } catch (cause) {
    const isOpenError = cause instanceof Error && 'syscall' in cause && cause.syscall === 'open';
    if (!isOpenError) throw cause;
    const exists = systemCode(cause) === 'EEXIST';
    throw new HpchaError({
      code: exists ? 'refused' : 'config',
      where: path,
      what: exists ? t('the file already exists; nothing was changed') : t('cannot write the file'),
      hint: exists ? hintIfExists : t('choose a directory for which you have write permission'),
      cause,
    });
  }
}

async function createDurably(path: string, text: Buffer | string): Promise<void> {
  const handle = await open(path, 'wx', 0o600);
  try {
    await handle.writeFile(text);
    await handle.sync();
  } catch (error) {
    await rm(path, {force: true});
    throw error;
  } finally {
    await handle.close();
  }
  await syncDirectory(dirname(path));
}
