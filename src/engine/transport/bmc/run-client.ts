// Runs a local program that talks to a BMC. Passwords go through its environment or stdin, never through its arguments.

import type {Argv} from '../../../base/core/argv.ts';
import type {HpchaError} from '../../../base/core/error.ts';
import {t} from '../../../base/text/phrases.ts';
import {abortError} from '../errors.ts';
import {bmcError, bmcTimeout, bmcTimeoutMs, quoteOutput} from './bmc.ts';

export type ClientCall = {
  readonly host: string;
  readonly argv: Argv;
  /** The Debian package that contains the program. */
  readonly package: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
};

export type ClientResult = {
  readonly exitCode: number | undefined;
  readonly stdout: string;
  /** The error to throw if the result is not one that the caller expects. */
  readonly failure: () => HpchaError;
};

export async function runClient(call: ClientCall, signal: AbortSignal): Promise<ClientResult> {
  const {runProcess} = await import('../../../base/system/run-process.ts');
  const {host, input = ''} = call;
  const [program] = call.argv;
  // Fence agents are installed in /usr/sbin, which is not in the PATH of ordinary users.
  const env = {PATH: `${process.env['PATH'] ?? '/usr/bin'}:/usr/sbin`, LC_ALL: 'C', ...call.env};
  const limits = {timeout: bmcTimeoutMs, cancelSignal: signal, killSignal: 'SIGKILL', maxBuffer: 65_536} as const;
  const result = await runProcess(call.argv, {env, input, ...limits});
  if (result.code === 'ENOENT')
    throw bmcError(
      host,
      'missing',
      t('{program} is not installed on this host', {program}),
      `apt-get install ${call.package}`,
    );
  if (result.isCanceled) throw abortError(signal, host);
  if (result.timedOut) throw bmcTimeout(host);
  const {exitCode, stdout, stderr, shortMessage = ''} = result;
  const printed = quoteOutput(`${stdout}\n${stderr}`) || shortMessage || t('no output');
  return {exitCode, stdout, failure: () => bmcError(host, 'command', printed)};
}
