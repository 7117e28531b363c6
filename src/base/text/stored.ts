// Translates finished English sentences by matching them against the phrase templates. This is needed for records of
// early versions, audit lines, the lock's progress line and the option parser's errors
// (docs/decisions/0025-plans-in-two-languages.md).

import {hasKorean, isRecord, parseStored} from '../core/json.ts';
import {joinTexts, Phrase, type Text, translate} from '../core/message.ts';
import {phraseOf, phrases} from './phrases.ts';

/** Fields that contain sentences in run logs, locks, drill reports and recordings. */
const sentences = new Set('title mayLose line saw account what hint why vantageWhy error'.split(' '));
/** Fields of evidence tables, in which single words are translated too. */
const tables = new Set(['head', 'rows']);
/** Fields that are executed or evaluated again. Nothing inside them is translated. */
const data = new Set('operation undo before after undoAfter decidedBy value facts'.split(' '));

/** Parses stored JSON with or without Korean. Throws a SyntaxError for invalid JSON. */
export function parseAnyStored(json: string): unknown {
  return hasKorean(json) ? parseStored(json) : withRecognized(JSON.parse(json));
}

/** Returns parsed JSON with phrases in place of sentences. `name` is the field that contains `value`. */
export function withRecognized(value: unknown, name = ''): unknown {
  if (data.has(name)) return value;
  if (typeof value === 'string')
    return tables.has(name) || (sentences.has(name) && value.includes(' ')) ? recognized(value) : value;
  if (Array.isArray(value)) return value.map((each) => withRecognized(each, name));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([inner, member]) => [inner, withRecognized(member, inner)]));
}

/** Translates each line that matches a template. The other lines are program output, and stay unchanged. */
export function recognized(english: string): Phrase {
  return new Phrase(english, () =>
    english
      .split('\n')
      .map((line) => translate(phraseIn(line, mostNested) ?? line, 'ko'))
      .join('\n'),
  );
}

/** A run's summary nests five phrases: the summary, a step, its result, a drill and the drill's measurements. */
const mostNested = 6;
/** Longer texts are the output of programs. */
const longest = 2_000;

type Pattern = {
  readonly id: string;
  readonly begins: string;
  readonly holes: readonly string[];
  readonly match: RegExp;
};
let patterns: readonly Pattern[] | undefined;
/** Templates with several sentences. They are tried before a text is split into sentences. */
let ofSentences: readonly Pattern[] | undefined;

/** The most specific template comes first: `stop {unit} and mask it` before `stop {unit}`. */
function sortedPatterns(): readonly Pattern[] {
  const literal = (id: string): string => id.replaceAll(/\{\w+\}/g, '');
  patterns ??= Object.keys(phrases())
    .filter((id) => id.includes('{'))
    .toSorted((a, b) => literal(b).length - literal(a).length)
    .map((id) => {
      const pieces = id.split(/\{\w+\}/);
      const source = pieces.map((piece) => piece.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('(.+?)');
      const holes = [...id.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
      return {id, begins: pieces[0] ?? '', holes, match: new RegExp(`^${source}$`)};
    });
  return patterns;
}

function phraseIn(english: string, depth: number): Text | undefined {
  if (Object.hasOwn(phrases(), english)) return phraseOf(english);
  if (depth === 0 || english.length > longest) return undefined;
  const all = sortedPatterns();
  ofSentences ??= all.filter(({id}) => /[.;] /.test(id));
  return byPattern(ofSentences, english, depth) ?? severalIn(english, depth) ?? byPattern(all, english, depth);
}

function byPattern(candidates: readonly Pattern[], english: string, depth: number): Text | undefined {
  for (const {id, begins, holes, match} of candidates) {
    const values = english.startsWith(begins) ? match.exec(english)?.slice(1) : undefined;
    if (values === undefined) continue;
    // A single word in a placeholder is a name, even if it is also a phrase.
    const filled = values.map((value) => (value.includes(' ') ? phraseIn(value, depth - 1) : undefined) ?? value);
    // A short template such as `stop {unit}` would also match sentences that other programs printed.
    const isForeign = id.length < 20 && filled.some((value) => typeof value === 'string' && /[a-z] [a-z]/.test(value));
    if (!isForeign) return phraseOf(id, Object.fromEntries(holes.map((name, index) => [name, filled[index] ?? ''])));
  }
  return undefined;
}

/** Splits the text of a combined plan, whose sentences are joined by spaces and whose titles by semicolons. */
function severalIn(english: string, depth: number): Text | undefined {
  for (const [boundary, separator] of [
    [/; /, '; '],
    [/(?<=\.) /, ' '],
  ] as const) {
    const parts = english.split(boundary);
    const known = parts.length < 2 ? [] : parts.flatMap((part) => phraseIn(part, depth - 1) ?? []);
    if (known.length === parts.length) return joinTexts(known, separator);
  }
  return undefined;
}
