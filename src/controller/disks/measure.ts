// One round of the disk usage service: applies the quotas, and measures the directories that are due.

import type {DirectoryUsage, Place, Quotas, UsageRecord} from '../../base/core/disk-usage.ts';
import {hasWrongLimit, quotaOf} from '../../base/core/quotas.ts';

export type Totals = Pick<DirectoryUsage, 'bytes' | 'entries'>;

export type Disks = {
  /** The names of the directories in a directory. */
  list(path: string): Promise<readonly string[]>;
  /** GlusterFS's totals and limit, by path on the local brick. */
  counted(
    volume: string,
    paths: readonly string[],
  ): Promise<(path: string) => Totals & {readonly enforcedBytes: number | null}>;
  setLimit(volume: string, inVolume: string, bytes: number | null): Promise<void>;
  walk(path: string): Promise<Totals>;
};

export type Round = {
  readonly places: readonly Place[];
  readonly quotas: Quotas | null;
  readonly before: readonly DirectoryUsage[];
  readonly disks: Disks;
  now(): number;
};

const minWalkPauseMs = 10 * 60_000;

/** A directory is walked for at most 1 % of the time, however large it is. */
const pausePerWalk = 100;

/** A walk can take hours, so what is known is also yielded this often. */
const progressMs = 60_000;

const maxErrors = 5;

/** The last record is complete. A place that cannot be listed keeps its earlier measurements. */
export async function* measureDisks(round: Round): AsyncGenerator<UsageRecord> {
  const {places, before, disks, now} = round;
  const errors: string[] = [];
  const orFallback = <T>(attempt: Promise<T>, fallback: T): Promise<T> =>
    attempt.catch((thrown: unknown) => {
      errors.push(thrown instanceof Error ? thrown.message : String(thrown));
      return fallback;
    });
  const found = new Map<string, DirectoryUsage>();
  const walks: {readonly directory: DirectoryUsage; readonly root: string}[] = [];
  for (const place of places) {
    const earlier = before.filter(({kind}) => kind === place.kind);
    const listed = await orFallback(readPlace(round, place), undefined);
    for (const directory of listed ?? earlier) found.set(directory.path, directory);
    for (const directory of listed ?? []) {
      const {source, volume} = place;
      if (volume === undefined) {
        if (isDue(directory, now())) walks.push({directory, root: source});
      } else if (hasWrongLimit(directory) && errors.length < maxErrors) {
        const {name, quotaBytes} = directory;
        const applying = disks.setLimit(volume.name, `${volume.path}/${name}`, quotaBytes);
        const applied = applying.then((): DirectoryUsage => ({...directory, enforcedBytes: quotaBytes}));
        found.set(directory.path, await orFallback(applied, directory));
      }
    }
  }
  const record = (): UsageRecord => ({
    schema: 1,
    at: now(),
    directories: [...found.values()],
    errors: errors.slice(0, maxErrors),
  });
  let yieldedAt = Number.NEGATIVE_INFINITY;
  for (const {directory, root} of walks) {
    const since = now();
    if (since - yieldedAt >= progressMs) {
      yieldedAt = since;
      yield record();
    }
    const totals = await orFallback(disks.walk(`${root}/${directory.name}`), {bytes: null, entries: null});
    found.set(directory.path, {...directory, ...totals, measuredAt: now(), walkMs: now() - since});
  }
  yield record();
}

async function readPlace({quotas, before, disks, now}: Round, {kind, path, source, volume}: Place) {
  const names = await disks.list(source);
  const named = names.map((name) => ({kind, name, path: `${path}/${name}`, quotaBytes: quotaOf(quotas, {kind, name})}));
  if (volume === undefined) {
    const walked = new Map(before.filter(({walkMs}) => walkMs !== undefined).map((each) => [each.path, each]));
    return named.map(
      (each): DirectoryUsage => ({
        ...(walked.get(each.path) ?? {bytes: null, entries: null, measuredAt: now()}),
        ...each,
      }),
    );
  }
  const counted = await disks.counted(
    volume.name,
    names.map((name) => `${source}/${name}`),
  );
  return named.map((each): DirectoryUsage => ({...each, ...counted(`${source}/${each.name}`), measuredAt: now()}));
}

/** A measurement from the future is one from before the clock was set back. */
function isDue({walkMs, measuredAt}: DirectoryUsage, now: number): boolean {
  return (
    walkMs === undefined || measuredAt > now || now - measuredAt >= Math.max(minWalkPauseMs, pausePerWalk * walkMs)
  );
}
