// JSON as it is stored and sent between our own processes: with the Korean of its phrases, and perhaps damaged.

import {isText, Phrase} from './message.ts';

/** `"title": "stop nginx", "title#ko": "…"`, as OpenID Connect tags its claims. A reader that knows one language loses nothing. */
const tag = '#ko';

/** `JSON.stringify` that keeps both languages of every phrase. */
export function storedJson(value: unknown, indent?: number): string {
  // Most lines of a journal are flat, and a replacer would cost more than all the rest.
  return JSON.stringify(value, isFlat(value) ? undefined : (_name, member: unknown) => withKorean(member), indent);
}

function isFlat(value: unknown): boolean {
  if (!isRecord(value)) return false;
  for (const name in value) if (typeof value[name] === 'object') return false;
  return true;
}

/** The way back. Throws a SyntaxError for what is no JSON. */
export function parseStored(json: string): unknown {
  return hasKorean(json) ? JSON.parse(json, (_name, member: unknown) => withPhrases(member)) : JSON.parse(json);
}

/** undefined where the text is no JSON, which no schema takes: the caller says what that means. */
export function jsonOrUndefined(text: string, parse: (json: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text);
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}

/** One level of `storedJson`, for a replacer that does more. */
export function withKorean(value: unknown): unknown {
  if (!isRecord(value) || !Object.values(value).some(holdsPhrase)) return value;
  const tagged = Object.entries(value)
    .filter(([, member]) => holdsPhrase(member))
    .map(([name, member]) => [name + tag, koreanOf(member)]);
  return {...value, ...Object.fromEntries(tagged)};
}

/** One level of `parseStored`, for a reviver that does more. */
export function withPhrases(value: unknown): unknown {
  return isRecord(value) ? phrasedMembers(value) : value;
}

export function phrasedMembers(value: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const isTagged = (name: string): boolean => name.endsWith(tag) && Object.hasOwn(value, name.slice(0, -tag.length));
  if (!Object.keys(value).some(isTagged)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name]) => !isTagged(name))
      .map(([name, member]) => [name, paired(member, value[name + tag])]),
  );
}

/** Whether there is a phrase in that JSON. */
export function hasKorean(json: string): boolean {
  return json.includes(`${tag}"`);
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Is one, or a list with one. */
export function holdsPhrase(value: unknown): boolean {
  return Array.isArray(value) ? value.some(holdsPhrase) : value instanceof Phrase;
}

/** Lists keep their shape, with null for what is no phrase. */
function koreanOf(value: unknown): unknown {
  return Array.isArray(value) ? value.map(koreanOf) : value instanceof Phrase ? value.ko : null;
}

function paired(english: unknown, korean: unknown): unknown {
  if (Array.isArray(english) && Array.isArray(korean)) return english.map((each, at) => paired(each, korean[at]));
  return isText(english) && typeof korean === 'string' ? new Phrase(String(english), korean) : english;
}
