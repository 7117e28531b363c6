// Which pack has the current files of each job directory. Every reply waits for a save, so the work here follows what
// has changed, and not the length of the queue.

import {basename, dirname} from 'node:path';
import {type JobPack, packsToKeep} from './job-packs.ts';
import {jobIdOf} from './job-state.ts';

/** The names in each `hash.N`. */
export type Listings = ReadonlyMap<string, readonly string[]>;

export type PackingPlan = {
  readonly dropped: readonly JobPack[];
  /** The jobs that have no pack once those are dropped. */
  readonly toPack: readonly string[];
  /** Those of them that never had one. */
  readonly appeared: readonly string[];
};

export class JobIndex {
  #listings: Listings;
  /** In the order in which they are unpacked. */
  readonly #currentJobs = new Map<JobPack, Set<string>>();
  readonly #packOf = new Map<string, JobPack>();
  readonly #unpacked = new Map<string, 'appeared' | 'changed'>();

  /** `packs` hold all that the directory has. */
  constructor(packs: readonly JobPack[]) {
    this.apply([], packs);
    const byHash = Map.groupBy(this.#packOf.keys(), (job) => dirname(job));
    this.#listings = new Map([...byHash].map(([hash, jobs]) => [hash, jobs.map((job) => basename(job))]));
  }

  get packIds(): readonly string[] {
    return [...this.#currentJobs.keys()].map(({id}) => id);
  }

  has(job: string): boolean {
    return this.#packOf.has(job) || this.#unpacked.has(job);
  }

  /** `changed`: the jobs whose files differ from those in their packs. */
  observe(listings: Listings, changed: Iterable<string>): void {
    for (const hash of new Set([...this.#listings.keys(), ...listings.keys()])) {
      const [before, now] = differingParts(this.#listings.get(hash) ?? [], listings.get(hash) ?? []);
      for (const name of before) if (!now.has(name)) this.#forget(`${hash}/${name}`);
      for (const name of now)
        if (!before.has(name) && jobIdOf(`${hash}/${name}`) !== null) this.#unpacked.set(`${hash}/${name}`, 'appeared');
    }
    this.#listings = listings;
    for (const job of changed) {
      if (!this.#packOf.has(job)) continue;
      this.#forget(job);
      this.#unpacked.set(job, 'changed');
    }
  }

  /** It changes nothing, so a save that has failed is repeated with the same plan. */
  plan(): PackingPlan {
    const packs = [...this.#currentJobs.keys()];
    const kept = new Set(packsToKeep(packs, (pack) => this.#currentJobs.get(pack)?.size ?? 0));
    const dropped = packs.filter((pack) => !kept.has(pack));
    const unpacked = [...this.#unpacked.keys()];
    return {
      dropped,
      toPack: [...dropped.flatMap((pack) => [...(this.#currentJobs.get(pack) ?? [])]), ...unpacked],
      appeared: unpacked.filter((job) => this.#unpacked.get(job) === 'appeared'),
    };
  }

  apply(dropped: readonly JobPack[], added: readonly JobPack[]): void {
    for (const pack of dropped) this.#currentJobs.delete(pack);
    for (const pack of added) {
      for (const job of pack.jobs) {
        this.#forget(job);
        this.#packOf.set(job, pack);
      }
      this.#currentJobs.set(pack, new Set(pack.jobs));
    }
  }

  #forget(job: string): void {
    const pack = this.#packOf.get(job);
    if (pack !== undefined) this.#currentJobs.get(pack)?.delete(job);
    this.#packOf.delete(job);
    this.#unpacked.delete(job);
  }
}

/** Leaves out their common beginning and end, which is nearly all of two listings of one directory. */
function differingParts(a: readonly string[], b: readonly string[]): readonly [Set<string>, Set<string>] {
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && a[head] === b[head]) head += 1;
  while (head + tail < shorter && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail += 1;
  return [new Set(a.slice(head, a.length - tail)), new Set(b.slice(head, b.length - tail))];
}
