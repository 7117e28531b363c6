// Computes and applies the differences between plain values. A recording stores its first judgement in full, and only
// deltas after that.

import {containsPhrase} from '../../base/core/json.ts';
import {Phrase} from '../../base/core/message.ts';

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
    if (containsPhrase(delta)) return [0, after];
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
