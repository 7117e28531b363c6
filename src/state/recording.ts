// The format of a recording: a header, then one line per event. Secrets are kept out by the type of an event, never by
// searching its text.
//
//   {"hpcha":"recording","schema":1,"at":…,"summary":{…},…}   the header
//   {"t":1250,"j":DELTA}                                       a judgement and its snapshot, as a delta
//   {"t":1300,"e":{"type":"heard",…}}                          any other event; t is in ms since the header's `at`

import {hasKorean, holdsPhrase, withKorean, withPhrases} from '../core/json.ts';
import {Phrase} from '../core/message.ts';
import type {Instant} from '../core/reading.ts';
import {withRecognized} from '../text/stored.ts';
import type {ConsoleSummary} from './console-deps.ts';
import type {ConsoleEvent} from './console-state.ts';

/**
 * The difference between two plain values. `[0, value]` replaces the value. `[1, changed, removed]` changes some
 * members of an object or array. Equal values have no delta (undefined).
 */
export type Delta = readonly [0, unknown] | readonly [1, Readonly<Record<string, Delta>>, readonly string[]];

type Members = Readonly<Record<string, unknown>>;

/** Compares plain objects, arrays and primitives. Any other value is replaced whole and serialised by its toJSON. */
export function deltaOf(before: unknown, after: unknown): Delta | undefined {
  if (Object.is(before, after)) return undefined;
  if (before instanceof Phrase && after instanceof Phrase && before.en === after.en) return undefined;
  if (!hasMembers(before) || !hasMembers(after) || !isComparable(before, after)) return [0, after];
  const changed: Record<string, Delta> = {};
  for (const key of Object.keys(after)) {
    // JSON has no undefined, so such a member counts as absent.
    if (after[key] === undefined) continue;
    const delta = before[key] === undefined ? ([0, after[key]] as const) : deltaOf(before[key], after[key]);
    // The Korean of a phrase is stored in a sibling member, so the whole object has to be written.
    if (holdsPhrase(delta)) return [0, after];
    if (delta !== undefined) changed[key] = delta;
  }
  const removed = Object.keys(before).filter((key) => before[key] !== undefined && after[key] === undefined);
  return Object.keys(changed).length === 0 && removed.length === 0 ? undefined : [1, changed, removed];
}

/** Applies a delta. Unchanged parts are shared with `before`. Throws TypeError if the delta does not apply. */
export function withDelta(before: unknown, delta: Delta | undefined): unknown {
  if (delta === undefined) return before;
  if (delta[0] === 0) return delta[1];
  const [, changed, removed] = delta;
  if (Array.isArray(before)) {
    const items: unknown[] = [...before];
    for (const [key, one] of Object.entries(changed)) {
      const index = Number(key);
      if (!(index >= 0 && index < items.length)) throw new TypeError(`there is no item ${key}`);
      items[index] = withDelta(items[index], one);
    }
    return items;
  }
  if (!hasMembers(before)) throw new TypeError('a change of members without an object to change');
  const members: Record<string, unknown> = {...before};
  for (const [key, one] of Object.entries(changed)) members[key] = withDelta(members[key], one);
  for (const key of removed) delete members[key];
  return members;
}

/** Two plain objects, or two arrays of the same length, can be compared member by member. */
function isComparable(before: Members, after: Members): boolean {
  if (Array.isArray(before) || Array.isArray(after)) {
    return Array.isArray(before) && Array.isArray(after) && before.length === after.length;
  }
  return true;
}

/** A plain object or an array. */
function hasMembers(value: unknown): value is Members {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === Array.prototype || prototype === null;
}

/** JSON has no 64-bit integers and no NaN. Both are written as an object with this single member. */
const numberKey = '$number';

/** Encodes a value as one line of JSON. */
export function encodeValue(value: unknown): string {
  return JSON.stringify(value, (_key, one: unknown) => {
    if (typeof one === 'bigint') return {[numberKey]: `${one}n`};
    if (typeof one === 'number' && !Number.isFinite(one)) return {[numberKey]: String(one)};
    return withKorean(one);
  });
}

/** Throws SyntaxError if the line is not JSON. */
export function decodeValue(line: string): unknown {
  const isBilingual = hasKorean(line);
  const value: unknown = JSON.parse(line, (_key, one: unknown) => {
    if (typeof one !== 'object' || one === null || !(numberKey in one)) return isBilingual ? withPhrases(one) : one;
    const written = String(Reflect.get(one, numberKey));
    return /^-?\d+n$/.test(written) ? BigInt(written.slice(0, -1)) : Number(written);
  });
  return isBilingual ? value : withRecognized(value);
}

export const recordingSchema = 1;

export type RecordingHead = {
  readonly hpcha: 'recording';
  readonly schema: typeof recordingSchema;
  /** The version of the program that made the recording. */
  readonly version: string;
  readonly at: Instant;
  readonly zoneOffsetMinutes: number;
  readonly summary: ConsoleSummary;
  /** The configuration without secrets, for evaluating the readings again. Older recordings do not have it. */
  readonly config?: string | undefined;
};

/** The content of a judgement line. */
export type RecordedJudgement = Pick<Extract<ConsoleEvent, {type: 'judged'}>, 'judgement' | 'snapshot'>;

/** Produces the lines of one recording. Use a new instance for each file, so that the file is self-contained. */
export class RecordLines {
  readonly #at: Instant;
  #last: RecordedJudgement | undefined;

  constructor(at: Instant) {
    this.#at = at;
  }

  head(given: Pick<RecordingHead, 'version' | 'zoneOffsetMinutes' | 'summary' | 'config'>): string {
    const head: RecordingHead = {hpcha: 'recording', schema: recordingSchema, at: this.#at, ...given};
    return `${encodeValue(head)}\n`;
  }

  /** Returns '' for an event that is not recorded. */
  line(event: ConsoleEvent, at: Instant): string {
    const stored = recordable(event);
    if (stored === null) return '';
    const t = Math.max(0, Math.round(at - this.#at));
    if (stored.type !== 'judged') return `${encodeValue({t, e: stored})}\n`;
    const {judgement, snapshot} = stored;
    const now: RecordedJudgement = snapshot === undefined ? {judgement} : {judgement, snapshot};
    const j = this.#last === undefined ? ([0, now] as const) : deltaOf(this.#last, now);
    this.#last = now;
    return j === undefined ? '' : `${encodeValue({t, j})}\n`;
  }
}

const dot = '•';

/**
 * The event as it is recorded. Typed or pasted text may be a password entered in the wrong window, so only its length
 * is kept. Log lines are omitted, because they remain in the controllers' systemd journals.
 */
function recordable(event: ConsoleEvent): ConsoleEvent | null {
  switch (event.type) {
    case 'typed':
    case 'pasted':
      return {...event, text: dot.repeat(Math.min(event.text.length, 80))};
    case 'logged':
    case 'log-source':
    case 'replayed':
      return null;
    default:
      return event;
  }
}
