// Prompts for the sudo password once per account, for all hosts, and keeps it in memory.

import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';

export type AskPassword = (prompt: Text, isFirstTry: boolean) => Promise<Secret>;

/** Tests the password on the first host that needs it. Rejects if it could not be tested. */
export type VerifyPassword = (password: Secret) => Promise<boolean>;

/** The same as sudo's passwd_tries. More attempts could lock the account (pam_faillock). */
const maxPasswordAttempts = 3;

export class SudoPasswords {
  readonly #ask: AskPassword | undefined;
  readonly #known = new Map<string, Promise<Secret>>();

  constructor(ask: AskPassword | undefined) {
    this.#ask = ask;
  }

  /**
   * Returns the account's password, verified on one host. Concurrent callers share one prompt. Rejects with `auth` if
   * there is no way to prompt. After a declined prompt or wrong passwords, it keeps rejecting until hpcha-tui is
   * restarted.
   */
  of(user: string, where: string, verify: VerifyPassword): Promise<Secret> {
    const known = this.#known.get(user);
    if (known !== undefined) return known;
    const acquiring = this.#acquire(user, where, verify);
    this.#known.set(user, acquiring);
    acquiring.catch((error: unknown) => {
      // The password could not be tested, for example because the host went down. It may still be correct.
      if (!(error instanceof HpchaError) || error.code !== 'auth') this.#known.delete(user);
    });
    return acquiring;
  }

  async #acquire(user: string, where: string, verify: VerifyPassword): Promise<Secret> {
    for (let round = 1; round <= maxPasswordAttempts; round += 1) {
      const password = await this.#askOnce(user, where, round);
      if (await verify(password)) return password;
    }
    throw new HpchaError({
      code: 'auth',
      where,
      what: t('sudo rejected the password for {user} {count} times', {user, count: maxPasswordAttempts}),
      hint: t('run the command again and re-enter the password'),
    });
  }

  async #askOnce(user: string, where: string, round: number): Promise<Secret> {
    const hint = t('run this in a terminal, or allow passwordless sudo: add {rule} to /etc/sudoers.d/hpcha', {
      rule: `${user} ALL=(ALL:ALL) NOPASSWD: ALL`,
    });
    if (this.#ask === undefined) {
      throw new HpchaError({
        code: 'auth',
        where,
        what: t('sudo requires the password for {user}, but there is no terminal to prompt on', {user}),
        hint,
      });
    }
    try {
      return await this.#ask(
        round === 1
          ? t('sudo password for {user}: ', {user})
          : t('Incorrect password. sudo password for {user}: ', {user}),
        round === 1,
      );
    } catch (error) {
      throw new HpchaError({
        code: 'auth',
        where,
        what: t('no sudo password was entered for {user}: {why}', {user, why: messageOf(error)}),
        hint,
      });
    }
  }
}
