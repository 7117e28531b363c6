// The words of the pages: both languages complete, none in the way of the console's, and the cluster's English said in Korean.

import {describe, expect, it} from 'vitest';
import {status} from '../../../browser/shared/api/status.ts';
import {pageTexts} from '../../../browser/shared/words/catalogue.ts';
import {localizedFinding} from '../../../browser/shared/words/localized-findings.ts';
import {translate} from '../../../src/base/core/message.ts';
import {uiTexts} from '../../../src/base/text/console.ts';
import {bilingualStatusJson} from '../../../src/engine/monitor/status-json.ts';
import {recordedCluster} from '../../support/recorded-cluster.ts';

const holesOf = (text: string): readonly string[] =>
  [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name ?? '').sort();

describe('the words of the pages', () => {
  it('are there in English and Korean, with the same holes', () => {
    const broken = Object.entries(pageTexts).filter(
      ([, {en, ko}]) => en.trim() === '' || ko.trim() === '' || holesOf(en).join() !== holesOf(ko).join(),
    );
    expect(broken).toEqual([]);
  });

  it('are not left untranslated: only what has no words at all is the same in both languages', () => {
    const same = Object.entries(pageTexts)
      .filter(([, {en, ko}]) => en === ko && /[a-z]/i.test(en.replace(/\{\w+\}/g, '')))
      .map(([id]) => id);
    expect(same).toEqual([]);
  });

  it('take no name of the console for something else', () => {
    expect(Object.keys(pageTexts).filter((id) => id in uiTexts)).toEqual([]);
  });
});

describe('what the cluster says in English', () => {
  it('comes with its Korean, cell by cell', async () => {
    const {judgement} = await recordedCluster({look: 'galera-one-stopped', redis: 'sentinel-healthy'});
    const {services} = status.parse(JSON.parse(bilingualStatusJson(judgement)), 'status');
    for (const [id, {line, controllers}] of Object.entries(judgement.services)) {
      expect(translate(services[id].line, 'ko')).toBe(line.ko);
      for (const [host, {word}] of Object.entries(controllers))
        expect(translate(services[id].controllers[host].word, 'ko')).toBe(word.ko);
    }
  });

  it('stays as the cluster said it where the page does not know the finding', () => {
    const finding = {
      code: 'NewOne',
      level: 'warning',
      where: 'server1',
      service: null,
      evidence: '',
      remedy: null,
    } as const;
    expect(localizedFinding('ko', {...finding, what: 'something new', params: {}})).toBe('something new');
  });
});
