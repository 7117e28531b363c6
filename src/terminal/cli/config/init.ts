// `config init`: creates an example configuration file.

import {randomBytes} from 'node:crypto';
import type {Language} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {configFileName} from '../../../engine/config/find-config.ts';
import type {CliIo} from '../io.ts';
import {writePrivate} from './write-private.ts';

/** Each occurrence in the template is replaced with 144 random bits, in characters that never need quoting. */
const placeholder = 'change-me';

/** The templates differ only in their comments. */
const templates: Readonly<Record<Language, string>> = {
  en: 'config/my_multihead_cluster.yaml',
  ko: 'config/my_multihead_cluster.ko.yaml',
};

/** Writes the example with mode 0600. Never overwrites a file. */
export async function runConfigInit(
  io: CliIo,
  path: string = configFileName,
  language: Language = 'en',
  adapt: (example: string) => Promise<string> = async (example) => example,
): Promise<number> {
  const example = (await import('../../../assets.ts')).templateText(templates[language]);
  const text = await adapt(example.replaceAll(placeholder, () => randomBytes(18).toString('base64url')));
  const hint = t('check it with hpcha-tui config check, or choose another name: hpcha-tui config init OTHER.yaml');
  await writePrivate(path, text, false, hint);
  io.stdout(`${t('{path} was created with mode 0600. Edit it, then run: hpcha-tui config check', {path})[language]}\n`);
  return 0;
}
