// What a comparison does through the controller's own mount of the volume.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {lstat, mkdir, open, writeFile} from 'node:fs/promises';
import type {Volume} from './compare-copies.ts';
import {readFlags} from './first-difference.ts';
import {type Copy, pathIn, unlessAbsent} from './walk.ts';

export function mountedVolume(mount: string): Volume {
  const sync = async (path: string): Promise<void> => {
    const file = await open(pathIn(mount, path), readFlags);
    await file.sync().finally(() => file.close());
  };
  return {
    lookUp: (path) => unlessSplitBrain(lstat(pathIn(mount, path))),
    sync: (path) => unlessSplitBrain(sync(path)),
    keep: (copy, path) => keep(`${mount}/.hpcha/kept`, copy, path),
    exclusively: (work) => exclusively(`${mount}/.hpcha/comparison.lock`, work),
  };
}

/** EIO is Gluster's response to a split-brain, which has its own findings and must not stop the comparison. */
async function unlessSplitBrain(attempt: Promise<unknown>): Promise<void> {
  try {
    await unlessAbsent(attempt);
  } catch (thrown) {
    if (!(thrown instanceof Error && 'code' in thrown && thrown.code === 'EIO')) throw thrown;
  }
}

/** The layout is that of keep_version in programs/glusterfs/repair.sh. */
async function keep(kept: string, {brick, root}: Copy, path: string): Promise<void> {
  const source = await open(pathIn(root, path), readFlags);
  try {
    const {ino, mtimeNs, uid, gid, mode} = await source.stat({bigint: true});
    const place = `${kept}/${brick.host}-${ino}-${mtimeNs}`;
    await mkdir(pathIn(place, path.slice(0, path.lastIndexOf('/') + 1)), {recursive: true, mode: 0o700});
    const target = await open(pathIn(place, path), 'w', Number(mode) & 0o777);
    try {
      await writeFile(target, source.createReadStream({autoClose: false}));
      await target.chown(Number(uid), Number(gid));
      await target.sync();
    } finally {
      await target.close();
    }
    await writeFile(`${place}.time`, `${new Date().toISOString().slice(0, 19)}Z\n`, {mode: 0o600, flush: true});
  } finally {
    await source.close();
  }
}

/** The lock ends with the standard input of its holder, and so also when this process is killed. */
async function exclusively<T>(lock: string, work: () => Promise<T>): Promise<T> {
  await writeFile(lock, '', {flag: 'a', mode: 0o600});
  const holder = spawn('flock', [lock, 'sh', '-c', 'echo; exec cat'], {stdio: ['pipe', 'pipe', 'inherit']});
  const closed = once(holder, 'close');
  const isLocked = await Promise.race([once(holder.stdout, 'data').then(() => true), closed.then(() => false)]);
  if (!isLocked) throw new Error(`could not lock ${lock}`);
  try {
    return await work();
  } finally {
    holder.stdin.end();
    await closed;
  }
}
