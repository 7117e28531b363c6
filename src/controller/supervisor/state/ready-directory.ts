// The job directories that a standby unpacks in advance, so that a failover writes only the newest jobs.
//
// Invariant: the directory is used only if this process wrote all of it from verified packs, and those packs are the
// first ones of the generation, in its order.

import {mapConcurrently} from '../../../base/core/concurrency.ts';
import type {SlurmAccount} from '../slurm-account.ts';
import type {System} from '../system/system.ts';
import type {Generation} from './generation.ts';
import type {JobPack} from './job-packs.ts';
import {type Target, unpackJobs} from './unpack.ts';

export class ReadyDirectory {
  readonly #system: System;
  readonly #path: string;
  readonly #readOwner: () => Promise<SlurmAccount>;
  #owner: SlurmAccount | undefined;
  /** Null while the content is unknown. */
  #packs: readonly JobPack[] | null = null;
  #seenPacks: ReadonlySet<string> = new Set();
  #updating: Promise<unknown> = Promise.resolve();
  #isWanted = false;

  constructor(system: System, path: string, readOwner: () => Promise<SlurmAccount>) {
    this.#system = system;
    this.#path = path;
    this.#readOwner = readOwner;
  }

  /** Most packs are soon merged into larger ones, so only those that the previous call saw too are unpacked. */
  follow({jobPacks}: Generation, readPack: (id: string) => Promise<Buffer | null>): Promise<void> {
    const seenBefore = this.#seenPacks;
    this.#seenPacks = new Set(jobPacks);
    const update = this.#updating.then(async () => {
      let packs = (await this.#dropUnused(jobPacks)) ?? (await this.#clear());
      for (const id of jobPacks.slice(packs.length)) {
        const bytes = seenBefore.has(id) && !this.#isWanted ? await readPack(id) : null;
        if (bytes === null) return;
        this.#packs = null;
        packs = [...packs, await unpackJobs(this.#system, {id, bytes}, {directory: this.#path, owner: this.#owner})];
        this.#packs = packs;
      }
    });
    this.#updating = Promise.allSettled([update]);
    return update;
  }

  /** Resolves to the packs that the target then has. If there are none, it may not exist. */
  moveTo({directory, owner}: Target, {jobPacks}: Generation): Promise<readonly JobPack[]> {
    this.#isWanted = true;
    const move = this.#updating.then(async () => {
      this.#isWanted = false;
      const isSameOwner = owner?.uid === this.#owner?.uid && owner?.gid === this.#owner?.gid;
      const packs = isSameOwner ? await this.#dropUnused(jobPacks) : null;
      this.#packs = null;
      if (packs !== null) await this.#system.files.rename(this.#path, directory);
      return packs ?? [];
    });
    this.#updating = Promise.allSettled([move]);
    return move;
  }

  /** Keeps the packs with which that list begins, and resolves to them, or to null if the content is unknown. */
  async #dropUnused(ids: readonly string[]): Promise<readonly JobPack[] | null> {
    const before = this.#packs;
    if (before === null) return null;
    const kept: JobPack[] = [];
    for (const pack of before) if (pack.id === ids[kept.length]) kept.push(pack);
    if (kept.length === before.length) return before;
    this.#packs = null;
    const keptJobs = new Set(kept.flatMap(({jobs}) => jobs));
    const unused = new Set(before.flatMap(({jobs}) => jobs).filter((job) => !keptJobs.has(job)));
    await mapConcurrently([...unused], (job) => this.#remove(`${this.#path}/${job}`), 2);
    this.#packs = kept;
    return kept;
  }

  async #clear(): Promise<readonly JobPack[]> {
    this.#packs = null;
    this.#owner = await this.#readOwner();
    await this.#remove(this.#path);
    await this.#system.files.mkdir(this.#path, {mode: 0o755});
    this.#packs = [];
    return [];
  }

  #remove(path: string): Promise<void> {
    return this.#system.files.rm(path, {recursive: true, force: true});
  }
}
