// The quick measure of text agrees with string-width wherever it answers.

import stringWidth from 'string-width';
import {expect, it} from 'vitest';
import {commonWidth} from '../../scripts/build/common-width.ts';

it('holds for every character, also doubled and coloured', () => {
  const texts = Array.from({length: 0x10000}, (_, code) => `✔\x1b[1;32m${String.fromCharCode(code).repeat(2)}\x1b[0m`);
  const answered = texts.filter((text) => commonWidth(text) !== undefined);
  expect(answered.length).toBeGreaterThan(11_172);
  expect(answered.filter((text) => commonWidth(text) !== stringWidth(text))).toEqual([]);
});
