// Parses the output of `mariadb --xml`, the only client format in which NULL, tabs and newlines are unambiguous.

import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import type {SqlRow} from './host.ts';
import {cleanText} from './output.ts';

const entities: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
};

/** Returns the rows of the last result set. Throws `parse` if the output is truncated. */
export function parseSqlXml(text: string, where: string): readonly SqlRow[] {
  const start = text.lastIndexOf('<resultset');
  if (start < 0) return [];
  if (!text.slice(start).includes('</resultset>')) {
    throw new HpchaError({code: 'parse', where, what: t('the output of the mariadb client is truncated')});
  }
  return [...text.slice(start).matchAll(/<row>(.*?)<\/row>/gs)].map(([, row = '']) => parseRow(row));
}

function parseRow(row: string): SqlRow {
  const fields = row.matchAll(/<field name="([^"]*)"(?: xsi:nil="true"\s*\/>|>(.*?)<\/field>)/gs);
  return Object.fromEntries(
    [...fields].map(([, name = '', value]) => [decodeXmlText(name), value === undefined ? null : decodeXmlText(value)]),
  );
}

function decodeXmlText(text: string): string {
  return cleanText(text.replace(/&(lt|gt|amp|quot|apos);/g, (entity) => entities[entity] ?? entity));
}
