// Escaping the non-ASCII characters of a program does not change its meaning.

import {expect, it} from 'vitest';
import {asciiOnly} from '../../scripts/build/ascii-only.ts';

it('keeps strings, templates and regular expressions equivalent, and leaves only ASCII', () => {
  const program = "// a – comment\n[/^[가-힣—]+$/.test('가—'), `${1}§`, '😀'.length, '\\u00e9']";
  const written = asciiOnly(program);
  expect(written).toMatch(/^[\x00-\x7f]*$/);
  const run = (text: string): unknown => new Function(`return ${text.replace(/^.*\n/, '')}`)();
  expect(run(written)).toEqual([true, '1§', 2, 'é']);
});
