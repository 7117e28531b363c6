// Texts in every language of the product: their shapes, how holes are filled, and the Korean particles after a name.

import {withParticles} from './korean-particles.ts';

export type {ParamsOf} from './message-catalogue.ts'; // FORWARD
export {defineMessages, definePhrases, defineTexts, phraseMaker} from './message-catalogue.ts'; // FORWARD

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

/** Fills the `{holes}` of a message. A hole without a value stays visible as `{name}`: better ugly than silently wrong. */
export function fill(message: Message, language: Language, params: Params = {}): string {
  const filled = message[language].replace(/\{(\w+)\}/g, (hole, name: string) => {
    const value = params[name] ?? hole;
    return typeof value === 'number' ? String(value) : translate(value, language);
  });
  return language === 'ko' ? withParticles(filled) : filled;
}
