// Saves each change of the live state directory: first on this host, then on a majority, then as the head in etcd.

import type {Put} from '../lease/etcd.ts';
import type {HeldLease} from '../lease/held-lease.ts';
import {StateCapture} from '../state/capture.ts';
import {type Generation, packsOf} from '../state/generation.ts';
import type {Pack} from '../state/pack.ts';
import {unnamedPackLifetimeMs} from '../store/local-store.ts';
import type {Replicas} from '../store/replicas.ts';
import type {System} from '../system/system.ts';
import type {PreparedState} from './prepare-state.ts';

const rememberedTerms = 20;

/** The stores delete a pack that no generation names in time, so a commit must not rely on an older transfer. */
const maxReplicationMs = unnamedPackLifetimeMs * 0.75;

export class StateSaver {
  readonly #system: System;
  readonly #replicas: Replicas;
  readonly #lease: HeldLease;
  readonly #capture: StateCapture;
  #newest: Generation;
  #committed: Generation | null;
  #failingSince: number | null = null;
  #progressAt = Number.NEGATIVE_INFINITY;
  /** The work that was done for the unfinished save. Repeating it after a failure is no progress. */
  readonly #done = new Set<string>();
  #unsavedSince: number | null = null;

  constructor(system: System, replicas: Replicas, lease: HeldLease, directory: string, prepared: PreparedState) {
    this.#system = system;
    const {source, jobPacks, jobIds, nextJobId, accountedUntil} = prepared;
    this.#replicas = replicas;
    this.#lease = lease;
    const storePack = async (pack: Pack): Promise<void> => {
      await replicas.local.writePack(pack);
      this.#noteProgress(`stored ${pack.id}`);
    };
    this.#capture = new StateCapture(this.#system, directory, storePack, {
      jobPacks,
      jobIds,
      startedEmpty: nextJobId === null,
    });
    this.#committed = lease.inheritedHead;
    this.#newest = {
      ...source,
      ...lease.holder,
      term: source.term + 1,
      sequence: 0,
      nextJobId: nextJobId ?? source.nextJobId,
      isFinal: false,
      endedTerms: [{termId: source.termId, accountedUntil}, ...source.endedTerms].slice(0, rememberedTerms),
    };
  }

  /**
   * Commits the new term before slurmctld may serve. From then on a successor skips the job IDs of this term, and no
   * tail of the previous term is used any more.
   */
  async beginTerm(alongside: readonly Put[]): Promise<void> {
    await this.#commit(alongside);
  }

  /** `isFinal`: slurmctld has shut down in order. */
  async save({thorough = false, isFinal = false} = {}): Promise<void> {
    this.#failingSince ??= this.#system.now();
    const captured = await this.#capture.capture(thorough);
    const isSameJobState = captured === null || captured.savedAt === this.#newest.savedAt;
    if (this.#capture.oldestUnsavedJob === undefined) this.#unsavedSince = null;
    else if (this.#unsavedSince === null || !isSameJobState) this.#unsavedSince = this.#system.now();
    if (captured !== null) {
      // slurmctld also exits with 0 where its last save failed.
      const isComplete = isFinal && this.#unsavedSince === null;
      this.#newest = {...this.#newest, ...captured, sequence: this.#newest.sequence + 1, isFinal: isComplete};
      await this.#replicas.local.writeTail(this.#newest);
    }
    if (this.#newest !== this.#committed) await this.#commit([]);
    this.#failingSince = null;
    this.#done.clear();
  }

  /** For how long the saves have been unfinished or failing. */
  delayMs(): number {
    return this.#failingSince === null ? 0 : this.#system.now() - this.#failingSince;
  }

  /** When a save last stored or replicated a further pack. */
  get progressAt(): number {
    return this.#progressAt;
  }

  /** Since when a job directory has been waiting for slurmctld's next job_state. */
  get unsavedSince(): number | null {
    return this.#unsavedSince;
  }

  #noteProgress(work: string): void {
    if (!this.#done.has(work)) this.#progressAt = this.#system.now();
    this.#done.add(work);
  }

  async #commit(alongside: readonly Put[]): Promise<void> {
    const generation = this.#newest;
    const replicated = new Set(this.#committed === null ? [] : packsOf(this.#committed));
    const startedAt = this.#system.now();
    for (const id of packsOf(generation).filter((each) => !replicated.has(each))) {
      await this.#replicas.replicate([id]);
      this.#noteProgress(`replicated ${id}`);
    }
    if (this.#system.now() - startedAt > maxReplicationMs)
      throw new Error(`the replication took more than ${maxReplicationMs / 1000} s`);
    await this.#lease.commit(generation, alongside);
    this.#committed = generation;
  }
}
