// Rules name findings that exist, say the same in both languages, and are written down where the screens point to.

import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {asFinding} from '../../src/core/finding.ts';
import {galeraMessages} from '../../src/text/findings/galera.ts';
import {glusterMessages} from '../../src/text/findings/gluster.ts';
import {hostMessages} from '../../src/text/findings/host.ts';
import {keepalivedMessages} from '../../src/text/findings/keepalived.ts';
import {redisMessages} from '../../src/text/findings/redis.ts';
import {slurmMessages} from '../../src/text/findings/slurm.ts';
import {webMessages} from '../../src/text/findings/web.ts';
import {catalogue} from '../../src/text/findings.ts';
import {findingDocs, postureLints} from '../../src/text/findings-page.ts';
import {memberRules, postureRules} from '../../src/text/rules/cluster.ts';
import {controlRules, webRules} from '../../src/text/rules/control.ts';
import {galeraRules, glusterRules, redisRules, redisStateRules} from '../../src/text/rules/data-services.ts';
import {rules, rulesPage, ruleText} from '../../src/text/rules.ts';

describe('the rules behind findings', () => {
  it('are those of findings in the catalogue', () => {
    expect(Object.keys(rules).filter((code) => catalogue[code] === undefined)).toEqual([]);
    expect(Object.keys(rules).length).toBeGreaterThan(100);
  });

  it.each(Object.entries(rules))('give the same thresholds in both languages: %s', (_code, {en, ko}) => {
    const numbers = (text: string): readonly string[] =>
      [...new Set(text.replaceAll(/(\d)[ ,](?=\d{3})/g, '$1').match(/\d+(?= ?%)|\b\d{2,}\b/g) ?? [])].sort();
    expect(ko.length).toBeGreaterThan(5);
    expect(numbers(ko).filter((number) => !numbers(en).includes(number))).toEqual([]);
  });

  it('are told in the language that was chosen; a finding without one says it itself', () => {
    const finding = {code: 'GaleraDonor', level: 'warning', where: 'server1', params: {state: 'Donor'}} as const;
    expect(ruleText(finding, 'ko')).toMatch(/도너|Donor/);
    expect(ruleText(asFinding({...finding, code: 'NoSuchCode'}), 'en')).toBeUndefined();
  });

  it('are there for every finding that a judge can make: the evidence screen never shows one without', () => {
    const services = [glusterMessages, galeraMessages, redisMessages, slurmMessages, keepalivedMessages];
    const all = [...services, hostMessages, webMessages];
    const codes = all.flatMap((messages) => Object.keys(messages));
    expect(codes.filter((code) => rules[code] === undefined)).toEqual([]);
  });

  it('stand in one file only', () => {
    const data = [galeraRules, glusterRules, redisRules];
    const parts = [...data, memberRules, redisStateRules, controlRules, postureRules, webRules];
    const codes = parts.flatMap((part) => Object.keys(part));
    expect(codes.filter((code, index) => codes.indexOf(code) !== index)).toEqual([]);
  });

  it('are all in the page that the evidence points to', () => {
    const page = readFileSync(new URL(`../../${rulesPage}`, import.meta.url), 'utf8');
    expect(page, 'run: node scripts/findings-page.ts').toBe(findingDocs());
  });
});

describe('the posture lints', () => {
  it('are the documented ones, each told by findings that exist, or said to be done otherwise', () => {
    expect(postureLints.map(({id}) => id)).toEqual(
      Array.from({length: 22}, (_unused, index) => `L${String(index + 1).padStart(2, '0')}`),
    );
    for (const {id, codes, mends, instead} of postureLints) {
      expect(
        codes.filter((code) => catalogue[code] === undefined),
        id,
      ).toEqual([]);
      expect(mends !== null || instead !== undefined, id).toBe(true);
      expect(mends === null || codes.length > 0, id).toBe(true);
    }
  });
});
