// Builders for message catalogues. The compiler checks that the English and Korean templates have the same
// placeholders, and that every call supplies a value for each.

import {fillPlaceholders, type Language, type Messages, type Params, Phrase} from './message.ts';

export type Placeholders<S> = S extends `${string}{${infer Hole}}${infer Rest}` ? Hole | Placeholders<Rest> : never;
export type IfSamePlaceholders<En, Ko, Then> = [Placeholders<En>, Placeholders<Ko>] extends [
  Placeholders<Ko>,
  Placeholders<En>,
]
  ? Then
  : never;

/** The remaining arguments of a call: a value for each placeholder of the template. */
export type ParamsOf<Template> = [Placeholders<Template>] extends [never]
  ? [Params?]
  : [Params & Readonly<Record<Placeholders<Template>, Params[string]>>];

/** Type-checks a catalogue that is keyed by ID, and returns it unchanged. */
export function defineMessages<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: IfSamePlaceholders<Table[Id]['en'], Table[Id]['ko'], Table[Id]>},
): Table {
  return table;
}

/** Type-checks a catalogue that is keyed by ID, and returns a function that renders one of its texts. */
export function defineTexts<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: IfSamePlaceholders<Table[Id]['en'], Table[Id]['ko'], Table[Id]>},
) {
  return <Id extends keyof Table & string>(
    language: Language,
    id: Id,
    ...[params]: ParamsOf<Table[Id]['en']>
  ): string => {
    const messages: Messages = table;
    return fillPlaceholders(messages[id] ?? {en: id, ko: id}, language, params);
  };
}

/**
 * Type-checks a catalogue for `t()`. As in gettext, the English template is the key of the Korean one. The catalogue is
 * a function, so that a command that prints no Korean never builds it.
 */
export function definePhrases<const Table extends Readonly<Record<string, string>>>(
  table: () => Table & {readonly [En in keyof Table]: IfSamePlaceholders<En, Table[En], Table[En]>},
): () => Table {
  return table;
}

/** Bounds the cache, because `phraseOf` also receives IDs that are in no catalogue. */
const maxCachedIds = 5_000;

/** Returns the functions that create phrases from a catalogue, and `phrases()`, which builds the catalogue once. */
export function createPhraseMaker<Table extends Readonly<Record<string, string>>>(catalogue: () => Table) {
  let built: Table | undefined;
  const phrases = (): Table => {
    built ??= catalogue();
    return built;
  };
  const koreanTemplate = (id: string): string => (Object.hasOwn(phrases(), id) ? phrases()[id] : undefined) ?? id;
  // Recent phrases are cached, because a plan repeats the same few titles for up to ten thousand hosts.
  const recentPhrases = new Map<string, readonly {readonly params: Params; readonly phrase: Phrase}[]>();
  /**
   * For an ID that is known only at run time, such as a message from a zod schema. An ID that is not in the catalogue
   * is the same in both languages.
   */
  const phraseOf = (id: string, params: Params = noParams): Phrase => {
    const before = recentPhrases.get(id) ?? [];
    for (const each of before) if (areParamsEqual(each.params, params)) return each.phrase;
    const inKorean = (): string => fillPlaceholders({en: id, ko: koreanTemplate(id)}, 'ko', params);
    const phrase = new Phrase(fillPlaceholders({en: id, ko: id}, 'en', params), inKorean);
    if (recentPhrases.size > maxCachedIds) recentPhrases.clear();
    recentPhrases.set(id, [{params, phrase}, ...before.slice(0, 15)]);
    return phrase;
  };
  /**
   * Called as `t('stop {unit}', {unit})`. The compiler rejects a template without a translation and a placeholder
   * without a value.
   */
  const t = <Id extends keyof Table & string>(id: Id, ...[params]: ParamsOf<Id>): Phrase => phraseOf(id, params);
  return {t, phraseOf, phrases};
}

const noParams: Params = {};

function areParamsEqual(one: Params, other: Params): boolean {
  for (const name in one) if (one[name] !== other[name]) return false;
  for (const name in other) if (!(name in one)) return false;
  return true;
}
