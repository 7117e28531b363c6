// Recognises runaway jobs: accounting records without an end whose job slurmctld no longer knows. A failover or a
// restore can leave them behind, and they would otherwise be charged for ever.

import {concat, type Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

/**
 * The queue must be read after the end of the period and before the accounting. Every job of the period that is really
 * still running is then in it.
 */
export type KnownJobs = {readonly ids: ReadonlySet<string>} | {readonly failure: Text};

const maxNamedJobs = 5;

export class RunawayJobs {
  readonly #known: ReadonlySet<string> | undefined;
  readonly #failure: Text | undefined;
  readonly #doubtful = new Set<string>();

  constructor(known: KnownJobs) {
    this.#known = 'ids' in known ? known.ids : undefined;
    this.#failure = 'failure' in known ? known.failure : undefined;
  }

  /** Called for each record without an end. If the queue was not read, every such job counts as running. */
  isRunaway(id: string): boolean {
    if (this.#known?.has(id)) return false;
    this.#doubtful.add(id);
    return this.#known !== undefined;
  }

  problems(): readonly Text[] {
    const count = this.#doubtful.size;
    if (count === 0) return [];
    if (this.#failure !== undefined)
      return [
        t('{count} jobs without an end count as running, because the queue was not read: {why}', {
          count,
          why: this.#failure,
        }),
      ];
    const jobs = concat`${[...this.#doubtful].slice(0, maxNamedJobs).join(', ')}${count > maxNamedJobs ? ', …' : ''}`;
    return [
      t(
        '{count} runaway jobs are not charged, because their end is unknown ({jobs}); hpcha-tui acknowledge-lost-jobs closes their records',
        {count, jobs},
      ),
    ];
  }
}
