// Sends large files to a host in bounded chunks over the existing connection, and verifies them by their SHA-256.

import {createHash} from 'node:crypto';
import {createReadStream} from 'node:fs';
import {open, readFile} from 'node:fs/promises';
import {promisify} from 'node:util';
import {gzip} from 'node:zlib';
import {programText} from '../../assets.ts';
import {type Argv, script} from '../../base/core/argv.ts';
import type {Permit} from '../../base/core/permit.ts';
import {byteProgress} from '../../base/core/quantity.ts';
import type {HostWriter} from '../transport/host.ts';
import {type ApplyContext, commandFailed, inspectTimeoutMs, runOrThrow} from './operations/contract.ts';

const mebibyte = 1024 * 1024;
/**
 * The limits of the chunk size, before base64 adds a third. SSH keepalives queue behind a chunk in flight, and on a
 * busy host in the lab, 6 MiB took longer than the connection's timeout. But every chunk starts remote processes, so 57
 * of the smallest took nearly twice as long as 15 of the largest. The size therefore grows while chunks are fast.
 */
const chunkBytes = {min: mebibyte, max: 4 * mebibyte} as const;
const fastChunkMs = 500;
const slowChunkMs = 1_000;

const appendScript = 'set -e; umask 077; mkdir -p -m 0755 "${1%/*}"; base64 -d >> "$1"';
const unpackScript = programText('runner/unpack.sh');

const digests = new Map<string, Promise<string>>();
const compressedFiles = new Map<string, Promise<Buffer>>();

/** The file's SHA-256 in hex. It is computed once per process, because a build does not change during a run. */
export function fileDigest(path: string): Promise<string> {
  return cached(digests, path, async () => {
    const hash = createHash('sha256');
    for await (const chunk of createReadStream(path)) hash.update(chunk);
    return hash.digest('hex');
  });
}

/** The whole executable is read from a disk that a heal or an SST may be keeping busy. */
export const digestTimeoutMs = 120_000;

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
  const run = async (argv: readonly [string, ...string[]], stdin?: string): Promise<void> => {
    const options = {timeoutMs: 120_000, ...(stdin === undefined ? {} : {stdin})};
    const output = await to.writer.run(argv, permit, options, signal);
    if (output.exitCode !== 0) throw commandFailed(to.writer.host, argv, output);
  };
  const compressed = await cached(compressedFiles, local, async () =>
    promisify(gzip)(await readFile(local), {level: 1}),
  );
  const part = `${to.path}.${to.part}.gz`;
  await run(['rm', '-f', part]);
  let size: number = chunkBytes.min;
  for (let at = 0; at < compressed.length; ) {
    const chunk = compressed.subarray(at, at + size);
    const startedAt = performance.now();
    await run(script('hpcha-program', appendScript, part), chunk.toString('base64'));
    at += chunk.length;
    size = nextChunkBytes(size, performance.now() - startedAt);
  }
  await run(script('hpcha-program-unpack', unpackScript, part, to.path, await fileDigest(local)));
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
  const digest = await fileDigest(local);
  const file = await open(local);
  try {
    const {size: total} = await file.stat();
    let size: number = chunkBytes.min;
    const partialFile =
      total > size
        ? await context.inspector.inspect(
            ['stat', '-c', '%s', `${path}.${digest}.part`],
            {timeoutMs: inspectTimeoutMs},
            signal,
          )
        : undefined;
    let at = Number(partialFile?.stdout ?? 0);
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
      await runOrThrow(context, argv, signal, {stdin: buffer.toString('base64', 0, bytesRead)});
      at += bytesRead;
      size = nextChunkBytes(size, performance.now() - since);
      sent(at);
    }
  } finally {
    await file.close();
  }
}

/** Returns a function that reports the progress of an upload of `total` bytes, at most every five seconds. */
export function uploadProgress(total: number, {progress}: ApplyContext): (done: number) => void {
  let reportedAt = performance.now();
  return (done) => {
    if (performance.now() - reportedAt < 5_000) return;
    reportedAt = performance.now();
    progress(byteProgress(done, total));
  };
}

/** Doubles the chunk size after a fast chunk and halves it after a slow one. */
export function nextChunkBytes(size: number, tookMs: number): number {
  if (tookMs < fastChunkMs) return Math.min(size * 2, chunkBytes.max);
  return tookMs > slowChunkMs ? Math.max(size / 2, chunkBytes.min) : size;
}

function cached<T>(known: Map<string, Promise<T>>, key: string, make: () => Promise<T>): Promise<T> {
  const existing = known.get(key);
  if (existing !== undefined) return existing;
  const created = make();
  known.set(key, created);
  // A failure is not cached, because the file may exist next time.
  created.catch(() => known.delete(key));
  return created;
}
