// Runs commands as root on one host: directly when logged in as root, else through sudo.

import {randomBytes} from 'node:crypto';
import {programText} from '../assets.ts';
import type {SshConfig} from '../config/schema.ts';
import {type Argv, withConstants} from '../core/argv.ts';
import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import type {Secret} from '../core/secret.ts';
import {t} from '../text/phrases.ts';
import {withEnvironment} from './command.ts';
import {lastOutput, messageOf, timeoutError, waitFor} from './errors.ts';
import type {ExecRequest, Link, RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';

/** A password check may hash for a while (yescrypt) and PAM may delay a refusal by two seconds. */
const passwordCheckMs = 10_000;
/** So long a question may stand unanswered for one who waits for it. */
const questionMs = 5 * 60_000;
/** The guard's exit code when sudo did not take the password off stdin. */
const notTaken = 97;

export type RootRequest = ExecRequest & {
  /** Another account than root. */
  readonly user?: string;
  /**
   * `listed`: sent as exactly this argv, so that the sudoers file of a restricted account can list it (looks).
   * `any`: for accounts that may run anything as root; a password then never reaches the command's stdin.
   */
  readonly as: 'listed' | 'any';
};

export class RootRights {
  /** `direct`: logged in as root. */
  readonly kind: 'direct' | 'sudo';
  readonly #link: Link;
  readonly #passwords: SudoPasswords;
  /** Commands for which sudo wants a password; a restricted account may need it for some and not for others. */
  readonly #withPassword = new Set<string>();
  #password: Promise<Secret> | undefined;

  constructor(link: Link, become: SshConfig['become'], passwords: SudoPasswords) {
    this.#link = link;
    this.#passwords = passwords;
    this.kind = become === 'none' || (become === 'auto' && link.user === 'root') ? 'direct' : 'sudo';
  }

  /** The words for a command that needs no password; what a batch of looks puts before a privileged one. */
  words(argv: Argv, user?: string): Argv {
    if (this.kind === 'sudo')
      return user === undefined ? ['sudo', '-n', '--', ...argv] : ['sudo', '-n', '-u', user, '--', ...argv];
    return user === undefined ? argv : ['runuser', '-u', user, '--', ...argv];
  }

  /** Whether this very look was refused without a password before. */
  needsPassword(argv: Argv): boolean {
    return this.#withPassword.has(keyOf(argv));
  }

  /** Runs it without a password where sudo allows that, else with one. `wrap` puts the deadline around it. Rejects with `auth` when sudo refuses. */
  async run(
    request: RootRequest,
    signal: AbortSignal,
    wrap: (argv: Argv) => Argv = withEnvironment,
  ): Promise<RawOutput> {
    const {argv, user} = request;
    if (this.kind === 'direct') return this.#link.exec({...request, argv: wrap(this.words(argv, user))}, signal);
    const key = request.as === 'any' ? anything : keyOf(argv);
    if (!this.#withPassword.has(key)) {
      const output = await this.#link.exec({...request, argv: wrap(this.words(argv, user))}, signal);
      const refusal = sudoRefusal(output);
      if (refusal === undefined) return output;
      if (refusal.kind === 'denied') throw this.denied(argv, refusal.output);
      this.#withPassword.add(key);
    }
    return this.#runWithPassword(request, signal, wrap);
  }

  /** Resolves when the password is known and was seen to be right here: a person may have to type it first. Rejects with `auth`. */
  async ready(signal: AbortSignal): Promise<void> {
    await this.#passwordFor(signal);
  }

  /**
   * How a program is started that goes on reading its stdin, as root where sudo wants a password: its words, and what its stdin has to
   * begin with. Rejects with `auth` where there is no password.
   */
  async opening(argv: Argv, signal: AbortSignal): Promise<{readonly argv: Argv; readonly stdin: string}> {
    const password = await this.#passwordFor(signal);
    const nonce = randomBytes(12).toString('hex');
    return {argv: withEnvironment(guarded([], nonce, argv)), stdin: `${password.reveal()}\n${nonce}\n`};
  }

  /** sudo's rules do not let this account run that command. */
  denied(argv: Argv, output: string): HpchaError {
    return new HpchaError({
      code: 'auth',
      where: this.#link.host,
      what: t('sudo does not allow {user} to run {command}: {said}', {
        user: this.#link.user,
        command: argv.join(' ').slice(0, 200),
        said: output,
      }),
      hint: t('add the command to the sudoers rules for this account'),
    });
  }

  async #runWithPassword(request: RootRequest, signal: AbortSignal, wrap: (argv: Argv) => Argv): Promise<RawOutput> {
    const password = await this.#passwordFor(signal);
    const {argv, user, stdin} = request;
    const account = user === undefined ? [] : ['-u', user];
    if (request.as === 'listed') {
      const args: Argv = ['sudo', ...askForPassword, ...account, '--', ...argv];
      return this.#checked(
        argv,
        await this.#link.exec({...request, argv: wrap(args), stdin: `${password.reveal()}\n`}, signal),
      );
    }
    const nonce = randomBytes(12).toString('hex');
    const head = `${password.reveal()}\n${nonce}\n`;
    const payload = Buffer.isBuffer(stdin) ? Buffer.concat([Buffer.from(head), stdin]) : head + (stdin ?? '');
    const words = wrap(guarded(account, nonce, argv));
    return this.#checked(argv, await this.#link.exec({...request, argv: words, stdin: payload}, signal));
  }

  #checked(argv: Argv, output: RawOutput): RawOutput {
    const refusal = sudoRefusal(output);
    if (refusal !== undefined) throw this.denied(argv, refusal.output);
    if (output.exitCode !== notTaken || !cleanBytes(output.stderr).includes(guardArgs)) return output;
    throw new HpchaError({
      code: 'auth',
      where: this.#link.host,
      what: t('sudo no longer prompts for the password that it required earlier, so {command} was not run', {
        command: argv[0],
      }),
    });
  }

  /** The password, seen to be right on this host before any payload is sent: a wrong one would eat the payload's lines as further tries. */
  async #passwordFor(signal: AbortSignal): Promise<Secret> {
    this.#password ??= this.#acquire();
    const {host} = this.#link;
    const onTimeout = (): HpchaError => timeoutError(host, t('waiting for the sudo password'), questionMs);
    return waitFor({signal, timeoutMs: questionMs, where: host, onTimeout}, this.#password);
  }

  /** Goes on when the caller gives up: typing takes longer than a look may. */
  #acquire(): Promise<Secret> {
    const {user, host} = this.#link;
    let tried: Secret | undefined;
    const verify = async (password: Secret): Promise<boolean> => {
      tried = password;
      return this.#verify(password);
    };
    const acquired = this.#passwords.of(user, host, verify).then(async (password) => {
      if (password === tried || (await this.#verify(password))) return password;
      throw new HpchaError({
        code: 'auth',
        where: host,
        what: t('sudo rejected the password for {user}, although another host accepted it', {user}),
        hint: t('set the same password for this account on all hosts, or allow passwordless sudo'),
      });
    });
    acquired.catch((error: unknown) => {
      // Only a password that was refused is remembered as wrong: repeating it every two seconds would lock the account (pam_faillock).
      if (!isHpchaError(error) || error.code !== 'auth') this.#password = undefined;
    });
    return acquired;
  }

  async #verify(password: Secret): Promise<boolean> {
    // Not `sudo -v`: that asks for no password where all that the account may run needs none, and would call any word right.
    const argv = withEnvironment(['sudo', ...askForPassword, '--', 'true']);
    const request = {argv, stdin: `${password.reveal()}\n`, timeoutMs: passwordCheckMs};
    const output = await this.#link.exec(request, new AbortController().signal);
    const {user, host} = this.#link;
    // sudo asks for the password first, and only then says that it would do nothing for that account.
    if (/may not run sudo|not in the sudoers file/i.test(cleanBytes(output.stderr))) {
      throw new HpchaError({
        code: 'auth',
        where: host,
        what: t('{user} cannot become root: the account is not in the sudoers file', {user}),
        hint: t(
          'as root on that host, run usermod -aG sudo {user} (RHEL: wheel), or set ssh.user to an account with sudo privileges',
          {user},
        ),
      });
    }
    // sudo checks the password before it says that an account may not run this one.
    return output.exitCode === 0 || /not allowed to execute/i.test(cleanBytes(output.stderr));
  }
}

