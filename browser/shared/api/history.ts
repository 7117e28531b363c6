// The API for metric history from the controllers' Prometheus.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {object, record, type Schema, string} from './schema.ts';

/** Epoch seconds and the value, which is null if it is not a number. */
type Point = readonly [number, number | null];

const point: Schema<Point> = z.tuple([z.number(), z.nullable(z.number())]);

const history = object({
  metric: string,
  /** The interval between points, in seconds. */
  step: z.number(),
  series: z.array(object({labels: record(string), points: z.array(point)})),
  leftOut: z._default(z.number(), 0),
});

export type History = z.infer<typeof history>;

export type HistoryQuery = {
  readonly metric: string;
  /** Comma-separated `label:value` pairs. */
  readonly where: string | null;
  readonly from: number;
  readonly to: number;
};

export function getHistory({metric, where, from, to}: HistoryQuery): ApiRequest<History> {
  const query = new URLSearchParams({metric, from: String(from), to: String(to), points: '240'});
  if (where !== null) query.set('where', where);
  return {path: `/api/monitoring/history?${query}`, schema: history};
}
