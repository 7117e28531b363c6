// JSON that preserves bigint, non-finite numbers and the Korean of phrases.

import {hasKorean, withKorean, withPhrases} from '../core/json.ts';
import {withRecognized} from './stored.ts';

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
