// `config import`: converts a legacy configuration file to the current format.

import {realpath} from 'node:fs/promises';
import {basename, extname, resolve} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import type {Language} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {importText} from '../../../engine/config/legacy/import-text.ts';
import {reviewFile} from '../../../engine/config/load.ts';
import type {CliIo} from '../io.ts';
import {writePrivate} from './write-private.ts';

/**
 * Never changes the original. Rejects with `config` if it has errors, and with `refused` if it is not a legacy file or
 * the output exists and `force` is not set.
 */
export async function runConfigImport(
  io: CliIo,
  old: string,
  options: {readonly output: string | undefined; readonly force: boolean; readonly language: Language},
): Promise<number> {
  const from = resolve(io.cwd, old);
  const {translation} = await reviewFile(from, io.env);
  if (translation === undefined) {
    const hint = t('no import is needed; check it with: hpcha-tui config check --config {file}', {file: old});
    throw new HpchaError({code: 'refused', where: old, what: t('the file is already in the current format'), hint});
  }
  const ending = extname(from);
  const output = options.output ?? `${from.slice(0, from.length - ending.length)}.new${ending || '.yaml'}`;
  const to = resolve(io.cwd, output);
  if ((await realpath(to).catch(() => to)) === (await realpath(from))) {
    throw new HpchaError({
      code: 'refused',
      where: output,
      what: t('the output file is the same as the input file'),
      hint: t('choose another file with --output'),
    });
  }
  await writePrivate(to, importText(translation, basename(from)), options.force);
  const created = t(
    '{path} was created with mode 0600; {old} is unchanged. Next: hpcha-tui config check --config {path}',
    {path: output, old},
  );
  io.stdout(`${created[options.language]}\n`);
  return 0;
}
