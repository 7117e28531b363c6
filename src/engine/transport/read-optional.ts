// Reads a local file that may be missing.

import {readFile} from 'node:fs/promises';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';

/** Returns the file's text, or undefined if it does not exist. Throws `config` if it cannot be read. */
export async function readOptional(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    const code = systemCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('cannot be read: {why}', {why: messageOf(error)}),
      cause: error,
    });
  }
}
