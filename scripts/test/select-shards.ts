// Chooses the shards of a run: those that a change can reach, or the whole suite with its rotations.

import {type Area, areaOf} from './areas.ts';
import type {Reached} from './reach.ts';
import {expectedMinutes, type ShardResults} from './shard-results.ts';
import type {Shard} from './shards.ts';

/** What a shard is worth for one reason to run it. A changed test outweighs any number of areas. */
const worth = {changedTest: 1000, subject: 10, also: 1, changedHelper: 1} as const;

export type Change = {
  readonly paths: readonly string[];
  /** The test files that have changed, or that import a changed file of `test`. */
  readonly tests: readonly Reached[];
};

/**
 * The shards that the change can reach, by their worth per minute. An area is worth less for each earlier shard that has
 * it as a subject, so that every changed area gets a shard before one gets many.
 */
export function reachedShards(shards: readonly Shard[], change: Change, results: ShardResults): readonly Shard[] {
  const changedAreas = [...new Set(change.paths.flatMap((path) => areaOf(path) ?? []))];
  const ranked: Shard[] = [];
  const worthForArea = ({subjects, also = []}: Shard, area: Area): number => {
    const own = subjects.includes(area) ? worth.subject : also.includes(area) ? worth.also : 0;
    return own / (1 + ranked.filter((earlier) => earlier.subjects.includes(area)).length) ** 2;
  };
  const worthPerMinute = (shard: Shard): number =>
    changedAreas.reduce((sum, area) => sum + worthForArea(shard, area), worthOfTests(shard, change)) /
    Math.max(1, expectedMinutes(shard, results));
  const remaining = shards.filter((shard) => worthPerMinute(shard) > 0);
  while (remaining.length > 0) {
    const values = remaining.map(worthPerMinute);
    ranked.push(...remaining.splice(values.indexOf(Math.max(...values)), 1));
  }
  return ranked;
}

function worthOfTests({files}: Shard, {tests}: Change): number {
  const own = tests.filter(({file}) => files.some((path) => file.startsWith(path)));
  if (own.length === 0) return 0;
  return own.some(({steps}) => steps === 0) ? worth.changedTest : worth.changedHelper;
}

/** Keeps the order, and leaves out each shard that is not expected to finish in the time that is left. */
export function fitInto(minutes: number, shards: readonly Shard[], results: ShardResults): readonly Shard[] {
  let left = minutes;
  return shards.filter((shard) => {
    const needed = expectedMinutes(shard, results);
    if (needed > left) return false;
    left -= needed;
    return true;
  });
}

/**
 * Keeps one shard of each rotation: one that has not passed, or else the one that ran longest ago. `day` decides between
 * shards without a result, so that fresh clones do not all take the same one.
 */
export function inRotation(shards: readonly Shard[], results: ShardResults, day: number): readonly Shard[] {
  const next = (group: readonly Shard[]): Shard | undefined => {
    const untried = group.filter(({name}) => !(name in results));
    const finishedAt = ({name}: Shard): string => results[name]?.finishedAt ?? '';
    return (
      group.find(({name}) => name in results && results[name]?.outcome !== 'passed') ??
      untried[day % untried.length] ??
      group.toSorted((a, b) => finishedAt(a).localeCompare(finishedAt(b)))[0]
    );
  };
  return shards.filter(
    (shard) =>
      shard.rotation === undefined || shard === next(shards.filter(({rotation}) => rotation === shard.rotation)),
  );
}
