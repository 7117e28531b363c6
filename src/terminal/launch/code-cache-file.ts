// Stores V8's code cache between runs. V8 runs a cache without checking it, and crashes on a damaged one, so a file is
// used only if it is private to this user, complete, and from this build.

import {createHash} from 'node:crypto';
import {closeSync, constants, existsSync, fstatSync, mkdirSync, openSync, readFileSync, statSync} from 'node:fs';
import {dirname, isAbsolute, join} from 'node:path';
import {writeDurably} from '../../base/system/write-durably.ts';

const digestBytes = 32;

/** Returns null if the user has no directory of their own. sudo may keep HOME, and root must not leave files there. */
export function codeCachePath(env: NodeJS.ProcessEnv): string | null {
  const base = env['XDG_CACHE_HOME'] || join(env['HOME'] ?? '', '.cache');
  if (!isAbsolute(base)) return null;
  const directory = join(base, 'hpcha-tui');
  let existing = directory;
  while (!existsSync(existing)) existing = dirname(existing);
  return statSync(existing).uid === process.geteuid?.() ? join(directory, 'status.code-cache') : null;
}

/** Returns undefined if there is no usable cache. */
export function readCodeCache(path: string, buildId: string): Buffer | undefined {
  try {
    const content = readPrivateFile(path);
    const codeCache = content?.subarray(digestBytes);
    const isIntact = codeCache !== undefined && content?.subarray(0, digestBytes).equals(digestOf(codeCache, buildId));
    return isIntact ? codeCache : undefined;
  } catch (thrown) {
    return ignoreSystemError(thrown);
  }
}

export async function writeCodeCache(path: string, buildId: string, codeCache: Buffer): Promise<void> {
  try {
    mkdirSync(dirname(path), {recursive: true, mode: 0o700});
    await writeDurably(path, Buffer.concat([digestOf(codeCache, buildId), codeCache]));
  } catch (thrown) {
    ignoreSystemError(thrown);
  }
}

function digestOf(codeCache: Buffer, buildId: string): Buffer {
  return createHash('sha256').update(buildId).update(codeCache).digest();
}

function readPrivateFile(path: string): Buffer | undefined {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const stats = fstatSync(descriptor);
    const isPrivate = stats.uid === process.geteuid?.() && (stats.mode & 0o022) === 0;
    return stats.isFile() && isPrivate ? readFileSync(descriptor) : undefined;
  } finally {
    closeSync(descriptor);
  }
}

/** The cache only saves time. A missing file or a full disk must not change the output or exit code of `status`. */
function ignoreSystemError(thrown: unknown): undefined {
  if (thrown instanceof Error && 'syscall' in thrown) return undefined;
  throw thrown;
}
