// Every code has a rule or a kind, and advice, in both languages. The generated reference is current.

import {readdirSync, readFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {describe, expect, it} from 'vitest';
import {findingsReference, referencePages, severitiesInRule} from '../../scripts/findings-reference/page.ts';
import {postureLints} from '../../scripts/findings-reference/posture-lints.ts';
import {languages} from '../../src/base/core/message.ts';
import {catalogue, findingText} from '../../src/engine/findings/catalogue.ts';

const root = resolve(import.meta.dirname, '../..');
const entries = Object.entries(catalogue);
const rules = entries.flatMap(([code, {rule}]) => (rule === undefined ? [] : [[code, rule] as const]));
const overridable = entries.filter(([, {override}]) => override !== undefined).map(([code]) => code);

function sourcesIn(directory: string): readonly {readonly path: string; readonly text: string}[] {
  return readdirSync(join(root, directory), {recursive: true, encoding: 'utf8'})
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => ({path: join(directory, name), text: readFileSync(join(root, directory, name), 'utf8')}));
}

describe('rules', () => {
  it('exist, with a severity, for every finding of status', () => {
    const findings = entries.filter(([, {kind}]) => kind === undefined).map(([code]) => code);
    expect(findings.filter((code) => severitiesInRule(code, 'en').length === 0)).toEqual([]);
  });

  it.each(rules)('give the same thresholds and severities in both languages: %s', (code, {en, ko}) => {
    const numbers = (text: string): readonly string[] =>
      [...new Set(text.replaceAll(/(\d)[ ,](?=\d{3})/g, '$1').match(/\d+(?= ?%)|\b\d{2,}\b/g) ?? [])].sort();
    expect(numbers(ko)).toEqual(numbers(en));
    expect(severitiesInRule(code, 'ko')).toEqual(severitiesInRule(code, 'en'));
  });
});

describe('advice', () => {
  it('exists for every code in exactly one place: in its message or beside it', () => {
    const wrong = entries.filter(([, {parts, advice}]) => (parts === undefined) === (advice === undefined));
    expect(wrong.map(([code]) => code)).toEqual([]);
  });

  it('is part of the message of every refusal', () => {
    const without = entries.filter(([, {kind, parts}]) => kind === 'refusal' && parts === undefined);
    expect(without.map(([code]) => code)).toEqual([]);
  });

  it('is printed after what happened', () => {
    expect(findingText({code: 'RedisTargetSilent', where: 'server2', params: {}})).toBe(
      'Redis on server2 does not respond. Start it with hpcha-tui start --phase 3.',
    );
  });
});

describe('overrides', () => {
  it('are listed only for refusals', () => {
    expect(overridable.filter((code) => catalogue[code]?.kind !== 'refusal')).toEqual([]);
  });

  it('are listed, with the same scope, for every message that offers one', () => {
    const offers = entries.flatMap(([, {en}]) => [...en.matchAll(/--override ([A-Z]\w+)(:)?/g)]);
    expect(offers.length).toBeGreaterThan(5);
    for (const [, code = '', colon] of offers)
      expect(catalogue[code]?.override?.scope, code).toBe(colon ? 'host' : 'cluster');
  });

  it('are listed for every planner that marks a refusal as overridable', () => {
    const planners = [...sourcesIn('src/actions'), ...sourcesIn('src/engine/cluster')].filter(({text}) =>
      /\boverridable(: |\(\w+\()/.test(text),
    );
    const unlisted = planners.filter(({text}) => !overridable.some((code) => text.includes(`'${code}'`)));
    expect(planners.length).toBeGreaterThan(5);
    expect(unlisted.map(({path}) => path)).toEqual([]);
  });
});

describe('the findings reference', () => {
  it.each(languages)('is current in %s', (language) => {
    const page = readFileSync(join(root, referencePages[language]), 'utf8');
    expect(page, 'run: node scripts/findings-page.ts').toBe(findingsReference(language));
  });

  it('has no unresolved Korean particle', () => {
    expect(findingsReference('ko').match(/[이은을와]\([가는를과]\)|\([으이]\)/g)).toBeNull();
  });

  it('has the posture lints L01 to L22, and a finding for each one that a command fixes', () => {
    expect(postureLints.map(({id}) => id)).toEqual(
      Array.from({length: 22}, (_unused, index) => `L${String(index + 1).padStart(2, '0')}`),
    );
    const reported = entries.flatMap(([, {lint}]) => lint ?? []);
    expect(postureLints.filter((lint) => 'commands' in lint && !reported.includes(lint.id))).toEqual([]);
    expect(postureLints.map(({id}) => id)).toEqual(expect.arrayContaining(reported));
  });
});
