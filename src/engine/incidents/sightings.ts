// Remembers since when each finding has been present in successive judgements.

import {type Finding, findingKey} from '../../base/core/finding.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {relationsOf} from '../findings/catalogue.ts';
import {isConfirmedEachTime, isUnconfirmed} from './confirmation.ts';

/** A finding that reappears within this time is treated as continuous. */
export const flickerMs = 5000;

/** When a finding first and last appeared. `witnessed` is false if it already existed in the first judgement. */
export type Sighting = {readonly since: Instant; readonly lastAt: Instant; readonly witnessed: boolean};

export class Sightings {
  readonly #byKey = new Map<string, Sighting>();
  #judgements = 0;
  #at: Instant = 0;

  record(findings: readonly Finding[], at: Instant): void {
    for (const [key, {lastAt}] of this.#byKey) {
      const wasAway = lastAt !== this.#at;
      if (wasAway && (at - lastAt > flickerMs || isConfirmedEachTime(key))) this.#byKey.delete(key);
    }
    this.#judgements += 1;
    this.#at = at;
    for (const finding of findings)
      if (finding.level !== 'info') this.#byKey.set(findingKey(finding), {...this.of(finding), lastAt: at});
  }

  /** A finding that was not recorded counts as new in the latest judgement. */
  of(finding: Finding): Sighting {
    return this.#byKey.get(findingKey(finding)) ?? {since: this.#at, lastAt: this.#at, witnessed: this.#judgements > 1};
  }

  /** Whether the finding is still within the time that a failover may take. */
  isPassing(finding: Finding): boolean {
    const {since, witnessed} = this.of(finding);
    return witnessed && this.#at - since < (relationsOf(finding.code).graceSeconds ?? 0) * 1000;
  }

  /** The unconfirmed findings, and a `NoTolerance` that appeared with them, since it comes from the same readings. */
  suspected(findings: readonly Finding[], snapshot: Snapshot): readonly Finding[] {
    const since = (finding: Finding): Instant => this.of(finding).since;
    const open = findings.filter((each) => this.of(each).witnessed && isUnconfirmed(each, since(each), snapshot));
    return [
      ...open,
      ...findings.filter((each) => each.code === 'NoTolerance' && open.some((other) => since(other) === since(each))),
    ];
  }
}
