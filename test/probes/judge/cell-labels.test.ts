// The judges' labels and summary lines exist in both languages with the same placeholders.

import {describe, expect, it} from 'vitest';
import {joined, verbatim, word, wordTexts} from '../../../src/base/text/cells.ts';
import {heard} from '../support/recorded-look.ts';

const holes = (text: string): readonly string[] =>
  [...text.matchAll(/\{(\w+)\}/g)].map((match) => match[1] ?? '').sort();

describe('the labels of cells and services', () => {
  it.each(Object.entries(wordTexts))('have the same placeholders in Korean: %s', (_id, {en, ko}) => {
    expect(holes(ko)).toEqual(holes(en));
    expect(ko === '').toBe(en === '');
  });

  it('are filled and joined in both languages at once', () => {
    expect(joined([word('gluster.bricks', {online: 2, total: 3}), word('gluster.heal', {count: 4})])).toEqual({
      en: '2 of 3 bricks, heal 4',
      ko: '브릭 2/3, 복구 대기 4',
    });
    expect(verbatim('Synced')).toEqual({en: 'Synced', ko: 'Synced'});
  });

  it('are shown in the chosen language', async () => {
    const {judgement} = await heard('galera-one-stopped');
    const {mariadb} = judgement.services;
    expect(mariadb.line).toEqual({en: '2 of 3 Synced, Primary', ko: '2/3 Synced, Primary'});
    expect(mariadb.controllers['server3']?.word).toEqual({en: 'stopped', ko: '중지됨'});
  });
});
