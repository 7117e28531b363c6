// A generation: one complete version of Slurm's state, as a list of packs (docs/development/formats.md#slurm-state).

import type {GenerationSummary} from '../../../base/core/facts/slurm-lease.ts';

/** Format 1 has no `holdsMessages`, and its packs are all compressed with gzip. */
export const generationFormat = 2;

export type Generation = {
  readonly format: 1 | typeof generationFormat;
  /** Counts the starts of slurmctld. It is also the fencing token that compute nodes compare. */
  readonly term: number;
  readonly termId: string;
  /** Counts the generations of the term. */
  readonly sequence: number;
  readonly host: string;
  /** When slurmctld wrote job_state, in seconds since 1970. */
  readonly savedAt: number;
  /** No job ID from this one on was issued when job_state was written. */
  readonly nextJobId: number;
  /** True where slurmctld shut down in order after this state, so that it issued no further job ID. */
  readonly isFinal: boolean;
  /** The term acknowledged nothing before it was committed, so a job that this state lacks was never accepted. */
  readonly holdsMessages?: boolean;
  /** The files at the top of StateSaveLocation and in `crontab/`. Null only where slurmctld has never run. */
  readonly statePack: string | null;
  /** The job directories below `hash.*`. A later pack replaces the same path of an earlier one. */
  readonly jobPacks: readonly string[];
  /** For each recent term: every job with a lower ID either was saved or has been reported as lost. */
  readonly endedTerms: readonly {readonly termId: string; readonly accountedUntil: number}[];
};

export function parseGeneration(text: string): Generation {
  const parsed: Generation = JSON.parse(text);
  if (parsed.format !== 1 && parsed.format !== generationFormat)
    throw new Error(`the saved state has format ${parsed.format}; this version reads up to format ${generationFormat}`);
  return parsed;
}

export function packsOf({statePack, jobPacks}: Generation): readonly string[] {
  return statePack === null ? jobPacks : [statePack, ...jobPacks];
}

export function generationName({term, sequence}: Generation): string {
  return `${term}-${sequence}`;
}

export function summaryOf(generation: Generation): GenerationSummary {
  return {name: generationName(generation), savedAt: generation.savedAt, nextJobId: generation.nextJobId};
}

export function newestFirst(generations: readonly Generation[]): readonly Generation[] {
  return generations.toSorted((a, b) => b.term - a.term || b.sequence - a.sequence);
}

const keptOfEachKind = 5;
const retentionIntervalSeconds = 600;

/**
 * The newest generation of each of the last five saves, of the last five terms, and of the last five 10-minute
 * intervals.
 */
export function generationsToKeep(generations: readonly Generation[]): readonly Generation[] {
  const sorted = newestFirst(generations);
  const newestBy = (keyOf: (generation: Generation) => unknown): readonly Generation[] =>
    [...Map.groupBy(sorted, keyOf).values()].slice(0, keptOfEachKind).flatMap((group) => group.slice(0, 1));
  const kept = new Set([
    ...newestBy(({statePack}) => statePack),
    ...newestBy(({term}) => term),
    ...newestBy(({savedAt}) => Math.floor(savedAt / retentionIntervalSeconds)),
  ]);
  return sorted.filter((generation) => kept.has(generation));
}

const minHistoryBytes = 256 * 1024 ** 2;

/**
 * Leaves out the generations whose own packs would make the history larger than both the head and 256 MiB. The newest
 * one always stays.
 */
export function withinHistoryLimit(
  sorted: readonly Generation[],
  head: Generation,
  sizeOf: (pack: string) => number,
): readonly Generation[] {
  const bytesOf = (packs: readonly string[]): number => packs.reduce((sum, id) => sum + sizeOf(id), 0);
  const counted = new Set(packsOf(head));
  let freeBytes = Math.max(minHistoryBytes, bytesOf(packsOf(head)));
  return sorted.filter((generation, index) => {
    const own = packsOf(generation).filter((id) => !counted.has(id));
    if (index > 0 && bytesOf(own) > Math.max(0, freeBytes)) return false;
    freeBytes -= bytesOf(own);
    for (const id of own) counted.add(id);
    return true;
  });
}
