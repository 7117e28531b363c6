// A sentence in every language of the product: its shape, how its holes are filled, and the Korean particles after a name.

import type {FindingParams} from './finding.ts';

export const languages = ['en', 'ko'] as const;
export type Language = (typeof languages)[number];

/** One sentence a language; `{name}` is filled from the finding's parameters, `{host}` from where it is. */
export type Message = {readonly en: string; readonly ko: string};
export type Messages = Readonly<Record<string, Message>>;

// What a catalogue of plan texts is: the English template, as it stands in an action, to its Korean one.

/**
 * Holes of the English template, named the same in the Korean one:
 * `{host}` a word, or a list of words with commas; `{*path}` any text, read too where it is known; `{=title}` a text that is itself in the catalogue.
 */
export type PlanTexts = Readonly<Record<string, string>>;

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

// Fills the holes of a template of any catalogue.

/** Fills the `{holes}` of a template. A hole without a value stays visible as `{name}`: better ugly than silently wrong. */
export function fillTemplate(template: string, params: FindingParams): string {
  const filled = template.replace(/\{(\w+)\}/g, (hole, name: string) => {
    const value = params[name];
    return value === undefined ? hole : String(value);
  });
  return withParticles(filled);
}

// A table of texts whose holes the compiler checks: English and Korean have the same ones, and every call fills them.

type Holes<S> = S extends `${string}{${infer Hole}}${infer Rest}` ? Hole | Holes<Rest> : never;
type SameHoles<M extends Message> = [Holes<M['en']>, Holes<M['ko']>] extends [Holes<M['ko']>, Holes<M['en']>]
  ? M
  : never;
/** The rest of a call's arguments: a value for each hole of either language. */
export type ParamsOf<M extends Message> = [Holes<M['en'] | M['ko']>] extends [never]
  ? [FindingParams?]
  : [FindingParams & Readonly<Record<Holes<M['en'] | M['ko']>, FindingParams[string]>>];

export function defineTexts<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: SameHoles<Table[Id]>},
) {
  return <Id extends keyof Table & string>(language: Language, id: Id, ...[params]: ParamsOf<Table[Id]>): string => {
    const messages: Messages = table;
    return fillTemplate(messages[id]?.[language] ?? id, params ?? {});
  };
}
