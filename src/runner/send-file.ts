// Sends large files to a host in bounded chunks over the existing connection, and verifies them by their SHA-256.

import {createHash} from 'node:crypto';
import {createReadStream} from 'node:fs';
import {open, readFile} from 'node:fs/promises';
import {promisify} from 'node:util';
import {gzip} from 'node:zlib';
import {programText} from '../assets.ts';
import {type Argv, script} from '../core/argv.ts';
import type {Text} from '../core/message.ts';
import type {Permit} from '../core/permit.ts';
import {byteProgress} from '../core/quantity.ts';
import type {HostWriter} from '../transport/host.ts';
import {type ApplyContext, commandFailed, inspectTimeoutMs, mustRun} from './operations/contract.ts';

/** Provides the local path of this build's executable, or the reason why there is none. */
export type ProgramSource = () => Promise<{readonly path: string} | {readonly path: null; readonly why: Text}>;

/**
 * The limits of the chunk size, before base64 adds a third. SSH keepalives queue behind a chunk in flight, and on a
 * busy host in the lab, 6 MiB took longer than the connection's timeout. But every chunk starts remote processes, so 57
 * of the smallest took nearly twice as long as 15 of the largest. The size therefore grows while chunks are fast.
 */
const mebibyte = 1024 * 1024;
const pieceBytes = {least: mebibyte, most: 4 * mebibyte} as const;
const quickMs = 500;
const slowMs = 1_000;

const append = 'set -e; umask 077; mkdir -p -m 0755 "${1%/*}"; base64 -d >> "$1"';
const unpack = programText('runner/unpack.sh');

const digests = new Map<string, Promise<string>>();
const packs = new Map<string, Promise<Buffer>>();

/** The file's SHA-256 in hex. It is computed once per process, because a build does not change during a run. */
export function digestOf(path: string): Promise<string> {
  return once(digests, path, async () => {
    const hash = createHash('sha256');
    for await (const chunk of createReadStream(path)) hash.update(chunk);
    return hash.digest('hex');
  });
}

/**
 * A command whose output starts with the file's SHA-256. openssl uses the CPU's SHA instructions, and takes a fifth of
 * the time of sha256sum.
 */
export function digestCommand(path: string): Argv {
  return script('hpcha-digest', 'openssl dgst -sha256 -r "$1" 2>/dev/null || sha256sum "$1"', path);
}

/**
 * Installs the executable as root with mode 0755. It is renamed into place only when it is complete and its digest
 * matches. Rejects with an HpchaError.
 */
export async function sendProgram(
  local: string,
  to: {readonly writer: HostWriter; readonly path: string; readonly part: string},
  permit: Permit,
  signal: AbortSignal,
): Promise<void> {
  const must = async (argv: readonly [string, ...string[]], stdin?: string): Promise<void> => {
    const options = {timeoutMs: 120_000, ...(stdin === undefined ? {} : {stdin})};
    const output = await to.writer.run(argv, permit, options, signal);
    if (output.exitCode !== 0) throw commandFailed(to.writer.host, argv, output);
  };
  const packed = await once(packs, local, async () => promisify(gzip)(await readFile(local), {level: 1}));
  const part = `${to.path}.${to.part}.gz`;
  await must(['rm', '-f', part]);
  let size: number = pieceBytes.least;
  for (let at = 0; at < packed.length; ) {
    const piece = packed.subarray(at, at + size);
    const begun = performance.now();
    await must(script('hpcha-program', append, part), piece.toString('base64'));
    at += piece.length;
    size = nextPieceBytes(size, performance.now() - begun);
  }
  await must(script('hpcha-program-unpack', unpack, part, to.path, await digestOf(local)));
}

/**
 * Sends a file uncompressed, resuming where an earlier run stopped. `sent` receives the number of bytes that have
 * arrived. Rejects with an HpchaError.
 */
export async function sendFile(
  local: string,
  {path, mode}: {readonly path: string; readonly mode: string},
  context: ApplyContext,
  sent: (bytes: number) => void,
  signal: AbortSignal,
): Promise<void> {
  const digest = await digestOf(local);
  const file = await open(local);
  try {
    const {size: total} = await file.stat();
    let size: number = pieceBytes.least;
    const begun =
      total > size
        ? await context.inspector.inspect(
            ['stat', '-c', '%s', `${path}.${digest}.part`],
            {timeoutMs: inspectTimeoutMs},
            signal,
          )
        : undefined;
    let at = Number(begun?.stdout ?? 0);
    for (let isLast = false; !isLast; ) {
      const {buffer, bytesRead} = await file.read(Buffer.allocUnsafe(size), 0, size, at);
      isLast = bytesRead === 0 || at + bytesRead >= total;
      const since = performance.now();
      const argv = script(
        'hpcha-receive',
        programText('host/receive.sh'),
        path,
        digest,
        String(at),
        isLast ? mode : 'more',
      );
      await mustRun(context, argv, signal, {stdin: buffer.toString('base64', 0, bytesRead)});
      at += bytesRead;
      size = nextPieceBytes(size, performance.now() - since);
      sent(at);
    }
  } finally {
    await file.close();
  }
}

/** Returns a function that reports the progress of an upload of `total` bytes, at most every five seconds. */
export function copyProgress(total: number, {progress}: ApplyContext): (done: number) => void {
  let reportedAt = performance.now();
  return (done) => {
    if (performance.now() - reportedAt < 5_000) return;
    reportedAt = performance.now();
    progress(byteProgress(done, total));
  };
}

/** Doubles the chunk size after a fast chunk and halves it after a slow one. */
export function nextPieceBytes(size: number, tookMs: number): number {
  if (tookMs < quickMs) return Math.min(size * 2, pieceBytes.most);
  return tookMs > slowMs ? Math.max(size / 2, pieceBytes.least) : size;
}

function once<T>(known: Map<string, Promise<T>>, key: string, make: () => Promise<T>): Promise<T> {
  const there = known.get(key);
  if (there !== undefined) return there;
  const made = make();
  known.set(key, made);
  // A failure is not cached, because the file may exist next time.
  made.catch(() => known.delete(key));
  return made;
}
