// Builders for message catalogues. The compiler checks that the English and Korean templates have the same
// placeholders, and that every call supplies a value for each.

import {fill, type Language, type Messages, type Params, Phrase} from './message.ts';

export type Holes<S> = S extends `${string}{${infer Hole}}${infer Rest}` ? Hole | Holes<Rest> : never;
type IfSameHoles<En, Ko, Then> = [Holes<En>, Holes<Ko>] extends [Holes<Ko>, Holes<En>] ? Then : never;

/** The rest of a call's arguments: a value for each hole of the template. */
export type ParamsOf<Template> = [Holes<Template>] extends [never]
  ? [Params?]
  : [Params & Readonly<Record<Holes<Template>, Params[string]>>];

/** A catalogue by ids, as it is. */
export function defineMessages<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: IfSameHoles<Table[Id]['en'], Table[Id]['ko'], Table[Id]>},
): Table {
  return table;
}

/** A catalogue by ids, as the function that says one of its texts. */
export function defineTexts<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: IfSameHoles<Table[Id]['en'], Table[Id]['ko'], Table[Id]>},
) {
  return <Id extends keyof Table & string>(
    language: Language,
    id: Id,
    ...[params]: ParamsOf<Table[Id]['en']>
  ): string => {
    const messages: Messages = table;
    return fill(messages[id] ?? {en: id, ko: id}, language, params);
  };
}

/**
 * A catalogue for `t()`: as in gettext, the English template is the id of the Korean one. It is a function so that a command
 * which says nothing in Korean never builds it.
 */
export function definePhrases<const Table extends Readonly<Record<string, string>>>(
  table: () => Table & {readonly [En in keyof Table]: IfSameHoles<En, Table[En], Table[En]>},
): () => Table {
  return table;
}

/** More ids than any catalogue has: `phraseOf` is given strangers too. */
const mostIds = 5_000;

/** The functions that make phrases of such a catalogue, and `phrases()`: the catalogue, built once. */
export function phraseMaker<Table extends Readonly<Record<string, string>>>(catalogue: () => Table) {
  let built: Table | undefined;
  const phrases = (): Table => {
    built ??= catalogue();
    return built;
  };
  const koreanOf = (id: string): string => (Object.hasOwn(phrases(), id) ? phrases()[id] : undefined) ?? id;
  // A plan says the same few things for each of ten thousand machines.
  const newest = new Map<string, readonly {readonly params: Params; readonly phrase: Phrase}[]>();
  /** For an id that came back as a string, as from a schema of zod. One that is not in the catalogue is the same in both languages. */
  const phraseOf = (id: string, params: Params = none): Phrase => {
    const before = newest.get(id) ?? [];
    for (const each of before) if (areSame(each.params, params)) return each.phrase;
    const inKorean = (): string => fill({en: id, ko: koreanOf(id)}, 'ko', params);
    const phrase = new Phrase(fill({en: id, ko: id}, 'en', params), inKorean);
    if (newest.size > mostIds) newest.clear();
    newest.set(id, [{params, phrase}, ...before.slice(0, 15)]);
    return phrase;
  };
  /** `t('stop {unit}', {unit})`. The compiler refuses a sentence that has no Korean, and a hole without a value. */
  const t = <Id extends keyof Table & string>(id: Id, ...[params]: ParamsOf<Id>): Phrase => phraseOf(id, params);
  return {t, phraseOf, phrases};
}

const none: Params = {};

function areSame(one: Params, other: Params): boolean {
  for (const name in one) if (one[name] !== other[name]) return false;
  for (const name in other) if (!(name in one)) return false;
  return true;
}
