// How the pages word a refused field and a duration.

import {expect, it} from 'vitest';
import {failureText, serviceFailure} from '../../../browser/shared/api/failure.ts';
import {textOf} from '../../../browser/shared/words/catalogue.ts';
import {inLocalUnits} from '../../../browser/shared/words/local-units.ts';

it.each([
  ['options.timeLimit', 'Time limit: is required'],
  ['current', 'Current password: is required'],
  ['mesh', 'mesh: is required'],
])('names the field %s as the user knows it', (field, expected) => {
  const failure = serviceFailure(422, {error: {what: `${field}: is required`, field, expected: 'is required'}}, null);
  expect(failureText(failure, (id) => textOf('en', id)).what).toBe(expected);
});

it('writes durations and ages with Korean units', () => {
  expect(['3 m 05 s', '140 ms', '<5s', '2d'].map((text) => inLocalUnits(text, 'ko'))).toEqual([
    '3분 05초',
    '140밀리초',
    '<5초',
    '2일',
  ]);
});
