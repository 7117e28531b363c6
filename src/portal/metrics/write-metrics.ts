// Renders the metric table in the Prometheus exposition format.

import {Counter, Gauge, Registry} from 'prom-client';
import type {InternalSnapshot} from '../realtime/serve-internal.ts';
import {type Metric, metrics} from './metric-table.ts';

/** This allows 100 controllers with 40 facts each. More series indicate a labeling bug. */
export const maxSeries = 4_000;
const maxLabelLength = 120;

export const leftOutName = 'hpcha_series_left_out';
export const upName = 'hpcha_up';

/** If `now` is undefined, the realtime service is down and only hpcha_up is exported, to avoid stale values. */
export async function metricsText(
  now: InternalSnapshot | undefined,
  at: number,
): Promise<{text: string; type: string}> {
  const registry = new Registry();
  new Gauge({
    name: upName,
    help: '1 if this controller has cluster data; 0 if its realtime service is unresponsive (no other metric is exported).',
    registers: [registry],
  }).set(Number(now !== undefined));
  if (now !== undefined) {
    const leftOut = metrics.map((metric) => add(registry, metric, now, at)).reduce((sum, each) => sum + each, 0);
    new Gauge({
      name: leftOutName,
      help: 'Series omitted because a metric exceeded the series limit.',
      registers: [registry],
    }).set(leftOut);
  }
  return {text: await registry.metrics(), type: registry.contentType};
}

/** Returns the number of series omitted. */
function add(registry: Registry, metric: Metric, now: InternalSnapshot, at: number): number {
  const {name, help, labels: labelNames, samples} = metric;
  const all = samples(now, at);
  const options = {name, help, labelNames: [...labelNames], registers: [registry]};
  const gauge = metric.type === 'gauge' ? new Gauge(options) : undefined;
  const counter = metric.type === 'counter' ? new Counter(options) : undefined;
  for (const {labels, value} of all.slice(0, maxSeries)) {
    const bounded = Object.fromEntries(
      Object.entries(labels).map(([key, text]) => [key, text.slice(0, maxLabelLength)]),
    );
    gauge?.set(bounded, value);
    counter?.inc(bounded, value);
  }
  return Math.max(0, all.length - maxSeries);
}
