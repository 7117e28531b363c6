// Runs commands as root on one host: directly for a root login, and otherwise through sudo.

import {randomBytes} from 'node:crypto';
import {programText} from '../../assets.ts';
import type {Argv} from '../../base/core/argv.ts';
import {withConstants} from '../../base/core/argv.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import type {SshConfig} from '../config/schema.ts';
import {abbreviateCommand, withEnvironment} from './command.ts';
import {waitFor} from './deadlines.ts';
import {lastOutput, timeoutError} from './errors.ts';
import type {ExecRequest, Link, RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';
import type {SudoPasswords} from './sudo-passwords.ts';

/** Hashing the password may be slow (yescrypt), and PAM may delay a refusal by two seconds. */
const passwordCheckMs = 10_000;
/** How long a caller waits for the operator to enter the password. */
const passwordPromptTimeoutMs = 5 * 60_000;
/** The guard's exit code if sudo did not consume the password from stdin. */
const notTaken = 97;

export type RootRequest = ExecRequest & {
  /** The account to run as, if not root. */
  readonly user?: string;
  /**
   * `listed` sends exactly this argv, so that it matches the sudoers rule of a restricted account. Read commands use
   * it. `any` requires full sudo privileges, and guarantees that the password never reaches the command's stdin.
   */
  readonly as: 'listed' | 'any';
};

export class RootAccess {
  /** `direct` means that the login user is root. */
  readonly kind: 'direct' | 'sudo';
  readonly #link: Link;
  readonly #passwords: SudoPasswords;
  /** The commands for which sudo requires a password. A restricted account may need it for only some commands. */
  readonly #withPassword = new Set<string>();
  #password: Promise<Secret> | undefined;

  constructor(link: Link, become: SshConfig['become'], passwords: SudoPasswords) {
    this.#link = link;
    this.#passwords = passwords;
    this.kind = become === 'none' || (become === 'auto' && link.user === 'root') ? 'direct' : 'sudo';
  }

  /** Returns the argv that runs a command as root, or as `user`, without a password. */
  asRoot(argv: Argv, user?: string): Argv {
    if (this.kind === 'sudo')
      return user === undefined ? ['sudo', '-n', '--', ...argv] : ['sudo', '-n', '-u', user, '--', ...argv];
    return user === undefined ? argv : ['runuser', '-u', user, '--', ...argv];
  }

  /** Whether sudo has already required a password for this exact command. */
  needsPassword(argv: Argv): boolean {
    return this.#withPassword.has(keyOf(argv));
  }

  /**
   * Runs the command without a password if sudo allows that, and otherwise with one. `wrap` adds the environment and
   * the deadline. Rejects with `auth` if sudo refuses.
   */
  async run(
    request: RootRequest,
    signal: AbortSignal,
    wrap: (argv: Argv) => Argv = withEnvironment,
  ): Promise<RawOutput> {
    const {argv, user} = request;
    if (this.kind === 'direct') return this.#link.exec({...request, argv: wrap(this.asRoot(argv, user))}, signal);
    const key = request.as === 'any' ? unlistedCommandsKey : keyOf(argv);
    if (!this.#withPassword.has(key)) {
      const output = await this.#link.exec({...request, argv: wrap(this.asRoot(argv, user))}, signal);
      const refusal = sudoRefusal(output);
      if (refusal === undefined) return output;
      if (refusal.kind === 'denied') throw this.denied(argv, refusal.output);
      this.#withPassword.add(key);
    }
    return this.#runWithPassword(request, signal, wrap);
  }

  /** Resolves once the password has been entered and verified on this host. Rejects with `auth`. */
  async ready(signal: AbortSignal): Promise<void> {
    await this.#passwordFor(signal);
  }

  /**
   * Prepares the start, through sudo with a password, of a program that keeps reading its stdin. Returns its argv and
   * the text that stdin must begin with. Rejects with `auth` if no password is available.
   */
  async prepareLaunch(argv: Argv, signal: AbortSignal): Promise<{readonly argv: Argv; readonly stdin: string}> {
    const password = await this.#passwordFor(signal);
    const nonce = randomBytes(12).toString('hex');
    return {argv: withEnvironment(guarded([], nonce, argv)), stdin: `${password.reveal()}\n${nonce}\n`};
  }

  /** The error for a command that the sudoers rules do not allow. */
  denied(argv: Argv, output: string): HpchaError {
    return new HpchaError({
      code: 'auth',
      where: this.#link.host,
      what: t('sudo does not allow {user} to run {command}: {said}', {
        user: this.#link.user,
        command: abbreviateCommand(argv),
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
    const sudoArgv = wrap(guarded(account, nonce, argv));
    return this.#checked(argv, await this.#link.exec({...request, argv: sudoArgv, stdin: payload}, signal));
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

  /**
   * The password is verified on this host before any payload is sent. After a wrong one, sudo would read the payload's
   * lines as further attempts.
   */
  async #passwordFor(signal: AbortSignal): Promise<Secret> {
    this.#password ??= this.#acquire();
    const {host} = this.#link;
    const onTimeout = (): HpchaError => timeoutError(host, t('waiting for the sudo password'), passwordPromptTimeoutMs);
    return waitFor({signal, timeoutMs: passwordPromptTimeoutMs, where: host, onTimeout}, this.#password);
  }

  /** Continues if the caller gives up, because typing a password takes longer than a probe's timeout. */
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
      // Only a rejected password is remembered as a failure. Retrying it every two seconds would lock the account
      // (pam_faillock).
      if (!isHpchaError(error) || error.code !== 'auth') this.#password = undefined;
    });
    return acquired;
  }

  async #verify(password: Secret): Promise<boolean> {
    // `sudo -v` cannot verify it: if all of the account's rules are NOPASSWD, it accepts any password.
    const argv = withEnvironment(['sudo', ...askForPassword, '--', 'true']);
    const request = {argv, stdin: `${password.reveal()}\n`, timeoutMs: passwordCheckMs};
    const output = await this.#link.exec(request, new AbortController().signal);
    const {user, host} = this.#link;
    // sudo checks the password first, and only then reports that the account has no rules.
    // sudo-rs gives the same refusal to an account that may run only other commands.
    if (/may not run sudo|not in the sudoers file|I can't do that/i.test(cleanBytes(output.stderr))) {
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
    // "Not allowed to execute" is printed only after the password was accepted.
    return output.exitCode === 0 || /not allowed to execute/i.test(cleanBytes(output.stderr));
  }
}

/** The key for all unlisted commands. They need full sudo privileges, with or without a password. */
const unlistedCommandsKey = '\0any';

const guardArgs = 'hpcha: the password was not taken';

/**
 * Runs the command only if the next line on stdin is the nonce, which proves that sudo consumed the password. `read`
 * takes that line byte by byte and leaves the rest.
 */
const payloadGuard = withConstants(programText('transport/after-password.sh'), {guardArgs, notTaken});

/** -k ignores cached credentials, so that sudo always consumes exactly one line of stdin. */
const askForPassword = ['-k', '-S', '-p', ''] as const;

function guarded(account: readonly string[], nonce: string, argv: Argv): Argv {
  return ['sudo', ...askForPassword, ...account, '--', 'sh', '-c', payloadGuard, 'sh', nonce, ...argv];
}

type SudoRefusal = {readonly kind: 'password' | 'denied'; readonly output: string};

/** Distinguishes sudo's own refusal from exit code 1 of the command. Its messages are English because LC_ALL is set. */
export function sudoRefusal(output: RawOutput): SudoRefusal | undefined {
  if (output.exitCode !== 1) return undefined;
  const printed = cleanBytes(output.stderr);
  if (/^sudo: (a password is required|a terminal is required|interactive authentication is required)/im.test(printed)) {
    return {kind: 'password', output: lastOutput(printed)};
  }
  const denied =
    /^(Sorry, (user|try again)|sudo: .*(not allowed|may not run|no valid sudoers|incorrect password|unable to initialize|I can't do that|Authentication failed)|\S+ is not (in the sudoers file|allowed to))/im;
  return denied.test(printed) ? {kind: 'denied', output: lastOutput(printed)} : undefined;
}

function keyOf(argv: Argv): string {
  return argv.join('\0');
}
