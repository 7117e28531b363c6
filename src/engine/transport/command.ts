// Wraps every remote command in a fixed locale and PATH, and in a deadline that the host enforces.

import {type Argv, describeArgv} from '../../base/core/argv.ts';
import {HpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {t} from '../../base/text/phrases.ts';
import {inSeconds, lastOutput} from './errors.ts';
import type {Output} from './host.ts';
import type {RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';

/** Untranslated UTF-8 output can be parsed. Root's PATH is needed for `ip` and `gluster`, which other accounts lack. */
export const environmentArgs = [
  'LC_ALL=C.UTF-8',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
] as const;

export function withEnvironment(argv: Argv): Argv {
  return ['env', ...environmentArgs, ...argv];
}

/** The host sends TERM after `timeoutMs` and KILL `graceSeconds` later (timeout(1)), even if the connection is lost. */
export function withDeadline(argv: Argv, timeoutMs: number, graceSeconds = 1): Argv {
  return ['timeout', '-k', String(graceSeconds), String(timeoutMs / 1000), ...argv];
}

/** The channel's time beyond the command's deadline. It covers the grace period before KILL and a round trip. */
export const channelGraceMs = 1500;

/**
 * Throws `bug` if an argument contains NUL, or the program starts with a dash and would be an option of its wrapper.
 */
export function checkArgv(argv: Argv, where: string): void {
  const wrong = argv.some((word) => word.includes('\0')) || argv[0] === '' || argv[0].startsWith('-');
  if (wrong) throw new HpchaError({code: 'bug', where, what: `invalid command: ${JSON.stringify(argv)}`});
}

/** Converts raw output to sanitised text. */
export function toOutput(raw: RawOutput): Output {
  return {...raw, stdout: cleanBytes(raw.stdout), stderr: cleanBytes(raw.stderr)};
}

/**
 * Returns the output if the exit code is one that the command accepts, and throws otherwise. A failure must never look
 * like empty output.
 */
export function acceptedOutput(command: ReadCommand, raw: RawOutput, where: string): Output {
  const output = toOutput(raw);
  if ((command.acceptedExitCodes ?? [0]).includes(output.exitCode)) return output;
  throw readFailure(command, output, where);
}

/** A command of ordinary length stays whole, because its last argument is often the path that hangs. */
export function abbreviateCommand(argv: Argv): string {
  const whole = describeArgv(argv);
  return whole.length <= 200 ? whole : `${whole.slice(0, 50).replace(/\s+\S*$/, '')} …`;
}

export function readFailure(readCommand: ReadCommand, output: Output, where: string): HpchaError {
  const command = abbreviateCommand(readCommand.argv);
  const program = readCommand.argv[0];
  const printed = lastOutput(output.stderr);
  const tail = printed === '' ? '' : `: ${printed}`;
  if (isTimeoutExit(readCommand, output)) return readTimeout(readCommand, where);
  if (output.exitCode === 127 || (output.exitCode === 1 && /^sudo: .*command not found/m.test(output.stderr))) {
    return new HpchaError({
      code: 'missing',
      where,
      what: concat`${t('command not found: {name}', {name: program})}${tail}`,
    });
  }
  return new HpchaError({
    code: 'command',
    where,
    what: concat`${t('{command} exited with code {code}', {command, code: output.exitCode})}${tail}`,
  });
}

export function readTimeout(command: ReadCommand, where: string): HpchaError {
  return new HpchaError({
    code: 'timeout',
    where,
    what: t('{place} did not respond within {seconds} s', {
      place: abbreviateCommand(command.argv),
      seconds: inSeconds(command.timeoutMs),
    }),
  });
}

/** timeout(1) exits with 124, or 137 after KILL. A command's own 124 is recognised by arriving before the deadline. */
function isTimeoutExit(command: ReadCommand, output: Output): boolean {
  const isKillExitCode = output.exitCode === 124 || output.exitCode === 137 || output.exitCode === 143;
  return isKillExitCode && output.tookMs >= command.timeoutMs * 0.95;
}
