// The rows of `mariadb --xml`.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {parseSqlXml} from '../../src/engine/transport/sql-xml.ts';

const escaped = (text) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
const field = (name, value) =>
  value === null
    ? `\t<field name="${name}" xsi:nil="true" />\n`
    : `\t<field name="${name}">${escaped(value)}</field>\n`;
const printed = (values) =>
  '<?xml version="1.0"?>\n\n<resultset statement="SELECT 1 &lt; 2" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">\n' +
  `${values.map((value) => `  <row>\n${field('a', value)}${field('2', '007')}  </row>\n`).join('\n')}</resultset>\n`;

it('returns every value of the last result set as it was stored, and keeps NULL apart from an empty text', () => {
  const piece = fc.constantFrom('&', '&amp;', '<', '"', ' ', '\n', '1', 'true', '한', '</row>');
  const value = fc.option(fc.array(piece).map((pieces) => pieces.join('')));
  fc.assert(
    fc.property(fc.array(value), (values) => {
      expect(parseSqlXml(printed(['x']) + printed(values), 'db')).toEqual(values.map((a) => ({a, 2: '007'})));
    }),
    {seed: 3, numRuns: 200},
  );
});

it('returns thousands of escaped values', () => {
  expect(parseSqlXml(printed(Array(5000).fill('<&>')), 'db').at(-1).a).toBe('<&>');
});

it('rejects output that was cut off', () => {
  expect(() => parseSqlXml(printed(['x']).slice(0, -15), 'db')).toThrow('truncated');
});
