// Saves each change of the live state directory: on this host and on a majority, and then as the head in etcd.

import type {Put} from '../lease/etcd.ts';
import type {HeldLease} from '../lease/held-lease.ts';
import {StateCapture} from '../state/capture.ts';
import {type Generation, generationFormat, packsOf} from '../state/generation.ts';
import type {Pack} from '../state/pack.ts';
import {unnamedPackLifetimeMs} from '../store/local-store.ts';
import type {Replicas} from '../store/replicas.ts';
import type {System} from '../system/system.ts';
import type {PreparedState} from './prepare-state.ts';

const rememberedTerms = 20;

/** The stores delete a pack that no generation names in time, so a commit must not rely on an older transfer. */
const maxReplicationMs = unnamedPackLifetimeMs * 0.75;

type SaveOptions = {
  readonly thorough?: boolean;
  /** No further save follows, so a state that reaches no majority is at least kept on this host. */
  readonly isLast?: boolean;
  /** slurmctld has shut down in order. */
  readonly isFinal?: boolean;
};

export class StateSaver {
  /** Replies and launches wait for the commit. */
  readonly holdsMessages: boolean;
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
  /** The packs that have reached a majority in this call of `save`. */
  readonly #replicated = new Set<string>();
  /** A tail keeps acknowledged jobs that reach no majority. Without one, packs are replicated while they are written. */
  #writesTail = true;
  #unsavedSince: number | null = null;

  constructor(
    system: System,
    replicas: Replicas,
    lease: HeldLease,
    directory: string,
    prepared: PreparedState,
    holdsMessages: boolean,
  ) {
    this.holdsMessages = holdsMessages;
    this.#system = system;
    const {source, jobPacks, jobIds, nextJobId, accountedUntil} = prepared;
    this.#replicas = replicas;
    this.#lease = lease;
    const storePack = async (pack: Pack): Promise<void> => {
      const isSentNow = !this.#writesTail;
      await Promise.all([replicas.local.writePack(pack), isSentNow && replicas.sendToMajority(pack)]);
      if (isSentNow) this.#replicated.add(pack.id);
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
      format: generationFormat,
      holdsMessages,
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
    await this.#commit(alongside, this.#system.now());
  }

  /** Resolves to whether it captured the directory and committed that. With `thorough`, only a race prevents this. */
  async save({thorough = false, isLast = false, isFinal = false}: SaveOptions = {}): Promise<boolean> {
    const startedAt = this.#system.now();
    this.#failingSince ??= startedAt;
    this.#writesTail = isLast || !this.holdsMessages;
    this.#replicated.clear();
    const captured = await this.#capture.capture(thorough);
    const isSameJobState = captured === null || captured.savedAt === this.#newest.savedAt;
    if (this.#capture.oldestUnsavedJob === undefined) this.#unsavedSince = null;
    else if (this.#unsavedSince === null || !isSameJobState) this.#unsavedSince = this.#system.now();
    if (captured !== null) {
      // slurmctld also exits with 0 where its last save failed.
      const isComplete = isFinal && this.#unsavedSince === null;
      this.#newest = {...this.#newest, ...captured, sequence: this.#newest.sequence + 1, isFinal: isComplete};
      if (this.#writesTail) await this.#replicas.local.writeTail(this.#newest);
    }
    if (this.#newest !== this.#committed) await this.#commit([], this.#writesTail ? this.#system.now() : startedAt);
    this.#failingSince = null;
    this.#done.clear();
    return captured !== null;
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

  /** `startedAt`: no pack was sent before this time. */
  async #commit(alongside: readonly Put[], startedAt: number): Promise<void> {
    const generation = this.#newest;
    const replicated = new Set([...(this.#committed === null ? [] : packsOf(this.#committed)), ...this.#replicated]);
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
