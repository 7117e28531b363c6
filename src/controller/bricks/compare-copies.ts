// Compares the names and contents of running bricks, and has Gluster heal the copies that are wrong.

import type {Attributes} from './attributes.ts';
import {type Accusations, holdsData, isAccused, isSuspect, majorityOf, nothingPending, survivorOf} from './decide.ts';
import {type CopySample, firstDifference, type Pace} from './first-difference.ts';
import type {MountedVolume} from './mounted-volume.ts';
import {type Copy, type Entry, inBatches, isFile, typesDiffer, unlessAbsent, versionsOf, walk} from './walk.ts';

export type Comparison = {
  readonly copies: readonly Copy[];
  /** The number of bricks in the set that store content, whether or not they are among the copies. */
  readonly dataBricks: number;
  /** After a power failure or a full disk, only its suspects are read, and a copy is chosen even without a majority. */
  readonly flushedAt: number | undefined;
  /** Limits the files whose content is read. */
  readonly readsFile?: (entry: Entry) => boolean;
  readonly attributes: Attributes;
  readonly volume: Pick<MountedVolume, 'lookUp' | 'sync' | 'dropCaches' | 'keep' | 'exclusively'>;
  readonly pace: Pace;
};

export type Difference = {readonly path: string; readonly isRepaired: boolean};

export async function* compareCopies(comparison: Comparison): AsyncGenerator<Difference> {
  const {copies, flushedAt, readsFile = () => true, pace} = comparison;
  const bricks = copies.map(({brick}) => brick);
  const isWanted = async (entry: Entry): Promise<boolean> => {
    await pace.rest();
    if (isIncomplete(entry.versions) || typesDiffer(entry)) return true;
    const mayDiffer = flushedAt === undefined || isSuspect(entry, bricks, flushedAt);
    return entry.versions.every(isFile) && mayDiffer && readsFile(entry);
  };
  for await (const batch of inBatches(walk(copies), isWanted)) {
    const pathsOf = (entries: readonly {readonly path: string}[]) => entries.map(({path}) => path);
    yield* restoreNames(comparison, pathsOf(batch.filter(({versions}) => isIncomplete(versions))));
    // The mount logs EIO for these, which is how the repair service learns of them.
    for (const {path} of batch.filter(typesDiffer)) await comparison.volume.lookUp(path);
    const files = await recordsOf(comparison, pathsOf(batch.filter(({versions}) => versions.every(isFile))));
    // Gluster takes an accused file for indexed, even when it creates it on a brick (afr_new_entry_mark_status). The
    // gate cannot index a file that its brick lacks, and one that no index lists would never be healed.
    const dataCopies = bricks.filter(({isArbiter}) => !isArbiter).length;
    const sound = new Set(files.filter(({trusted}) => trusted.length === dataCopies).map(({path}) => path));
    for (const {path, versions} of batch)
      if (!sound.has(path) && versions.some(isFile)) await comparison.volume.sync(path);
    yield* compareFiles(comparison, files);
    // The writer may still have data in its cache that all bricks have lost.
    if (flushedAt !== undefined) await comparison.volume.dropCaches(pathsOf(files));
  }
}

function isIncomplete(versions: Entry['versions']): boolean {
  return versions.includes(undefined) && versions.some((version) => version !== undefined);
}

async function* restoreNames(comparison: Comparison, paths: readonly string[]): AsyncGenerator<Difference> {
  const {copies, volume, pace} = comparison;
  const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
  /** The names in a directory that is missing or accused are left to self-heal. */
  const stillMissing = async (candidates: readonly string[]): Promise<readonly string[]> => {
    if (candidates.length === 0) return [];
    await pace.awaitWrites();
    const parents = await recordsOf(comparison, [...new Set(candidates.map(parentOf))]);
    const sound = parents.filter(({records}) => !copies.some(({brick}) => isAccused(brick, 'entry', records)));
    const versions = await Promise.all(candidates.map((path) => versionsOf(copies, path)));
    return candidates.filter(
      (path, index) => isIncomplete(versions[index] ?? []) && sound.some((parent) => parent.path === parentOf(path)),
    );
  };
  const missing = await stillMissing(paths);
  for (const path of missing) await volume.lookUp(path);
  const left = await stillMissing(missing);
  yield* missing.map((path) => ({path, isRepaired: !left.includes(path)}));
}

type Recorded = {
  readonly path: string;
  readonly gfid: string;
  /** What each copy has recorded against the other bricks. */
  readonly records: readonly (Accusations | undefined)[];
  /** The copies with content that no brick accuses. */
  readonly trusted: readonly Copy[];
};

