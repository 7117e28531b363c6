// Helpers to assert a finding: its location, its facts, and the fault and remedy in both languages.

import {expect} from 'vitest';
import type {PhasePart} from '../../../src/actions/phase.ts';
import type {Finding} from '../../../src/base/core/finding.ts';
import type {Language} from '../../../src/base/core/message.ts';
import type {PlanResult} from '../../../src/base/core/plan.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';

/** The patterns for the fault and the remedy that the text must match in each language. */
export type Words = Readonly<Record<Language, readonly [fault: RegExp, wayOut: RegExp]>>;

/** The blockers or notes of a plan or phase. */
export function saidBy(result: PlanResult | PhasePart): readonly Finding[] {
  switch (result.kind) {
    case 'refusal':
      return result.findings;
    case 'part':
      return result.notes;
    default:
      return result.plan.notes;
  }
}

/** The only finding with that code. A failure lists the codes that are present. */
export function findingOf(result: PlanResult | PhasePart, code: string): Finding {
  const all = saidBy(result);
  const found = all.filter((each) => each.code === code);
  expect(found, `among ${all.map((each) => each.code).join(' ')}`).toHaveLength(1);
  const [only] = found;
  if (only === undefined) throw new Error(`no ${code}`);
  return only;
}

/** Asserts that the text has no unfilled placeholder and matches the patterns. */
export function expectWords(finding: Finding, words: Words): void {
  for (const language of ['en', 'ko'] as const) {
    const text = findingText(finding, language);
    expect(text).not.toMatch(/\{\w+\}/);
    for (const part of words[language]) expect(text).toMatch(part);
  }
}
