// Answers the password prompts of sudo: first with a known password, then by asking the operator.

import {sshPasswordOf} from '../config/legacy/ssh-password.ts';
import type {LoadedConfig} from '../config/load.ts';
import type {Language} from '../core/message.ts';
import {translate} from '../core/message.ts';
import {Secret} from '../core/secret.ts';
import type {AskPassword} from '../transport/root-rights.ts';
import type {CliIo} from './io.ts';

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
