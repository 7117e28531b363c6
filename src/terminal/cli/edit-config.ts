// Opens the configuration file for editing, for `config absorb` and the `node` commands.

import {readFile, realpath} from 'node:fs/promises';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {absorbText} from '../../base/text/commands.ts';
import {reviewConfig} from '../../engine/config/load.ts';
import {bytesOfText, textOfBytes} from '../../engine/transport/lossless-text.ts';
import {writePrivate} from './config/write-private.ts';
import type {CliIo} from './io.ts';

export type EditableConfig = {
  readonly file: string;
  readonly text: string;
  /** The path at which `write` saves the previous version. */
  readonly before: string;
  write(text: string): Promise<void>;
};

/** Rejects with `refused` for a legacy file. */
export async function editableConfig(io: CliIo, path: string, language: Language): Promise<EditableConfig> {
  const file = await realpath(path);
  // A comment in another encoding is written back unchanged.
  const text = textOfBytes(await readFile(file)).replace(/^\ufeff/, '');
  if (reviewConfig(file, text, io.env).translation !== undefined)
    throw new HpchaError({
      code: 'refused',
      where: file,
      what: absorbText(language, 'old'),
      hint: `hpcha-tui config import ${file}`,
    });
  const before = `${file}.before`;
  return {
    file,
    text,
    before,
    async write(next) {
      await writeDurably(before, await readFile(file));
      await writePrivate(file, bytesOfText(next), true);
    },
  };
}
