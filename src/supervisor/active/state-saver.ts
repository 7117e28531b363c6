// Saves each change of the live state directory: first on this host, then on a majority, then as the head in etcd.

import type {Put} from '../lease/etcd.ts';
import type {HeldLease} from '../lease/held-lease.ts';
import {StateCapture} from '../state/capture.ts';
import {type Generation, packsOf} from '../state/generation.ts';
import type {Replicas} from '../store/replicas.ts';
import type {System} from '../system/system.ts';
import type {PreparedState} from './prepare-state.ts';

const rememberedTerms = 20;

export class StateSaver {
  readonly #system: System;
  readonly #replicas: Replicas;
  readonly #lease: HeldLease;
  readonly #capture: StateCapture;
  #newest: Generation;
  #committed: Generation | null;
  #failingSince: number | null = null;
  #unsavedSince: number | null = null;

  constructor(system: System, replicas: Replicas, lease: HeldLease, directory: string, prepared: PreparedState) {
    this.#system = system;
    const {source, jobPacks, jobIds, nextJobId, accountedUntil} = prepared;
    this.#replicas = replicas;
    this.#lease = lease;
    this.#capture = new StateCapture(this.#system, directory, (pack) => replicas.local.writePack(pack), {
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
  }

  /** For how long the saves have been unfinished or failing. */
  delayMs(): number {
    return this.#failingSince === null ? 0 : this.#system.now() - this.#failingSince;
  }

  /** Since when a job directory has been waiting for slurmctld's next job_state. */
  get unsavedSince(): number | null {
    return this.#unsavedSince;
  }

  async #commit(alongside: readonly Put[]): Promise<void> {
    const generation = this.#newest;
    const replicated = new Set(this.#committed === null ? [] : packsOf(this.#committed));
    await this.#replicas.replicate(packsOf(generation).filter((id) => !replicated.has(id)));
    await this.#lease.commit(generation, alongside);
    this.#committed = generation;
  }
}
