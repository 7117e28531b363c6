// Building blocks for the zod schemas of API responses. Unknown fields are dropped, so a newer service can add some.
//
// A service sends the Korean for a text in a sibling field: `"title": "…", "title#ko": "…"`. `object` and `record`
// merge each such pair into one bilingual value, so use them in place of `z.object` and `z.record`.

import * as z from 'zod/mini';
import {withPhrases} from '../../../src/base/core/json.ts';
import {isText, type Text} from '../../../src/base/core/message.ts';

export type Schema<T> = z.ZodMiniType<T>;

/** A response or a WebSocket frame does not match its schema. The message names the offending field. */
export class UnexpectedResponse extends Error {}

/** `source` names the request or the frame in the error message. */
export function parseResponse<T>(schema: Schema<T>, value: unknown, source: string): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const problems = result.error.issues.slice(0, 1).map(({path, code}) => `${z.core.toDotPath(path)} ${code}`.trim());
  throw new UnexpectedResponse([source, ...problems].join(': '), {cause: result.error});
}

export function object<Fields extends z.core.$ZodShape>(fields: Fields) {
  return z.pipe(z.transform(withPhrases), z.object(fields));
}

export function record<T>(values: Schema<T>): Schema<Readonly<Record<string, T>>> {
  return z.pipe(z.transform(withPhrases), z.record(z.string(), values));
}

/** A missing field becomes null. */
export function maybe<T>(schema: Schema<T>) {
  return z._default(z.nullable(schema), null);
}

/** A text that keeps its Korean, if the service sent one. */
export const text: Schema<Text> = z.custom<Text>(isText);

/** A text in English only. */
export const string: Schema<string> = z.pipe(text, z.transform(String));

/** ISO 8601 or milliseconds since the epoch, parsed to milliseconds since the epoch. */
export const timestamp: Schema<number> = z.pipe(
  z.transform((value) => (typeof value === 'string' ? Date.parse(value) : value)),
  z.number(),
);

export const fact = z.union([z.string(), z.number(), z.boolean(), z.null()]);

/** The value for a placeholder in the message of a finding. */
export const param: Schema<Text | number> = z.union([
  text,
  z.number(),
  z.pipe(
    fact,
    z.transform((value) => String(value ?? '')),
  ),
]);

/** For requests whose response body is not used. */
export const ignoredBody: Schema<null> = z.transform(() => null);

/** A query string without the parameters that are empty or null. */
export function queryOf(parameters: Readonly<Record<string, string | number | null>>): URLSearchParams {
  const given = Object.entries(parameters).filter(([, value]) => value !== null && value !== '');
  return new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
}

/** `before` is the `next` of the previous page, or null for the newest page. */
export type PageFilter = {readonly text: string; readonly before: string | number | null};