/** The key of all commands that are not listed ones: they need the right to run anything, with or without a password. */
const anything = '\0any';

const guardArgs = 'hpcha: the password was not taken';

/** Runs the command only if the line after the password is the first one left on stdin; `read` takes it byte by byte and no further. */
const payloadGuard = withConstants(programText('transport/after-password.sh'), {guardArgs, notTaken});

/** -k: the password is asked for whatever was cached, so that exactly one line of stdin is always sudo's. */
const askForPassword = ['-k', '-S', '-p', ''] as const;

function guarded(account: readonly string[], nonce: string, argv: Argv): Argv {
  return ['sudo', ...askForPassword, ...account, '--', 'sh', '-c', payloadGuard, 'sh', nonce, ...argv];
}

type SudoRefusal = {readonly kind: 'password' | 'denied'; readonly output: string};

/** Tells sudo's own refusal from an exit 1 of the command it ran. Messages are in English because LC_ALL is set. */
export function sudoRefusal(output: RawOutput): SudoRefusal | undefined {
  if (output.exitCode !== 1) return undefined;
  const printed = cleanBytes(output.stderr);
  if (/^sudo: (a password is required|a terminal is required|interactive authentication is required)/im.test(printed)) {
    return {kind: 'password', output: lastOutput(printed)};
  }
  const denied =
    /^(Sorry, (user|try again)|sudo: .*(not allowed|may not run|no valid sudoers|incorrect password|unable to initialize)|\S+ is not (in the sudoers file|allowed to))/im;
  return denied.test(printed) ? {kind: 'denied', output: lastOutput(printed)} : undefined;
}

