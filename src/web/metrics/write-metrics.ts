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

/** The path of the generated reference page. */
export const metricsPage = 'docs/reference/metrics.md';

export function metricDocs(): string {
  const rows = metrics.map(
    ({name, type, labels, help}) =>
      `| \`${name}\` | ${type} | ${labels.map((label) => `\`${label}\``).join(' ')} | ${help} |`,
  );
  return `# Metrics

Generated from the metric table by \`node scripts/metrics-page.ts\`. Do not edit.

| Name | Type | Labels | Description |
|---|---|---|---|
| \`${upName}\` | gauge |  | 1 if this controller has cluster data; 0 if its realtime service is unresponsive (no other metric is exported). |
${rows.join('\n')}
| \`${leftOutName}\` | gauge |  | Series omitted because a metric had more than ${maxSeries}. |
`;
}

/** Maps verdict numbers to labels and colors. */
const verdictMappings = [
  {
    type: 'value',
    options: {
      '0': {text: 'ok', color: 'green', index: 0},
      '1': {text: 'warning', color: 'yellow', index: 1},
      '2': {text: 'critical', color: 'red', index: 2},
      '3': {text: 'unknown', color: 'purple', index: 3},
    },
  },
];

const width = 12;
const height = 8;
const source = {type: 'prometheus', uid: 'hpcha'};

/**
 * Builds the dashboard model for Grafana 10 and later. It is provisioned as a file and uses the data source `hpcha`.
 */
export function grafanaDashboard(cluster: string): object {
  return {
    uid: 'hpcha-overview',
    title: `HPC cluster ${cluster}`,
    tags: ['hpcha'],
    editable: false,
    schemaVersion: 39,
    refresh: '15s',
    time: {from: 'now-6h', to: 'now'},
    timezone: 'browser',
    templating: {list: [controllerVariable]},
    panels: metrics.map(panelOf),
  };
}

const controllerVariable = {
  name: 'controller',
  label: 'controller',
  type: 'query',
  datasource: source,
  query: {query: 'label_values(hpcha_controller_reached, controller)', refId: 'controllers'},
  refresh: 2,
  includeAll: true,
  multi: true,
  current: {text: 'All', value: '$__all'},
};

function panelOf(metric: Metric, index: number): object {
  const isVerdict = metric.name.endsWith('_verdict');
  return {
    id: index + 1,
    title: metric.name.replace(/^hpcha_/, '').replaceAll('_', ' '),
    description: metric.help,
    type: isVerdict ? 'state-timeline' : 'timeseries',
    datasource: source,
    gridPos: {x: (index % 2) * width, y: Math.floor(index / 2) * height, w: width, h: height},
    fieldConfig: {
      defaults: {unit: unitOf(metric), min: 0, ...(isVerdict ? {mappings: verdictMappings, max: 3} : {})},
      overrides: [],
    },
    targets: [{refId: 'A', datasource: source, expr: expressionOf(metric), legendFormat: legendOf(metric)}],
  };
}

function expressionOf({name, type, labels}: Metric): string {
  const selector = labels.includes('controller') ? `${name}{controller=~"$controller|cluster"}` : name;
  return type === 'counter' ? `rate(${selector}[5m])` : selector;
}

function legendOf({labels}: Metric): string {
  return labels.length === 0 ? ' ' : labels.map((label) => `{{${label}}}`).join(' ');
}

function unitOf({name}: Metric): string {
  if (name.endsWith('_bytes')) return 'bytes';
  return name.endsWith('_seconds') ? 's' : 'short';
}
