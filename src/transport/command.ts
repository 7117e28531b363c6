// The words that every remote command is wrapped in: a known language and PATH, and a deadline on the host itself.

import type {Argv, ReadCommand} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import {concat} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {inSeconds, lastOutput} from './errors.ts';
import type {Output} from './host.ts';
import type {RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';

/** UTF-8 without translated messages, so that output can be parsed; and root's PATH, which a plain account lacks (`ip`, `gluster`). */
export const environmentArgs = [
  'LC_ALL=C.UTF-8',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
] as const;

export function withEnvironment(argv: Argv): Argv {
  return ['env', ...environmentArgs, ...argv];
}

/** Ended on the host after `timeoutMs`, killed `graceSeconds` later (coreutils timeout), also when nobody listens any more. */
export function withDeadline(argv: Argv, timeoutMs: number, graceSeconds = 1): Argv {
  return ['timeout', '-k', String(graceSeconds), String(timeoutMs / 1000), ...argv];
}

/** What the channel may take beyond the command's own deadline: the kill's grace and a round trip. */
export const channelGraceMs = 1500;

/** A NUL cannot travel in an argv; a program that starts with a dash would be an option of what wraps it. Throws `bug`. */
export function checkArgv(argv: Argv, where: string): void {
  const wrong = argv.some((word) => word.includes('\0')) || argv[0] === '' || argv[0].startsWith('-');
  if (wrong) throw new HpchaError({code: 'bug', where, what: `invalid command: ${JSON.stringify(argv)}`});
}

// Decides whether what a look gave back is an answer, and says what it is otherwise.

/** Raw output as the faces give it out: clean text. */
export function toOutput(raw: RawOutput): Output {
  return {...raw, stdout: cleanBytes(raw.stdout), stderr: cleanBytes(raw.stderr)};
}

/** The look's output, or the error that it is. An exit code that is no answer must never read as an empty answer. */
export function answerOf(command: ReadCommand, raw: RawOutput, where: string): Output {
  const output = toOutput(raw);
  if ((command.answers ?? [0]).includes(output.exitCode)) return output;
  throw readFailure(command, output, where);
}

export function readFailure(readCommand: ReadCommand, output: Output, where: string): HpchaError {
  const command = readCommand.argv.join(' ').slice(0, 200);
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
      place: command.argv.join(' ').slice(0, 200),
      seconds: inSeconds(command.timeoutMs),
    }),
  });
}

/** timeout(1) exits 124, or 137 when it had to kill; a command's own 124 comes earlier than the deadline. */
function isTimeoutExit(command: ReadCommand, output: Output): boolean {
  const isOurs = output.exitCode === 124 || output.exitCode === 137 || output.exitCode === 143;
  return isOurs && output.tookMs >= command.timeoutMs * 0.95;
}
