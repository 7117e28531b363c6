// The types for texts in English and Korean, and the functions that join them and fill their placeholders.

import {withParticles} from './korean-particles.ts';

export const languages = ['en', 'ko'] as const;
export type Language = (typeof languages)[number];

/** One text per language. In a catalogue, it may contain `{placeholders}`. */
export type Message = {readonly en: string; readonly ko: string};
export type Messages = Readonly<Record<string, Message>>;

/**
 * A finished message in both languages, created by `t()`. It converts to the English text as a string and in JSON,
 * because other programs know only English. `storedJson` in json.ts also stores the Korean text.
 */
export class Phrase implements Message {
  readonly en: string;
  #ko: string | (() => string);

  /** If `ko` is a function, it is called on first use. The Korean text of most phrases is never read. */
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

/** Text for a user. A plain string is a name, a command or a program's output, and is the same in every language. */
export type Text = string | Phrase;

/** The values for placeholders. */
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

/** A tag for templates that contain only punctuation, as in concat`${host}: ${why}`. */
export function concat(literals: TemplateStringsArray, ...parts: readonly (Text | number)[]): Text {
  return joinTexts(
    literals.flatMap((literal, index) => {
      const part = parts[index] ?? '';
      return [literal, typeof part === 'number' ? String(part) : part];
    }),
  );
}

/** Applies the same change, such as truncation or redaction, in every language. */
export function mapText(text: Text, change: (sentence: string) => string): Text {
  return typeof text === 'string' ? change(text) : new Phrase(change(text.en), () => change(text.ko));
}

export function firstLine(text: Text): Text {
  return mapText(text, (lines) => lines.split('\n')[0] ?? '');
}

/**
 * Fills the placeholders of a message. A placeholder without a value stays visible as `{name}`, so that the mistake is
 * noticed.
 */
export function fillPlaceholders(message: Message, language: Language, params: Params = {}): string {
  const filled = message[language].replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const value = params[name] ?? placeholder;
    return typeof value === 'number' ? String(value) : translate(value, language);
  });
  return language === 'ko' ? withParticles(filled) : filled;
}
