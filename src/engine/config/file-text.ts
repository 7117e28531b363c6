// Turns the bytes of a file into text, and finds the characters that make a YAML value differ from what an editor shows.

import {Lexer} from 'yaml';
import {t} from '../../base/text/phrases.ts';
import type {YamlFault} from './yaml-faults.ts';

/** Drops a byte order mark and gives every line a Unix ending. Bytes that are not UTF-8 become U+FFFD. */
export function unixText(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/** UTF-16 shows as NUL characters. */
export const notUtf8 = /[\ufffd\0]/;

/** These come from web pages and word processors. YAML takes them for a part of the key or value. */
const space = '[\\u00a0\\u1680\\u2000-\\u200b\\u202f\\u205f\\u2060\\u3000]';
const asSeparator = new RegExp(`(?<=^|:|^-)${space}|${space}(?=$|#)`);

const faults = [
  {pattern: notUtf8, what: t('this line is not valid UTF-8'), hint: t('save the file with the encoding UTF-8')},
  {
    pattern: asSeparator,
    what: t('this line has a no-break or invisible space, which YAML does not read as a space'),
    hint: t('type the spaces of the line again'),
  },
];

/** Returns the first such character outside the comments, because it explains every other error. */
export function characterFaults(text: string): readonly YamlFault[] {
  // A UTF-16 file that begins with a comment would otherwise seem to have no keys.
  const found = text.includes('\0') ? [{offset: 0, token: text}] : /[^\0-\x7f]/.test(text) ? valueTokens(text) : [];
  for (const {offset, token} of found) {
    const fault = faults.find(({pattern}) => pattern.test(token));
    if (fault !== undefined) return [{...fault, offset: offset + token.search(fault.pattern)}];
  }
  return [];
}

function* valueTokens(text: string): Generator<{readonly offset: number; readonly token: string}> {
  let offset = 0;
  for (const token of new Lexer().lex(text)) {
    // The lexer also yields markers, which are not in the text.
    if (!text.startsWith(token, offset)) continue;
    if (!token.startsWith('#') || token.includes('\n')) yield {offset, token};
    offset += token.length;
  }
}
