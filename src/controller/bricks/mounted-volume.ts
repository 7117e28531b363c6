// What comparisons and repairs do through the controller's own mount of the volume, and through Gluster's commands.

import {lstat, mkdir, open, writeFile} from 'node:fs/promises';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {withFileLock} from './file-lock.ts';
import {readFlags} from './first-difference.ts';
import type {Brick} from './replica-set.ts';
import {type Copy, pathIn, printable, unlessAbsent} from './walk.ts';

/** Changes go through the replicated mount, so that Gluster takes its own locks and keeps its own index. */
export type MountedVolume = {
  /** A lookup creates the name on the bricks that lack it, and marks it for a heal. */
  lookUp(path: string): Promise<void>;
  /** fsync is a transaction, after which the bricks list a file with accusations in their indexes. */
  sync(path: string): Promise<void>;
  /**
   * A host keeps the pages of a file until another one changes its ctime, even if the bricks now have other content.
   * Setting the access time does that, and overwrites nothing that a user may be changing.
   */
  dropCaches(paths: readonly string[]): Promise<void>;
  /** Copies a brick's version to the volume and syncs it. Returns where it is, which ends with `name`. */
  keep(copy: Copy, path: string, name?: string): Promise<string>;
  /** False also if one of them cannot be read. */
  haveSameContent(one: Copy, other: Copy, path: string): Promise<boolean>;
  /** Resolves a split-brain or a GFID mismatch in favour of this brick. */
  takeVersion(source: Brick, path: string): Promise<void>;
  /** Two controllers that chose different copies concurrently would cause a split-brain. */
  exclusively<T>(work: () => Promise<T>): Promise<T>;
};

export function mountedVolume(volume: string, mount: string): MountedVolume {
  const sync = async (path: string): Promise<void> => {
    const file = await open(pathIn(mount, path), readFlags);
    await file.sync().finally(() => file.close());
  };
  return {
    lookUp: (path) => unlessSplitBrain(lstat(pathIn(mount, path))),
    sync: (path) => unlessSplitBrain(sync(path)),
    dropCaches: (paths) => dropCaches(paths.map((path) => pathIn(mount, path))),
    keep: (copy, path, name = path) => keep(`${mount}/.hpcha/kept`, copy, path, name),
    haveSameContent: async (one, other, path) =>
      !(await withPaths(['cmp', '-s', '--'], [pathIn(one.root, path), pathIn(other.root, path)])).failed,
    takeVersion: (source, path) => takeVersion(volume, source, path),
    exclusively: (work) => exclusively(`${mount}/.hpcha/comparison.lock`, work),
  };
}

/** EIO is Gluster's response to a split-brain, which has its own findings and must not stop the comparison. */
async function unlessSplitBrain(attempt: Promise<unknown>): Promise<void> {
  try {
    await unlessAbsent(attempt);
  } catch (thrown) {
    if (systemCode(thrown) !== 'EIO') throw thrown;
  }
}

/** Node can pass only UTF-8 as an argument, so xargs appends the paths. */
function withPaths(argv: readonly string[], paths: readonly Buffer[], reject = false) {
  const input = Buffer.concat(paths.flatMap((path) => [path, Buffer.of(0)]));
  return runProcess(['xargs', '-0', ...argv], {input, reject});
}

/** A file that is deleted or in split-brain cannot be read from a cache either. */
async function dropCaches(paths: readonly Buffer[]): Promise<void> {
  if (paths.length === 0) return;
  const {stderr} = await withPaths(['env', 'LC_ALL=C', 'touch', '-a', '-c', '-h', '--'], paths);
  if (stderr.includes('not connected')) throw new Error(printable(stderr));
}

/** The place depends only on the version, so a repair that is tried again does not make a second copy. */
async function keep(kept: string, {brick, root}: Copy, path: string, name: string): Promise<string> {
  try {
    const {ino, mtimeNs} = await lstat(pathIn(root, path), {bigint: true});
    const place = `${kept}/${brick.host}-${BigInt.asUintN(64, ino)}-${mtimeNs}`;
    const target = pathIn(place, name);
    await mkdir(pathIn(place, name.slice(0, name.lastIndexOf('/') + 1)), {recursive: true, mode: 0o700});
    await withPaths(['cp', '-dRT', '--preserve=mode,ownership,timestamps', '--'], [pathIn(root, path), target], true);
    await withPaths(['-I@', 'find', '@', '-type', 'f', '-exec', 'sync', '--', '{}', '+'], [target], true);
    await writeFile(`${place}.time`, `${new Date().toISOString().slice(0, 19)}Z\n`, {mode: 0o600, flush: true});
    return `${place}${name}`;
  } catch (thrown) {
    const reason = printable(String(thrown));
    const what = `left alone, because the version of ${brick.host} could not be copied to ${kept}: ${reason}`;
    throw new HpchaError({code: 'command', where: printable(name), what});
  }
}

async function takeVersion(volume: string, {host, path: brickPath}: Brick, path: string): Promise<void> {
  const heal = ['timeout', '-k', '1', '300', 'gluster', '--mode=script', 'volume', 'heal', volume];
  const argv = [...heal, 'split-brain', 'source-brick', `${host}:${brickPath}`];
  const {stdout, stderr} = await withPaths(argv, [Buffer.from(path, 'latin1')]);
  // The exit code is 0 for some failures, so the text decides.
  if (/^(Healed|GFID split-brain resolved)/.test(stdout)) return;
  const what = `Gluster did not repair it: ${printable(`${stdout} ${stderr}`.trim())}`;
  throw new HpchaError({code: 'command', where: printable(path), what});
}

async function exclusively<T>(lock: string, work: () => Promise<T>): Promise<T> {
  await writeFile(lock, '', {flag: 'a', mode: 0o600});
  return withFileLock([lock], (outcome) => {
    if (outcome !== 'held') throw new Error(`could not lock ${lock}`);
    return work();
  });
}
