// The CPUs and GPUs that each user's running jobs occupy.

export type Usage = {readonly user: string; readonly jobs: number; readonly cpus: number; readonly gpus: number};

/** Sums squeue's `tres-alloc` of the running jobs per user. The user with the most CPUs comes first. */
export function usageByUser(jobs: readonly {readonly user: string; readonly tres: string}[]): readonly Usage[] {
  return [...Map.groupBy(jobs, ({user}) => user)]
    .map(([user, own]) => {
      const sum = (pattern: RegExp): number =>
        own.reduce((all, {tres}) => all + Number(pattern.exec(tres)?.[1] ?? 0), 0);
      return {user, jobs: own.length, cpus: sum(/\bcpu=(\d+)/), gpus: sum(/gres\/gpu=(\d+)/)};
    })
    .sort((a, b) => b.cpus - a.cpus);
}
