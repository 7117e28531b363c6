// Writes a file that contains passwords.

import {randomBytes} from 'node:crypto';
import {open, rename, rm} from 'node:fs/promises';
import {HpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';

/** Creates the file with mode 0600. With `force`, an existing file is replaced atomically. */
export async function writePrivate(
  path: string,
  text: string,
  force: boolean,
  hintIfExists: Text = t('use --output OTHER.yaml, or --force to overwrite the file'),
): Promise<void> {
  const partial = force ? `${path}.${randomBytes(4).toString('hex')}` : path;
  const handle = await open(partial, 'wx', 0o600).catch((cause: unknown) => {
    const exists = cause instanceof Error && 'code' in cause && cause.code === 'EEXIST';
    throw new HpchaError({
      code: exists ? 'refused' : 'config',
      where: path,
      what: exists ? t('the file already exists; nothing was changed') : t('cannot write the file'),
      hint: exists ? hintIfExists : t('choose a directory for which you have write permission'),
      cause,
    });
  });
  try {
    await handle.writeFile(text);
    await handle.sync();
    await handle.close();
    if (force) await rename(partial, path);
  } catch (error) {
    await rm(partial, {force: true});
    throw error;
  }
}
