// What the flight recorder writes: a head, then one line an event, secrets left out by what an event is, never by searching.
//
//   {"hpcha":"recording","schema":1,"at":…,"summary":{…},…}   the head
//   {"t":1250,"j":DELTA}                                       a judgement with its snapshot, as what differs from the one before
//   {"t":1300,"e":{"type":"heard",…}}                          any other event; t is milliseconds since the head's `at`

import {hasKorean, holdsPhrase, withKorean, withPhrases} from '../core/json.ts';
import {Phrase} from '../core/message.ts';
import type {Instant} from '../core/reading.ts';
import {withRecognized} from '../text/stored.ts';
import type {ConsoleSummary} from './console-deps.ts';
import type {ConsoleEvent} from './console-state.ts';

// What is different between two plain values, as data: a recording keeps the first judgement whole and of the others only this.

/** Absent (undefined) where nothing is different. `0`: another value. `1`: an object or array of which some members differ or are gone. */
export type Delta = readonly [0, unknown] | readonly [1, Readonly<Record<string, Delta>>, readonly string[]];

type Members = Readonly<Record<string, unknown>>;

/** Plain data only: whatever is no plain object, array or primitive is replaced whole and written by its own toJSON. */
export function deltaOf(before: unknown, after: unknown): Delta | undefined {
  if (Object.is(before, after)) return undefined;
  if (before instanceof Phrase && after instanceof Phrase && before.en === after.en) return undefined;
  if (!hasMembers(before) || !hasMembers(after) || !isComparable(before, after)) return [0, after];
  const changed: Record<string, Delta> = {};
  for (const key of Object.keys(after)) {
    // A member that is undefined is not there: JSON has no word for it.
    if (after[key] === undefined) continue;
    const delta = before[key] === undefined ? ([0, after[key]] as const) : deltaOf(before[key], after[key]);
    // Its Korean stands beside it in the object, which is therefore written whole.
    if (holdsPhrase(delta)) return [0, after];
    if (delta !== undefined) changed[key] = delta;
  }
  const gone = Object.keys(before).filter((key) => before[key] !== undefined && after[key] === undefined);
  return Object.keys(changed).length === 0 && gone.length === 0 ? undefined : [1, changed, gone];
}

/** The value after the change. What did not change is shared with `before`. Throws TypeError where the delta does not fit. */
export function withDelta(before: unknown, delta: Delta | undefined): unknown {
  if (delta === undefined) return before;
  if (delta[0] === 0) return delta[1];
  const [, changed, gone] = delta;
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
  for (const key of gone) delete members[key];
  return members;
}

/** Members can be compared one by one: two plain objects, or two arrays of one length. */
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

/** JSON has no 64-bit integers and no NaN; both are written as an object with this one member. */
const numberKey = '$number';

/** One line of JSON for a value with deltas in it. */
export function encodeValue(value: unknown): string {
  return JSON.stringify(value, (_key, one: unknown) => {
    if (typeof one === 'bigint') return {[numberKey]: `${one}n`};
    if (typeof one === 'number' && !Number.isFinite(one)) return {[numberKey]: String(one)};
    return withKorean(one);
  });
}

/** Throws SyntaxError where the line is no JSON. */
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
  /** Of the program that recorded. */
  readonly version: string;
  readonly at: Instant;
  readonly zoneOffsetMinutes: number;
  readonly summary: ConsoleSummary;
  /** The configuration without its secrets, for judging the readings anew; absent from older recordings. */
  readonly config?: string | undefined;
};

/** What a judgement's line is about. */
export type RecordedJudgement = Pick<Extract<ConsoleEvent, {type: 'judged'}>, 'judgement' | 'snapshot'>;

/** Makes the lines of one recording. A new file needs a new one, so that it can be read by itself. */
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

  /** The event's line, or '' where it is not recorded. */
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
 * The event as it may be kept. What somebody typed or pasted may be anything, also a password in the wrong window: only its
 * length is kept. Lines of logs stay where they are, in the controllers' journals.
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
