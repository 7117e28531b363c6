// Parses a controller's mounts, fstab, Gluster identity, processes and heal index.

import {posix} from 'node:path';
import type {GlusterFacts} from '../../base/core/facts/gluster.ts';

/** Returns the last entry of /proc/mounts for the path, because a later mount hides an earlier one. */
export function mountAt(lines: readonly string[], path: string): GlusterFacts['mount'] {
  for (const line of [...lines].reverse()) {
    const [source = '', target = '', fstype = '', options = ''] = line.split(' ').map(unescapeMount);
    if (target === path) return {path, source, fstype, options};
  }
  return null;
}

/** The kernel and fstab write a space as \040. */
function unescapeMount(word: string): string {
  return word.replace(/\\([0-3][0-7]{2})/g, (_all, code: string) => String.fromCodePoint(Number.parseInt(code, 8)));
}

function fstabEntry(lines: readonly string[], path: string): readonly string[] | undefined {
  return lines
    .filter((line) => !line.trim().startsWith('#'))
    .map((line) => line.trim().split(/\s+/).map(unescapeMount))
    .find(([, target = '']) => target.startsWith('/') && posix.resolve(target) === path);
}

export function inFstab(lines: readonly string[], path: string): boolean {
  return fstabEntry(lines, path) !== undefined;
}

/** Returns the fstab options of the path, or undefined. Extra servers in the source become backup-volfile-servers. */
export function fstabOptions(lines: readonly string[], path: string): string | undefined {
  const [source = '', , , options] = fstabEntry(lines, path) ?? [];
  const others = source.split(':')[0]?.split(',').slice(1) ?? [];
  return others.length === 0 ? options : `${options ?? 'defaults'},backup-volfile-servers=${others.join(':')}`;
}

/** Parses UUID= and operating-version= from `glusterd.info`. */
export function glusterdInfo(lines: readonly string[]): {
  readonly uuid: string | null;
  readonly version: string | null;
} {
  const field = (name: string): string | null => {
    const line = lines.find((each) => each.startsWith(`${name}=`));
    return line?.slice(name.length + 1).trim() || null;
  };
  return {uuid: field('UUID'), version: field('operating-version')};
}

export type GlusterProcesses = Pick<GlusterFacts, 'brickProcesses' | 'selfHealProcess'> & {
  /** A stopped, zombie or uninterruptibly sleeping glusterd keeps its connections but does not respond. */
  readonly daemonStuck: boolean;
};

/**
 * Parses `ps -o stat=,comm=,args=` for bricks (`--brick-name PATH`), the self-heal daemon (`--process-name glustershd`)
 * and the process state of glusterd.
 */
export function parseGlusterProcesses(text: string): GlusterProcesses {
  const lines = text.split('\n');
  // A stopped (T) or dead process serves nothing, whatever its arguments are.
  const working = lines.filter((line) => !/^[TtZX]/.test(line));
  return {
    brickProcesses: working.flatMap((line) => / --brick-name (\S+)/.exec(line)?.[1] ?? []),
    selfHealProcess: working.some((line) => / --process-name glustershd( |$)/.test(line)),
    daemonStuck: lines.some((line) => /^[TtZXD]\S* +glusterd( |$)/.test(line)),
  };
}

/**
 * Parses `stat -c '%Y %n' MARKER NOW` into seconds since the last successful write check. Null without a marker file.
 */
export function writeCheckAge(text: string, mark: string, now: string): number | null {
  const times = new Map(
    text.split('\n').flatMap((line): readonly (readonly [string, number])[] => {
      const match = /^(\d+) (.+)$/.exec(line);
      return match?.[1] === undefined || match[2] === undefined ? [] : [[match[2], Number(match[1])]];
    }),
  );
  const lastSuccess = times.get(mark);
  const currentTime = times.get(now);
  return lastSuccess === undefined || currentTime === undefined ? null : Math.max(0, currentTime - lastSuccess);
}

/**
 * Parses `find` over the brick's heal index. The index is empty only if its directories are listed and it has no entry.
 * An unreadable or missing index (a brick that never started) proves nothing.
 * The directories are searched in order, so an entry in `dirty` comes first only if the others are empty.
 * `entry-changes` is missing if granular heal was never used, so exit code 1 is not a failure.
 */
export function brickIndex(text: string, path: string): GlusterFacts['brickIndex'] {
  const lines = text.split('\n');
  const index = `${path}/.glusterfs/indices`;
  const isComplete = ['xattrop', 'dirty'].every((part) => lines.includes(`d ${index}/${part}`));
  const entry = lines.find((line) => line.startsWith('e '));
  if (entry !== undefined) return {path, pending: entry.startsWith(`e ${index}/dirty/`) ? 'writes' : 'entries'};
  return isComplete ? {path, pending: 'empty'} : null;
}

/** Parses `connected = 0|1` for each client translator of the mount, in brick order. */
export function brickLinks(text: string): GlusterFacts['brickLinks'] {
  const links = new Map<number, boolean>();
  for (const line of text.split('\n')) {
    const match = /-client-(\d+)\/private:connected = (\d+)$/.exec(line);
    if (match !== null) links.set(Number(match[1]), match[2] === '1');
  }
  if (links.size === 0) return null;
  return Array.from({length: Math.max(...links.keys()) + 1}, (_unused, index) => links.get(index) ?? false);
}
