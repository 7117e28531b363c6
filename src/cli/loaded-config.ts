// Says on stderr what the configuration's checker warns of, in the reader's language.

import {sshPasswordOf} from '../config/legacy/old-file.ts';
import type {LoadedConfig} from '../config/load.ts';
import {type ConfigMessage, formatMessage} from '../config/message.ts';
import {type Language, translate} from '../core/message.ts';
import {Secret} from '../core/secret.ts';
import {t} from '../text/phrases.ts';
import type {AskPassword} from '../transport/root-rights.ts';
import type {CliIo} from './io.ts';

export function printWarnings(io: CliIo, warnings: readonly ConfigMessage[], language: Language): void {
  for (const warning of warnings)
    io.stderr(`${translate(t('warning: {what}', {what: formatMessage(warning)}), language)}\n`);
}

// Answers what sudo asks while connections are open: the password that is known already first, then a person.

/**
 * `known`: the one that the account has just logged in with; else the one in a file of the replaced scripts. Where sudo wants another, its
 * next question reaches the terminal.
 */
export function sudoAnswer(
  io: Pick<CliIo, 'ask'>,
  language: Language,
  loaded: Pick<LoadedConfig, 'sshPassword'>,
  known: Secret | null = sshPasswordOf(loaded),
): AskPassword {
  return async (prompt, isFirstTry) => {
    if (known !== null && isFirstTry) return known;
    return new Secret(await io.ask(translate(prompt, language), {hidden: true}));
  };
}
