// commonWidth agrees with string-width whenever it returns a width.

import stringWidth from 'string-width';
import {expect, it} from 'vitest';
import {commonWidth} from '../../scripts/build/common-width.ts';

it('matches string-width for every supported character, also repeated and coloured', () => {
  const texts = Array.from({length: 0x10000}, (_, code) => `✔\x1b[1;32m${String.fromCharCode(code).repeat(2)}\x1b[0m`);
  const answered = texts.filter((text) => commonWidth(text) !== undefined);
  expect(answered.length).toBeGreaterThan(11_172);
  expect(answered.filter((text) => commonWidth(text) !== stringWidth(text))).toEqual([]);
});
