// Tests for a condition under which a phase warns or refuses: when it holds, similar cases in which it does not, and
// its text.

import {describe, expect, it} from 'vitest';
import type {Phase} from '../../../src/actions/phase.ts';
import type {Finding} from '../../../src/base/core/finding.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {bareSnapshot} from './cluster.ts';
import {expectWords, findingOf, saidBy, type Words} from './words.ts';

export type Situation = {readonly config: ClusterConfig; readonly snapshot: Snapshot};

/** New hosts, with one thing changed. */
export function bare(config: ClusterConfig, change: (snapshot: Snapshot) => Snapshot = (same) => same): Situation {
  return {config, snapshot: change(bareSnapshot(config))};
}

export type Condition = {
  readonly code: string;
  readonly phase: Phase;
  readonly when: readonly Situation[];
  /** Similar cases that must not produce the finding. */
  readonly unless: readonly Situation[];
  readonly says: Pick<Finding, 'level' | 'where' | 'params'>;
  readonly words: Words;
};

/** Defines two tests for each condition: it is reported when it holds, and not otherwise. */
export function provokeAll(conditions: readonly Condition[]): void {
  describe.each(conditions)('$code', ({code, phase, when, unless, says, words}) => {
    it.each(when)('is reported with its location, its facts and the remedy', ({config, snapshot}) => {
      const part = phase.plan(snapshot, config);
      const finding = findingOf(part, code);
      expect(finding).toMatchObject(says);
      expect(finding.params).toEqual(says.params);
      // A critical finding refuses the phase. A warning accompanies its steps.
      expect(part.kind).toBe(says.level === 'critical' ? 'refusal' : 'part');
      expectWords(finding, words);
    });

    it.each(unless)('is not reported if it does not hold', ({config, snapshot}) => {
      expect(saidBy(phase.plan(snapshot, config)).map((each) => each.code)).not.toContain(code);
    });
  });
}