/** A name with different GFIDs is left out, because it has a repair of its own. */
async function recordsOf({copies, attributes}: Comparison, paths: readonly string[]): Promise<readonly Recorded[]> {
  if (paths.length === 0) return [];
  const gfids = await Promise.all(copies.map((copy) => attributes.gfids(copy, paths)));
  const entries = paths.flatMap((path) => {
    const gfid = gfids[0]?.get(path);
    return gfid !== undefined && gfids.every((byPath) => byPath.get(path) === gfid) ? [{path, gfid}] : [];
  });
  const wanted = entries.map(({gfid}) => gfid);
  const accusations = await Promise.all(copies.map((copy) => attributes.accusations(copy, wanted)));
  return entries.map(({path, gfid}) => {
    const records = accusations.map((byGfid) => byGfid.get(gfid));
    const trusted = copies.filter(({brick}) => !brick.isArbiter && !isAccused(brick, 'data', records));
    return {path, gfid, records, trusted};
  });
}

type Verdict = Recorded & {readonly winner: CopySample; readonly losers: readonly CopySample[]};

/** After a power failure many files differ, and each difference is confirmed after a pause. */
const concurrentFiles = 32;

async function* compareFiles(comparison: Comparison, files: readonly Recorded[]): AsyncGenerator<Difference> {
  const {flushedAt, dataBricks, volume, pace} = comparison;
  const comparable = files.filter(({trusted}) => trusted.length > 1);
  const step = flushedAt === undefined ? 1 : concurrentFiles;
  const verdicts: Verdict[] = [];
  for (let start = 0; start < comparable.length; start += step) {
    const group = comparable.slice(start, start + step);
    const found = await Promise.all(group.map(({trusted, path}) => unlessAbsent(firstDifference(trusted, path, pace))));
    for (const [index, file] of group.entries()) {
      const samples = found[index];
      if (samples === null || samples === undefined) continue;
      const winner = flushedAt === undefined ? majorityOf(samples, dataBricks) : survivorOf(samples, dataBricks);
      if (winner === undefined) yield {path: file.path, isRepaired: false};
      else verdicts.push({...file, winner, losers: samples.filter(({byte}) => byte !== winner.byte)});
    }
  }
  if (verdicts.length === 0) return;
  const accused = await volume.exclusively(() => accuse(comparison, verdicts));
  for (const {path} of accused) await volume.sync(path);
  await volume.dropCaches(accused.map(({path}) => path));
  yield* accused.map(({path}) => ({path, isRepaired: true}));
  // Copies that agreed at the first difference may differ further on.
  yield* compareFiles(comparison, accused);
}

/**
 * Returns the files with the copies that are still trusted, which are fewer than before. A file that was replaced is
 * left out. Nothing is accused if another controller has accused the winner meanwhile.
 */
async function accuse(comparison: Comparison, verdicts: readonly Verdict[]): Promise<readonly Recorded[]> {
  const {copies, attributes, volume, flushedAt} = comparison;
  const paths = verdicts.map(({path}) => path);
  const current = await recordsOf(comparison, paths);
  const cases = verdicts.flatMap(({path, gfid, trusted, winner, losers}) => {
    const now = current.find((each) => each.path === path && each.gfid === gfid);
    if (now === undefined) return [];
    const wrong = now.trusted.includes(winner.copy) ? losers.filter(({copy}) => now.trusted.includes(copy)) : [];
    const isStillTrusted = (copy: Copy) => now.trusted.includes(copy) && !wrong.some((each) => each.copy === copy);
    return [{...now, wrong, trusted: trusted.filter(isStillTrusted)}];
  });
  // A copy that only ends early has nothing that the winner lacks.
  const isWorthKeeping = (loser: CopySample) => (flushedAt === undefined ? loser.byte !== undefined : holdsData(loser));
  for (const {path, wrong} of cases) for (const {copy} of wrong.filter(isWorthKeeping)) await volume.keep(copy, path);
  // Every trusted brick records it, so that the accusation outlasts the failure of one of them.
  for (const [index, accuser] of copies.entries()) {
    for (const {brick} of copies) {
      const changes = cases
        .filter(({trusted}) => trusted.includes(accuser) || accuser.brick.isArbiter)
        .filter(({wrong}) => wrong.some(({copy}) => copy.brick === brick))
        .map(({gfid, records}) => [gfid, {...(records[index]?.get(brick.id) ?? nothingPending), data: 1}] as const);
      await attributes.accuse(accuser, brick.id, new Map(changes));
    }
  }
  return cases;
}
