// What is read and written of a file as root, and the name that it may have.

import {Buffer, isUtf8} from 'node:buffer';
import {randomBytes} from 'node:crypto';
import {programText} from '../assets.ts';
import {withConstants} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {channelGraceMs, withDeadline, withEnvironment} from './command.ts';
import {lastOutput} from './errors.ts';
import {outputLimitBytes, type RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';
import type {RootRights} from './root-rights.ts';

/** Exit codes of our scripts, away from those that programs use. */
export const scriptCodes = {noFile: 67, tooLong: 68, cutOff: 69} as const;

export type FileToWrite = {
  readonly path: string;
  readonly content: string;
  /** Octal string such as '0644'. */
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
};

export type FileRead = {
  readonly content: string;
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
};

export function absolute(path: string, where: string): string {
  if (path.startsWith('/') && !path.includes('\0')) return path;
  throw new HpchaError({code: 'bug', where, what: `not an absolute path: ${JSON.stringify(path)}`});
}

// Reads files as root, however many, through one small shell script.

const readMs = 10_000;
/** So much of the answer is left for what is said of the files. */
const factsBytes = 16 * 1024;

/**
 * First line: + for a file that is there, - for one that is not (a dangling symbolic link is none). Then a line for each that is there:
 * mode, owner, group, size. Then their contents. However many there are, two programs are started: processes are what a busy machine
 * is short of.
 */
const readScript = withConstants(programText('transport/read-files.sh'), {
  noFile: scriptCodes.noFile,
  tooLong: scriptCodes.tooLong,
});

/**
 * The bytes as text, raw: they are compared with what should be there, so they must not be cleaned. Never show them unclean.
 * In the order of `paths`; null for a file that is not there.
 */
export async function readRootFiles(
  rights: RootRights,
  where: string,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<readonly (FileRead | null)[]> {
  const limit = outputLimitBytes - factsBytes;
  const names = paths.map((path) => absolute(path, where));
  const output = await rights.run(
    {argv: ['sh', '-c', readScript, 'sh', String(limit), ...names], as: 'any', timeoutMs: readMs + channelGraceMs},
    signal,
    (argv) => withEnvironment(withDeadline(argv, readMs)),
  );
  if (output.exitCode !== 0) throw readFailure(output, names, where);
  const files = output.truncated ? null : parseFiles(output.stdout, names.length);
  if (files !== null) return files;
  throw new HpchaError({
    code: 'parse',
    where,
    what: t('{path}: the content was truncated in transfer', {path: names.join(', ')}),
  });
}

/** null when it is not whole: the connection broke, or a file changed while it was read. */
function parseFiles(answer: Buffer, count: number): readonly (FileRead | null)[] | null {
  let at = 0;
  const line = (): string | null => {
    const end = answer.indexOf(10, at);
    if (end < 0) return null;
    const text = answer.toString('utf8', at, end);
    at = end + 1;
    return text;
  };
  const seen = line() ?? '';
  if (seen.length !== count) return null;
  const facts = [...seen].map((sign) => (sign === '+' ? (line()?.split(' ') ?? []) : null));
  const files = facts.map((fact) => {
    if (fact === null) return null;
    const [mode = '', owner = '', group = '', size = ''] = fact;
    const from = at;
    at += Number(size);
    return {mode, owner, group, content: textOfBytes(answer.subarray(from, at))};
  });
  return at === answer.length ? files : null;
}

function readFailure(output: RawOutput, paths: readonly string[], where: string): HpchaError {
  const code = output.exitCode === 124 ? 'timeout' : 'command';
  const named = cleanBytes(output.stdout).trim();
  const reasons: Readonly<Record<number, string>> = {
    [scriptCodes.noFile]: `${named} is not a regular file`,
    [scriptCodes.tooLong]: `${named} is larger than ${outputLimitBytes / 1024} KiB, the limit for a managed file`,
    124: `${paths.join(', ')} could not be read in time`,
  };
  const what =
    reasons[output.exitCode] ??
    t('{path} cannot be read: {why}', {path: paths.join(', '), why: lastOutput(cleanBytes(output.stderr))});
  return new HpchaError({code, where, what});
}

// Writes files as root, however many, through one small shell script; their contents travel by stdin, never in an argv.

const writeMs = 30_000;

/**
 * Words: a nonce, then five for each file: path, mode, owner, group, size. stdin: the contents, one after the other, and the nonce: a
 * connection that was lost half-way must not install half a file. A new file stands beside its target, readable by nobody else from its
 * first byte (noclobber: whoever may write in that directory cannot have put a link there); owner and mode before the renames, on disk
 * before the renames, and the directories after them. Only when every file is there whole is the first one renamed.
 */
const writeScript = withConstants(programText('transport/write-files.sh'), {cutOff: scriptCodes.cutOff});

/**
 * Missing directories above a file are made, 0755. Throws `command` with what failed (a full disk says so): nothing is then changed,
 * unless a rename itself was refused; those before it have happened.
 */
export async function writeRootFiles(
  rights: RootRights,
  where: string,
  files: readonly FileToWrite[],
  signal: AbortSignal,
): Promise<void> {
  const nonce = randomBytes(9).toString('hex');
  const args = files.flatMap(({path, mode, owner, group, content}) => [
    ...[absolute(path, where), mode, owner, group],
    String(bytesOfText(content).length),
  ]);
  const output = await rights.run(
    {
      argv: ['sh', '-c', writeScript, 'sh', nonce, ...args],
      as: 'any',
      stdin: bytesOfText(`${files.map(({content}) => content).join('')}${nonce}\n`),
      timeoutMs: writeMs + channelGraceMs,
    },
    signal,
    (argv) => withEnvironment(withDeadline(argv, writeMs)),
  );
  if (output.exitCode === 0) return;
  const printed = lastOutput(cleanBytes(output.stderr));
  const otherwise = printed === '' ? `exit ${output.exitCode}` : printed;
  const why = output.exitCode === scriptCodes.cutOff ? 'only part of the content arrived' : otherwise;
  throw new HpchaError({
    code: output.exitCode === 124 ? 'timeout' : 'command',
    where,
    what: t('{path} could not be written: {why}', {path: files.map(({path}) => path).join(', '), why}),
    ...diskHint(printed),
  });
}

function diskHint(output: string): {hint?: Text} {
  return /No space left/i.test(output) ? {hint: t('the disk is full; check df -h and df -i on that host')} : {};
}

/** Lines that are no UTF-8 (a comment in CP949) keep each high byte as a lone surrogate, which no text has: written back, they are as they were. */
export function textOfBytes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  const lines = bytes
    .toString('latin1')
    .split('\n')
    .map((line) => {
      const raw = Buffer.from(line, 'latin1');
      return isUtf8(raw)
        ? raw.toString('utf8')
        : line.replaceAll(/[\x80-\xff]/g, (char) => String.fromCharCode(0xdc00 + char.charCodeAt(0)));
    });
  return lines.join('\n');
}

export function bytesOfText(text: string): Buffer {
  return Buffer.concat(
    text.split(/([\udc80-\udcff]+)/u).map((piece, index) => Buffer.from(piece, index % 2 === 0 ? 'utf8' : 'latin1')),
  );
}
