// Answers the password prompts of sudo: first with a known password, then by asking the operator.

import type {Language} from '../../base/core/message.ts';
import {translate} from '../../base/core/message.ts';
import {Secret} from '../../base/core/secret.ts';
import {sshPasswordOf} from '../../engine/config/legacy/ssh-password.ts';
import type {LoadedConfig} from '../../engine/config/load.ts';
import type {AskPassword} from '../../engine/transport/sudo-passwords.ts';
import type {CliIo} from './io.ts';

/**
 * `known` is the password that the account just logged in with, or the one in a legacy file. If sudo rejects it, the
 * operator is prompted.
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