function keyOf(argv: Argv): string {
  return argv.join('\0');
}

// Asks the operator for the password that sudo wants, once for all hosts of the same account, and keeps it in memory.

export type AskPassword = (prompt: Text, isFirstTry: boolean) => Promise<Secret>;

/** Tries it on the host that needs it first. Rejects when it could not be tried. */
export type VerifyPassword = (password: Secret) => Promise<boolean>;

/** As often as sudo itself asks (passwd_tries); more could lock the account (pam_faillock). */
const tries = 3;

export class SudoPasswords {
  readonly #ask: AskPassword | undefined;
  readonly #known = new Map<string, Promise<Secret>>();

  constructor(ask: AskPassword | undefined) {
    this.#ask = ask;
  }

  /**
   * The account's password, seen to be right on one host. Hosts that need it at once share one question. Rejects with `auth` where
   * nobody can be asked, and, until the program is started anew, after a question that was declined or answered wrongly.
   */
  of(user: string, where: string, verify: VerifyPassword): Promise<Secret> {
    const known = this.#known.get(user);
    if (known !== undefined) return known;
    const asked = this.#acquire(user, where, verify);
    this.#known.set(user, asked);
    asked.catch((error: unknown) => {
      // It could not be tried (the host went away): that says nothing about the password.
      if (!(error instanceof HpchaError) || error.code !== 'auth') this.#known.delete(user);
    });
    return asked;
  }

  async #acquire(user: string, where: string, verify: VerifyPassword): Promise<Secret> {
    for (let round = 1; round <= tries; round += 1) {
      const password = await this.#askOnce(user, where, round);
      if (await verify(password)) return password;
    }
    throw new HpchaError({
      code: 'auth',
      where,
      what: t('sudo rejected the password for {user} {count} times', {user, count: tries}),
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
