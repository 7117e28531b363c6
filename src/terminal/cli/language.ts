// Chooses the output language from `--lang` or the locale.

import type {Language} from '../../base/core/message.ts';
import type {CliIo} from './io.ts';

/** The order of precedence is `--lang`, `LC_ALL`, `LC_MESSAGES` and `LANG`. */
export function languageOf(options: {readonly lang?: Language | undefined}, env: CliIo['env']): Language {
  if (options.lang !== undefined) return options.lang;
  const locale = env['LC_ALL'] || env['LC_MESSAGES'] || env['LANG'] || '';
  return locale.startsWith('ko') ? 'ko' : 'en';
}

/** The same for unparsed arguments, which is needed when parsing itself has failed. */
export function languageOfArguments(argv: readonly string[], env: CliIo['env']): Language {
  const at = argv.indexOf('--lang');
  const given = at < 0 ? argv.find((word) => word.startsWith('--lang='))?.slice('--lang='.length) : argv[at + 1];
  return languageOf(given === 'ko' || given === 'en' ? {lang: given} : {}, env);
}
