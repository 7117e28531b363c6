// History of a metric, as Prometheus on the controllers kept it.

import * as z from 'zod/mini';
import type {Question} from './ask.ts';
import {object, record, type Schema, string} from './schema.ts';

/** Seconds since 1970, and the value; null: no number. */
type Point = readonly [number, number | null];

const point: Schema<Point> = z.tuple([z.number(), z.nullable(z.number())]);

const history = object({
  metric: string,
  /** Seconds between two points. */
  step: z.number(),
  series: z.array(object({labels: record(string), points: z.array(point)})),
  leftOut: z._default(z.number(), 0),
});

export type History = z.infer<typeof history>;

export type HistoryAsked = {
  readonly metric: string;
  /** `label:value`, several separated by commas. */
  readonly where: string | null;
  readonly from: number;
  readonly to: number;
};

export function askHistory({metric, where, from, to}: HistoryAsked): Question<History> {
  const query = new URLSearchParams({metric, from: String(from), to: String(to), points: '240'});
  if (where !== null) query.set('where', where);
  return {path: `/api/monitoring/history?${query}`, schema: history};
}
