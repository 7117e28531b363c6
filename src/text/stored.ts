// Finds the Korean for sentences that arrive finished and in English only: what earlier versions stored, the audit and the lock's
// line of progress (docs/decisions/0025-plans-in-two-languages.md), and the errors of the option parser.

import {hasKorean, isRecord, parseStored} from '../core/json.ts';
import {joinTexts, Phrase, type Text, translate} from '../core/message.ts';
import {createPhraseMaker} from '../core/message-catalogue.ts';
import {phrases as currentPhrases} from './phrases.ts';
import {retiredPhrases} from './retired-phrases.ts';

const {phraseOf, phrases} = createPhraseMaker(() => ({...retiredPhrases(), ...currentPhrases()}));

/** Members that held our sentences in journals, locks, reports of drills and recordings. */
const sentences = new Set('title mayLose line saw account what hint why vantageWhy error'.split(' '));
/** Tables of evidence, in which single words are ours too. */
const tables = new Set(['head', 'rows']);
/** What is carried out or judged again, whatever its members are called. */
const data = new Set('operation undo before after undoAfter decidedBy value facts'.split(' '));

/** JSON that `storedJson` wrote, or that a version wrote which stored no Korean. Throws a SyntaxError for what is no JSON. */
export function parseAnyStored(json: string): unknown {
  return hasKorean(json) ? parseStored(json) : withRecognized(JSON.parse(json));
}

/** A copy of parsed JSON with phrases where our sentences stand. `name`: the member that it is. */
export function withRecognized(value: unknown, name = ''): unknown {
  if (data.has(name)) return value;
  if (typeof value === 'string')
    return tables.has(name) || (sentences.has(name) && value.includes(' ')) ? recognized(value) : value;
  if (Array.isArray(value)) return value.map((each) => withRecognized(each, name));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([inner, member]) => [inner, withRecognized(member, inner)]));
}

/** What no template fits stays as it was written. Line by line: what a run saw mixes our words with the output of programs. */
export function recognized(english: string): Phrase {
  return new Phrase(english, () =>
    english
      .split('\n')
      .map((line) => translate(phraseIn(line, mostNested) ?? line, 'ko'))
      .join('\n'),
  );
}

/** An account names a step, what it saw, the drill in that and its figures: five deep. */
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
/** Those that span several sentences, which are tried before a text is taken apart. */
let ofSentences: readonly Pattern[] | undefined;

/** The one that says the most itself comes first: `stop {unit} and mask it` before `stop {unit}`. */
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
    // A single word in a hole is a name, also where it is a word of ours.
    const filled = values.map((value) => (value.includes(' ') ? phraseIn(value, depth - 1) : undefined) ?? value);
    // `stop {unit}` fits too much: a few letters of ours do not make a program's sentence one of ours.
    const isForeign = id.length < 20 && filled.some((value) => typeof value === 'string' && /[a-z] [a-z]/.test(value));
    if (!isForeign) return phraseOf(id, Object.fromEntries(holes.map((name, index) => [name, filled[index] ?? ''])));
  }
  return undefined;
}

/** Two plans made into one: their sentences one after another, their titles with semicolons. */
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
