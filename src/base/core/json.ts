// JSON for files and pipes between hpcha-tui processes. It keeps the Korean text of every phrase next to the English
// one.

import {isText, Phrase} from './message.ts';

/**
 * The suffix for Korean members, as in `"title": "stop nginx", "title#ko": "…"`. OpenID Connect tags its claims in the
 * same way. A reader that knows only English can ignore these members.
 */
const koreanSuffix = '#ko';

/** Like `JSON.stringify`, but keeps both languages of every phrase. */
export function storedJson(value: unknown, indent?: number): string {
  // Most lines of a run log are flat objects, for which a replacer would dominate the cost.
  return JSON.stringify(value, isFlat(value) ? undefined : (_name, member: unknown) => withKorean(member), indent);
}

function isFlat(value: unknown): boolean {
  if (!isRecord(value)) return false;
  for (const name in value) if (typeof value[name] === 'object') return false;
  return true;
}

/** The inverse of `storedJson`. Throws a SyntaxError for invalid JSON. */
export function parseStored(json: string): unknown {
  return hasKorean(json) ? JSON.parse(json, (_name, member: unknown) => withPhrases(member)) : JSON.parse(json);
}

/**
 * Returns undefined for invalid JSON. No schema accepts undefined, so the caller reports it like any other invalid
 * input.
 */
export function jsonOrUndefined(text: string, parse: (json: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text);
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}

/** Adds the Korean members to one object. Use it in a custom replacer. */
export function withKorean(value: unknown): unknown {
  if (!isRecord(value) || !Object.values(value).some(containsPhrase)) return value;
  const tagged = Object.entries(value)
    .filter(([, member]) => containsPhrase(member))
    .map(([name, member]) => [name + koreanSuffix, koreanTexts(member)]);
  return {...value, ...Object.fromEntries(tagged)};
}

/** Restores the phrases of one object. Use it in a custom reviver. */
export function withPhrases(value: unknown): unknown {
  return isRecord(value) ? restorePhraseMembers(value) : value;
}

export function restorePhraseMembers(value: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const isTagged = (name: string): boolean =>
    name.endsWith(koreanSuffix) && Object.hasOwn(value, name.slice(0, -koreanSuffix.length));
  if (!Object.keys(value).some(isTagged)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name]) => !isTagged(name))
      .map(([name, member]) => [name, pairWithKorean(member, value[name + koreanSuffix])]),
  );
}

/** Whether the JSON text contains a phrase. */
export function hasKorean(json: string): boolean {
  return json.includes(`${koreanSuffix}"`);
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Whether the value is a phrase or an array that contains one. */
export function containsPhrase(value: unknown): boolean {
  return Array.isArray(value) ? value.some(containsPhrase) : value instanceof Phrase;
}

/** Arrays keep their shape, with null for each element that is not a phrase. */
function koreanTexts(value: unknown): unknown {
  return Array.isArray(value) ? value.map(koreanTexts) : value instanceof Phrase ? value.ko : null;
}

function pairWithKorean(english: unknown, korean: unknown): unknown {
  if (Array.isArray(english) && Array.isArray(korean))
    return english.map((each, at) => pairWithKorean(each, korean[at]));
  return isText(english) && typeof korean === 'string' ? new Phrase(String(english), korean) : english;
}
