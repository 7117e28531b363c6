// Divides records into pages by their time. A page never ends inside a millisecond, so `before` skips no record.

import * as z from 'zod';

/** `before` is the `next` of the previous page. `text` is a case-insensitive part of a record. */
export const pageFields = {before: z.coerce.number().int().min(0).optional(), text: z.string().max(200).optional()};

export type Timed = {readonly at: number};

/** The first page of records that are sorted newest first. `next` is null if there are no older ones. */
export function firstPage<T extends Timed>(records: readonly T[], size: number): {records: T[]; next: number | null} {
  const last = records[size - 1]?.at ?? Number.NEGATIVE_INFINITY;
  const page = records.filter(({at}) => at >= last);
  return {records: page, next: page.length < records.length ? last : null};
}

export function containsText(parts: readonly (string | null)[], text = ''): boolean {
  return parts.join(' ').toLowerCase().includes(text.trim().toLowerCase());
}
