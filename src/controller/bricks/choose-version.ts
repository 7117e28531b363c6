// The decisions about a name that refers to different files on the bricks (a GFID mismatch). They are pure.

import type {Brick} from './replica-set.ts';
import type {Copy} from './walk.ts';

/** What one brick has under a name. A view derives `id`, the inode number, from the GFID. */
export type NameVersion = {
  readonly copy: Copy;
  readonly id: bigint;
  readonly type: 'regular file' | 'directory' | 'symbolic link' | 'special file';
  readonly size: bigint;
  readonly mtimeNs: bigint;
};

export function isMismatch(versions: readonly Pick<NameVersion, 'id'>[]): boolean {
  return new Set(versions.map(({id}) => id)).size > 1;
}

/** Gluster has no command that resolves a mismatch between types. */
export function hasOneType(versions: readonly NameVersion[]): boolean {
  return new Set(versions.map(({type}) => type)).size === 1;
}

/**
 * A write is acknowledged only by a majority of the bricks, so their version wins. Without a majority the newest one
 * does.
 */
export function automaticWinner(
  versions: readonly NameVersion[],
  sets: readonly (readonly Brick[])[],
): NameVersion | undefined {
  const [bricks] = sets;
  if (bricks === undefined || sets.length > 1 || !hasOneType(versions)) return undefined;
  const candidates = versions.filter(({copy}) => !copy.brick.isArbiter);
  const hasMajority = ({id}: NameVersion): boolean =>
    2 * versions.filter((other) => other.id === id).length > bricks.length;
  return candidates.find(hasMajority) ?? candidates.toSorted((a, b) => Number(b.mtimeNs - a.mtimeNs))[0];
}

/** The versions whose content the winner may replace. In a data split-brain, files with the same GFID differ too. */
export function losersOf(versions: readonly NameVersion[], winner: NameVersion): readonly NameVersion[] {
  return versions.filter(
    (each) => each !== winner && !each.copy.brick.isArbiter && (each.id !== winner.id || each.type === 'regular file'),
  );
}

/**
 * Whether the handle of a file may be removed. Each brick gives its number of names for the GFID, and one that could
 * not be asked may have a name.
 */
export function isNameless(namesByBrick: readonly (number | 'unknown')[]): boolean {
  return namesByBrick.every((names) => names === 0);
}
