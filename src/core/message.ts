// Texts in every language of the product: their shapes, how holes are filled, and the Korean particles after a name.

export const languages = ['en', 'ko'] as const;
export type Language = (typeof languages)[number];

/** One sentence a language. In a catalogue it may have `{holes}`. */
export type Message = {readonly en: string; readonly ko: string};
export type Messages = Readonly<Record<string, Message>>;

/**
 * Our own words with their holes filled, made by `t()`. As a string and in JSON it is the English sentence: plan hashes, step ids
 * and other programs know no other. `storedJson` (json.ts) writes the Korean one beside it.
 */
export class Phrase implements Message {
  readonly en: string;
  #ko: string | (() => string);

  /** `ko` as a function is called when it is first read: most phrases never are. */
  constructor(en: string, ko: string | (() => string)) {
    this.en = en;
    this.#ko = ko;
  }

  get ko(): string {
    if (typeof this.#ko !== 'string') this.#ko = this.#ko();
    return this.#ko;
  }

  toString(): string {
    return this.en;
  }

  toJSON(): string {
    return this.en;
  }
}

/** What a person reads. A string is a name, a command or the output of a program: the same in every language. */
export type Text = string | Phrase;

/** What fills holes. */
export type Params = Readonly<Record<string, Text | number>>;

export function translate(text: string | Message, language: Language): string {
  return typeof text === 'string' ? text : text[language];
}

export function asPhrase({en, ko}: Message): Phrase {
  return new Phrase(en, ko);
}

export function isText(value: unknown): value is Text {
  return typeof value === 'string' || value instanceof Phrase;
}

/** `parts.join(separator)` in every language. */
export function joinTexts(parts: readonly Text[], separator = ''): Text {
  const all = (language: Language): string => parts.map((part) => translate(part, language)).join(separator);
  return parts.some((part) => part instanceof Phrase) ? new Phrase(all('en'), () => all('ko')) : all('en');
}

/** A tag for templates that have no words of their own: concat`${host}: ${why}`. */
export function concat(signs: TemplateStringsArray, ...parts: readonly (Text | number)[]): Text {
  return joinTexts(
    signs.flatMap((sign, index) => {
      const part = parts[index] ?? '';
      return [sign, typeof part === 'number' ? String(part) : part];
    }),
  );
}

/** The same change in every language: cutting, cleaning, masking. */
export function mapText(text: Text, change: (sentence: string) => string): Text {
  return typeof text === 'string' ? change(text) : new Phrase(change(text.en), () => change(text.ko));
}

export function firstLine(text: Text): Text {
  return mapText(text, (lines) => lines.split('\n')[0] ?? '');
}

// Korean particles that depend on the sound before them: `server1이(가)` is said `server1이`, `server2이(가)` `server2가`.

/** After a final consonant, and after none; 으로 knows a third case: after ㄹ it is said as after a vowel. */
const pairs: Readonly<Record<string, readonly [string, string]>> = {
  '이(가)': ['이', '가'],
  '은(는)': ['은', '는'],
  '을(를)': ['을', '를'],
  '와(과)': ['과', '와'],
  '(으)로': ['으로', '로'],
  '(이)라는': ['이라는', '라는'],
  '(이)어야': ['이어야', '여야'],
};

type Ending = 'none' | 'rieul' | 'other';

/** How the name of a digit ends: 영, 일, 이, 삼, 사, 오, 육, 칠, 팔, 구. */
const digits: readonly Ending[] = [
  'other',
  'rieul',
  'none',
  'other',
  'none',
  'none',
  'other',
  'rieul',
  'rieul',
  'none',
];

/** A remark in brackets is not read: the word before it decides. */
function endingOf(before: string): Ending {
  const spoken = before
    .slice(-200)
    .replace(/(?<=\S)\([^()]*\)$/, '')
    .replace(/[\s)\]}'"”’.,:;]+$/, '');
  const last = spoken.at(-1) ?? '';
  if (/\d/.test(last)) return digits[Number(last)] ?? 'none';
  const code = last.codePointAt(0) ?? 0;
  if (code >= 0xac00 && code <= 0xd7a3) {
    const final = (code - 0xac00) % 28;
    return final === 0 ? 'none' : final === 8 ? 'rieul' : 'other';
  }
  return latinEnding(/[a-z]*$/i.exec(spoken)?.[0] ?? '');
}

/** Capitals and words without a vowel are spelt (엘, 알, 엠, 엔); the others end as loanwords do: 브릭, 웹, 볼륨, but 체크. */
function latinEnding(word: string): Ending {
  if (!/[a-z]/.test(word) || !/[aeiouy]/i.test(word))
    return /[lr]$/i.test(word) ? 'rieul' : /[mn]$/i.test(word) ? 'other' : 'none';
  if (/le?$/.test(word)) return 'rieul';
  return /([mn]e?|ng|[aeiou]([bcp]|ck)|ook|[ei]t)$/.test(word) && !/(check|bit)$/.test(word) ? 'other' : 'none';
}

/** The text with each `이(가)` and the like as it is said after what stands before it. Other text is left as it is. */
export function withParticles(text: string): string {
  return text.replace(/이\(가\)|은\(는\)|을\(를\)|와\(과\)|\(으\)로|\(이\)(?:라는|어야)/g, (mark, offset: number) => {
    const [closed = mark, open = mark] = pairs[mark] ?? [];
    const ending = endingOf(text.slice(0, offset));
    return ending === 'none' || (mark === '(으)로' && ending === 'rieul') ? open : closed;
  });
}

/** Fills the `{holes}` of a message. A hole without a value stays visible as `{name}`: better ugly than silently wrong. */
export function fill(message: Message, language: Language, params: Params = {}): string {
  const filled = message[language].replace(/\{(\w+)\}/g, (hole, name: string) => {
    const value = params[name] ?? hole;
    return typeof value === 'number' ? String(value) : translate(value, language);
  });
  return language === 'ko' ? withParticles(filled) : filled;
}

// Catalogues whose holes the compiler checks: English and Korean have the same ones, and every call fills them.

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
