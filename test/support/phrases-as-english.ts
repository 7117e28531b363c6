// Makes `toEqual` and `toMatchObject` treat a phrase as its English sentence, as JSON does.

import {expect} from 'vitest';
import {Phrase} from '../../src/base/core/message.ts';

const english = (value: unknown): unknown => (value instanceof Phrase ? value.en : value);

/**
 * Returns a copy with its phrases replaced by strings for matchers like `stringContaining`, or undefined if it has
 * none.
 */
function withStrings(value: unknown): unknown {
  if (value instanceof Phrase) return value.en;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return undefined;
  if (!Object.values(value).some((member) => member instanceof Phrase)) return undefined;
  if (Array.isArray(value)) return value.map(english);
  const copy = Object.create(Object.getPrototypeOf(value), Object.getOwnPropertyDescriptors(value));
  for (const [name, member] of Object.entries(value)) copy[name] = english(member);
  return copy;
}

expect.addEqualityTesters([
  function (one, other, testers) {
    const [a, b] = [withStrings(one), withStrings(other)];
    return a === undefined && b === undefined ? undefined : this.equals(a ?? one, b ?? other, testers);
  },
]);
