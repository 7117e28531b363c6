// Parses the output of `mariadb --xml`, the only client format in which NULL, tabs and newlines are unambiguous.

import {XMLParser} from 'fast-xml-parser';
import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import type {SqlRow} from './host.ts';

type Field = {readonly name: string; readonly '#text'?: string; readonly 'xsi:nil'?: string};
type Document = {readonly resultset: {readonly row?: readonly {readonly field?: readonly Field[]}[]}};

const parser = new XMLParser({
  ignoreAttributes: false,
  attributeNamePrefix: '',
  parseTagValue: false,
  trimValues: false,
  isArray: (name) => name === 'row' || name === 'field',
});

/** Returns the rows of the last result set. Throws `parse` if the output is truncated. */
export function parseSqlXml(text: string, where: string): readonly SqlRow[] {
  const start = text.lastIndexOf('<resultset');
  if (start < 0) return [];
  if (!text.slice(start).includes('</resultset>')) {
    throw new HpchaError({code: 'parse', where, what: t('the output of the mariadb client is truncated')});
  }
  const {resultset}: Document = parser.parse(text.slice(start));
  const contentOf = (field: Field): string | null =>
    field['xsi:nil'] === 'true' ? null : cleanText(field['#text'] ?? '');
  return (resultset.row ?? []).map(({field = []}) =>
    Object.fromEntries(field.map((each) => [cleanText(each.name), contentOf(each)])),
  );
}
