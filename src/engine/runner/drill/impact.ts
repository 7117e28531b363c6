// Records the findings during a drill, and detects those that require an immediate abort.

import {toHpchaError} from '../../../base/core/error.ts';
import type {Finding} from '../../../base/core/finding.ts';
import {type Incident, mergeIncidents} from '../../../base/core/incident.ts';
import {t} from '../../../base/text/phrases.ts';
import type {ClusterStatus, DrillDeps} from './drill-deps.ts';

/**
 * These findings mean that data is at risk, so they abort the drill immediately
 * (docs/development/services.md#drill-engine).
 */
const abortCodes = /SplitBrain|TwoPrimaries|DualControl|Diverged/;

type ImpactDeps = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'read'>};

export type SeenFinding = {readonly code: string; readonly where: string; readonly at: number};

export class Impact {
  readonly #deps: ImpactDeps;
  readonly #now: () => number;
  readonly #seen = new Map<string, SeenFinding>();
  readonly #afterRestore: Finding[] = [];
  #abortFinding: Finding | null = null;
  #incidents: readonly Incident[] = [];

  /** `now` returns the milliseconds since the start of the drill. */
  constructor(deps: ImpactDeps, now: () => number) {
    this.#deps = deps;
    this.#now = now;
  }

  /** Every finding with the time of its first appearance. */
  get seen(): readonly SeenFinding[] {
    return [...this.#seen.values()];
  }

  /** The finding that requires an abort, or null. */
  get abortFinding(): Finding | null {
    return this.#abortFinding;
  }

  /**
   * Findings of that kind which appeared only after the fault was undone. They are too late for an abort, and go into
   * the report.
   */
  get afterRestore(): readonly Finding[] {
    return this.#afterRestore;
  }

  /**
   * Probes the cluster while the fault is active. A failure is reported but does not abort the drill, because the fault
   * may have caused it.
   */
  async probe(signal: AbortSignal): Promise<void> {
    try {
      const worst = this.#record(await this.#deps.support.read(signal));
      this.#abortFinding ??= worst;
    } catch (thrown) {
      this.#deps.progress(t('a status check failed: {why}', {why: toHpchaError(thrown, 'drill').text}));
    }
  }

  /** Records a status that was read after the fault was undone. */
  recordAfterRestore(judged: ClusterStatus): void {
    const worst = this.#record(judged);
    if (worst !== null && !this.#afterRestore.some(({code}) => code === worst.code)) this.#afterRestore.push(worst);
  }

  /** The causes of the incidents during the drill, oldest first. */
  get causes(): readonly Finding[] {
    return this.#incidents
      .map(({cause}) => cause)
      .filter(({code}) => code !== 'DrillResidue')
      .toReversed();
  }

  #record({findings, incidents = []}: ClusterStatus): Finding | null {
    this.#incidents = mergeIncidents(this.#incidents, incidents);
    for (const {code, where, level} of findings) {
      // DrillResidue only reports this drill's own marker file on the target.
      if (level === 'info' || code === 'DrillResidue' || this.#seen.has(`${code} ${where}`)) continue;
      this.#seen.set(`${code} ${where}`, {code, where, at: Math.round(this.#now())});
    }
    // Such a finding becomes critical only when a second sample confirms it
    // (docs/development/services.md#second-sample).
    return findings.find(({code, level}) => level === 'critical' && abortCodes.test(code)) ?? null;
  }
}
