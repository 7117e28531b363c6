// Queries history from the local Prometheus. Clients choose a metric from the table and cannot supply PromQL.

import * as z from 'zod';
import {httpRequest} from '../../base/system/http-request.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {type Metric, metrics} from './metric-table.ts';

const maxPoints = 600;
const maxHistorySeries = 200;
/** The scrape interval in templates/web/prometheus.yml.eta. */
const scrapeSeconds = 15;
const timeoutMs = 5_000;
const maxSpanSeconds = 400 * 24 * 3600;

export const historyQuery = z.object({
  metric: z.string().max(80),
  /** Epoch seconds. */
  from: z.coerce.number().positive(),
  to: z.coerce.number().positive(),
  points: z.coerce.number().int().min(2).max(maxPoints).default(240),
  /** Comma-separated `label:value` pairs, such as `controller:server1,kind:used`. */
  where: z
    .string()
    .max(500)
    .regex(/^([a-z_]+:[\w./ -]+)(,[a-z_]+:[\w./ -]+)*$/)
    .optional(),
});

export type HistoryResponse = {
  readonly metric: string;
  readonly step: number;
  readonly series: readonly {
    readonly labels: Readonly<Record<string, string>>;
    /** Epoch seconds and the value. The value is null if it is not a finite number. */
    readonly points: readonly (readonly [number, number | null])[];
  }[];
  /** The number of series omitted because of the limit. */
  readonly leftOut: number;
};

const responseSchema = z.object({
  status: z.literal('success'),
  data: z.object({
    result: z.array(
      z.object({metric: z.record(z.string(), z.string()), values: z.array(z.tuple([z.number(), z.string()]))}),
    ),
  }),
});

/** A Prometheus range query. */
export type RangeQuery = {
  readonly metric: string;
  readonly promQl: string;
  /** Epoch seconds, aligned to the step. */
  readonly start: number;
  readonly end: number;
  readonly step: number;
};

/**
 * Aligns the range to the step, so that chart points are stable across reloads and clients send identical queries.
 * Throws `metric-unknown` or `input-invalid`.
 */
export function toRangeQuery(query: z.output<typeof historyQuery>): RangeQuery {
  const {metric, from, to, points} = query;
  if (!(from < to && to - from <= maxSpanSeconds))
    throw new WebRefusal('input-invalid', {
      field: 'from',
      why: 'the range must end after it starts and span at most 400 days',
    });
  const step = Math.max(scrapeSeconds, Math.ceil((to - from) / points));
  const whole = (at: number): number => Math.floor(at / step) * step;
  return {metric, promQl: promQl(query, step), start: whole(from), end: whole(to), step};
}

/** Rejects with `history-away`. */
export async function queryHistory(
  {metric: name, promQl: query, start, end, step}: RangeQuery,
  prometheus: {readonly url: string; readonly node: string},
): Promise<HistoryResponse> {
  const url = new URL('/api/v1/query_range', prometheus.url);
  url.search = new URLSearchParams({
    query,
    start: String(start),
    end: String(end),
    step: String(step),
  }).toString();
  const {data} = await queryPrometheus(url, prometheus.node);
  const {labels} = metricNamed(name);
  const series = data.result.slice(0, maxHistorySeries).map(({metric, values}) => ({
    labels: Object.fromEntries(Object.entries(metric).filter(([label]) => labels.includes(label))),
    points: values.map(([at, value]) => [at, Number.isFinite(Number(value)) ? Number(value) : null] as const),
  }));
  return {metric: name, step, series, leftOut: Math.max(0, data.result.length - maxHistorySeries)};
}

/** Builds the query from known names and validated label values, so clients cannot inject PromQL. */
export function promQl({metric: name, where}: z.output<typeof historyQuery>, step: number): string {
  const metric = metricNamed(name);
  const wanted = (where === undefined ? [] : where.split(',')).map((each) => {
    const at = each.indexOf(':');
    const label = each.slice(0, at);
    if (!metric.labels.includes(label))
      throw new WebRefusal('input-invalid', {field: 'where', why: `${name} has no label ${label}`});
    return `${label}="${each.slice(at + 1)}"`;
  });
  const selector = `${name}{${wanted.join(',')}}`;
  return metric.type === 'counter' ? `rate(${selector}[${Math.max(4 * scrapeSeconds, step)}s])` : selector;
}

function metricNamed(name: string): Metric {
  const found = metrics.find((metric) => metric.name === name);
  if (found === undefined) throw new WebRefusal('metric-unknown', {name: name.slice(0, 80)});
  return found;
}

async function queryPrometheus(url: URL, node: string): Promise<z.output<typeof responseSchema>> {
  try {
    const {body} = await httpRequest(url, {timeoutMs});
    return responseSchema.parse(JSON.parse(body.toString()));
  } catch (cause) {
    throw new WebRefusal(
      'history-away',
      {node, why: cause instanceof Error ? cause.message.slice(0, 200) : ''},
      {cause},
    );
  }
}
