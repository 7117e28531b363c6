// Reads and writes files as root. Any number of files takes one small shell script.

import type {Buffer} from 'node:buffer';
import {randomBytes} from 'node:crypto';
import {programText} from '../../assets.ts';
import {withConstants} from '../../base/core/argv.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {channelGraceMs, withDeadline, withEnvironment} from './command.ts';
import {lastOutput} from './errors.ts';
import type {FileRead, FileToWrite} from './host.ts';
import type {RawOutput} from './link.ts';
import {outputLimitBytes} from './link.ts';
import {bytesOfText, textOfBytes} from './lossless-text.ts';
import {cleanBytes} from './output.ts';
import type {RootAccess} from './root-rights.ts';

/** The exit codes of our scripts, chosen not to collide with those of common programs. */
export const scriptCodes = {noFile: 67, tooLong: 68, cutOff: 69} as const;

export function absolute(path: string, where: string): string {
  if (path.startsWith('/') && !path.includes('\0')) return path;
  throw new HpchaError({code: 'bug', where, what: `not an absolute path: ${JSON.stringify(path)}`});
}

const readTimeoutMs = 10_000;
/** The part of the output limit that is reserved for file metadata. */
const metadataBytes = 16 * 1024;

/**
 * The script first prints one line with + for each existing file and - for each missing one (a dangling link counts as
 * missing). Then it prints mode, owner, group and size for each existing file, and then their contents. It starts only
 * two processes for any number of files, because starting processes is slow on a busy host.
 */
const readScript = withConstants(programText('transport/read-files.sh'), {
  noFile: scriptCodes.noFile,
  tooLong: scriptCodes.tooLong,
});

/**
 * Returns the files in the order of `paths`, with null for a missing one. The content is not sanitised, because it is
 * compared with the desired content. Sanitise it before displaying it.
 */
export async function readRootFiles(
  rights: RootAccess,
  where: string,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<readonly (FileRead | null)[]> {
  const limit = outputLimitBytes - metadataBytes;
  const names = paths.map((path) => absolute(path, where));
  const output = await rights.run(
    {
      argv: ['sh', '-c', readScript, 'sh', String(limit), ...names],
      as: 'any',
      timeoutMs: readTimeoutMs + channelGraceMs,
    },
    signal,
    (argv) => withEnvironment(withDeadline(argv, readTimeoutMs)),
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

/** Returns null if the output is incomplete, because the connection broke or a file changed while it was read. */
function parseFiles(output: Buffer, count: number): readonly (FileRead | null)[] | null {
  let at = 0;
  const line = (): string | null => {
    const end = output.indexOf(10, at);
    if (end < 0) return null;
    const text = output.toString('utf8', at, end);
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
    return {mode, owner, group, content: textOfBytes(output.subarray(from, at))};
  });
  return at === output.length ? files : null;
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

const writeTimeoutMs = 30_000;

/**
 * The arguments are a nonce, then path, mode, owner, group and size for each file. stdin carries the contents, followed
 * by the nonce, so that a lost connection cannot install a partial file.
 * Each file is created next to its target, readable only by root, and with noclobber so that a planted link is not
 * followed. The script sets owner and mode and syncs all files before it renames the first. It syncs the directories
 * last.
 */
const writeScript = withConstants(programText('transport/write-files.sh'), {cutOff: scriptCodes.cutOff});

/**
 * Creates missing parent directories with mode 0755. Throws `command` on failure, with a hint if the disk is full. No
 * file has then changed, unless a rename itself failed, in which case the earlier renames have taken effect.
 */
export async function writeRootFiles(
  rights: RootAccess,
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
      timeoutMs: writeTimeoutMs + channelGraceMs,
    },
    signal,
    (argv) => withEnvironment(withDeadline(argv, writeTimeoutMs)),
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
