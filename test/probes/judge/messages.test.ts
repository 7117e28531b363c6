// Every finding code has a message in both languages, and the compiler checks findings against it.

import {expect, it} from 'vitest';
import {criticalFinding} from '../../../src/actions/common-findings.ts';
import type {Finding} from '../../../src/base/core/finding.ts';
import {catalogue, findingText} from '../../../src/engine/findings/catalogue.ts';

it.each(Object.entries(catalogue))('%s has an English and a Korean message', (_code, {en, ko}) => {
  expect(en).toMatch(/[a-z]/);
  expect(ko).toMatch(/[가-힣]/);
});

it('the compiler rejects a finding with a missing parameter or an unknown code', () => {
  const rest = {level: 'warning', where: 'server1'} as const;
  const refused: readonly Finding[] = [
    // @ts-expect-error: {state} has no value.
    {...rest, code: 'GaleraNodeDown', params: {}},
    // @ts-expect-error: nor has it by way of a maker.
    criticalFinding('GaleraNodeDown', {}),
    // @ts-expect-error: there is no such message.
    {...rest, code: 'NoSuchCode', params: {}},
  ];
  expect(refused.map((finding) => /\{state\}|NoSuchCode/.test(findingText(finding)))).toEqual([true, true, true]);
});
