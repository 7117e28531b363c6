// Decides which packs of job directories a save keeps, and which it writes again.

/** Job directories such as `hash.3/job.13`, and the size of all that the pack holds. */
export type JobPack = {readonly id: string; readonly jobs: readonly string[]; readonly bytes: number};

export const fullPackBytes = 4 * 1024 ** 2;

const maxSmallPacks = 32;
const smallPacksPerMerge = 24;
const sparsePacksPerSave = 2;

/**
 * The jobs of the other packs are packed again. That bounds both the number of packs and the share of deleted jobs in
 * them. Clients wait for the save, so it does only a few megabytes of this work, and leaves the rest to later ones.
 */
export function packsToKeep(packs: readonly JobPack[], currentJobsIn: (pack: JobPack) => number): readonly JobPack[] {
  const used = packs.filter((pack) => currentJobsIn(pack) > 0);
  const sparse = used.filter((pack) => currentJobsIn(pack) * 2 <= pack.jobs.length);
  const rewritten = new Set(sparse.slice(0, sparsePacksPerSave));
  const small = used.filter(({bytes}) => bytes < fullPackBytes / 2).toSorted((a, b) => a.bytes - b.bytes);
  let mergedBytes = 0;
  for (const pack of small.length > maxSmallPacks ? small.slice(0, smallPacksPerMerge) : []) {
    if (mergedBytes >= fullPackBytes) break;
    rewritten.add(pack);
    mergedBytes += pack.bytes;
  }
  return used.filter((pack) => !rewritten.has(pack));
}
