// Repairs names that refer to different files on the bricks. Every version that is replaced is kept first.

import type {BigIntStats} from 'node:fs';
import {lstat} from 'node:fs/promises';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {automaticWinner, hasOneType, isMismatch, losersOf, type NameVersion} from './choose-version.ts';
import type {Pace} from './first-difference.ts';
import type {MountedVolume} from './mounted-volume.ts';
import type {Brick} from './replica-set.ts';
import {type Copy, concurrentNames, namesIn, pathIn, printable} from './walk.ts';

export type Repair = {
  /** A view of every brick of the volume. */
  readonly copies: readonly Copy[];
  readonly sets: readonly (readonly Brick[])[];
  readonly volume: Pick<MountedVolume, 'lookUp' | 'keep' | 'haveSameContent' | 'takeVersion'>;
  readonly pace: Pick<Pace, 'awaitWrites'>;
  log(line: string): void;
};

export type Outcome = {readonly path: string; readonly isRepaired: boolean};

/** Returns the outcome for each name in the directories that has a mismatch. */
export async function repairDirectories(repair: Repair, directories: readonly string[]): Promise<readonly Outcome[]> {
  const suspects = new Map<string, readonly NameVersion[]>();
  for (const directory of directories) {
    const listings = await Promise.all(repair.copies.map(({root}) => namesIn(root, directory)));
    const paths = [...new Set(listings.flat())].map((name) => `${directory}/${name}`);
    for (let start = 0; start < paths.length; start += concurrentNames) {
      const examined = paths.slice(start, start + concurrentNames).map(async (path) => {
        const versions = await lookUpAndRead(repair, path);
        if (isMismatch(versions)) suspects.set(path, versions);
      });
      await Promise.all(examined);
    }
  }
  if (suspects.size > 0) await repair.pace.awaitWrites();
  const outcomes: Outcome[] = [];
  for (const [path, before] of suspects) {
    try {
      // A name that is being replaced also differs for a moment. A real mismatch stays as it is.
      const versions = await readVersions(repair.copies, path);
      if (identities(versions) !== identities(before)) continue;
      const winner = automaticWinner(versions, repair.sets);
      const isAutomatic = winner !== undefined && !(await hasTree(losersOf(versions, winner), path));
      if (isAutomatic) await takeVersion(repair, path, versions, winner);
      outcomes.push({path, isRepaired: isAutomatic});
    } catch (thrown) {
      if (!isHpchaError(thrown)) throw thrown;
      repair.log(thrown.message);
      outcomes.push({path, isRepaired: false});
    }
  }
  return outcomes;
}

/** Only an operator may replace a directory with content, because a whole tree would vanish from the volume. */
async function hasTree(versions: readonly NameVersion[], path: string): Promise<boolean> {
  const directories = versions.filter(({type}) => type === 'directory');
  const listings = await Promise.all(directories.map(({copy}) => namesIn(copy.root, path)));
  return listings.some((names) => names.length > 0);
}

/** Takes the version of the brick that the operator has named, as `host:/path`. */
export async function settleName(repair: Repair, path: string, source: string): Promise<void> {
  const {copies, sets, volume, pace} = repair;
  const chosen = copies.find(({brick}) => `${brick.host}:${brick.path}` === source && !brick.isArbiter);
  if (chosen === undefined) throw refusal(path, `${source} is not a data brick of the volume`);
  const versions = await readVersions(copies, path);
  const winner = versions.find(({copy}) => copy === chosen);
  if (winner === undefined)
    throw refusal(path, `it does not exist on ${source}. Give the path from the volume's root, beginning with /`);
  if (!hasOneType(versions))
    throw refusal(path, `it has different types on the bricks, which Gluster cannot repair. See ${removalGuide}`);
  await takeVersion(repair, path, versions, winner);
  await volume.lookUp(path);
  await pace.awaitWrites();
  const after = await readVersions(copies, path);
  if (sets.length === 1 && (after.length < copies.length || isMismatch(after)))
    throw refusal(path, 'not every brick has it now. Copy it to a new name on the mount, then delete it');
}

const removalGuide = 'docs/volume-repair.md#removing-an-entry-from-a-brick';

/** A lookup through the mount makes Gluster create a name on the bricks that lack it. */
async function lookUpAndRead({copies, volume}: Repair, path: string): Promise<readonly NameVersion[]> {
  // Users delete and replace names meanwhile. A name that stays unreadable stays pending, and is reported as that.
  await Promise.allSettled([volume.lookUp(path)]);
  const found = await Promise.allSettled(copies.map((copy) => readVersions([copy], path)));
  return found.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
}

/** Leaves out the bricks that lack the name. A brick that cannot read it is an error, because it may have a version. */
export async function readVersions(copies: readonly Copy[], path: string): Promise<readonly NameVersion[]> {
  const versions = copies.map(async (copy): Promise<readonly NameVersion[]> => {
    try {
      const stats = await lstat(pathIn(copy.root, path), {bigint: true});
      return [{copy, id: stats.ino, type: typeOf(stats), size: stats.size, mtimeNs: stats.mtimeNs}];
    } catch (thrown) {
      if (systemCode(thrown) === 'ENOENT') return [];
      throw refusal(
        path,
        `the brick of ${copy.brick.host} cannot read it (${systemCode(thrown)}). See ${removalGuide}`,
      );
    }
  });
  return (await Promise.all(versions)).flat();
}

function typeOf(stats: BigIntStats): NameVersion['type'] {
  if (stats.isFile()) return 'regular file';
  if (stats.isDirectory()) return 'directory';
  return stats.isSymbolicLink() ? 'symbolic link' : 'special file';
}

function identities(versions: readonly NameVersion[]): string {
  return versions.map(({copy, id}) => `${copy.brick.id}=${id}`).join();
}

async function takeVersion(repair: Repair, path: string, versions: readonly NameVersion[], winner: NameVersion) {
  const {volume, log} = repair;
  for (const {copy, type} of losersOf(versions, winner)) {
    if (type === 'regular file' && (await volume.haveSameContent(copy, winner.copy, path))) continue;
    log(`kept the version of ${copy.brick.host} as ${printable(await volume.keep(copy, path))}`);
  }
  await volume.takeVersion(winner.copy.brick, path);
  log(`repaired ${printable(path)} with the version of ${winner.copy.brick.host}`);
}

function refusal(path: string, what: string): HpchaError {
  return new HpchaError({code: 'command', where: printable(path), what});
}
