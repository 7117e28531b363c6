// The recent history of measurements: one bounded series each, folded from judgements.

import type {Instant} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import type {Judgement} from '../../base/core/verdict.ts';

/** One point every 10 seconds for 15 minutes, the same period as the history in snapshot-history.ts. */
export const stepMs = 10_000;
export const points = 90;

/**
 * At most `points` values, oldest first. `step` is the index of the last value's interval since the epoch. Null means
 * that nothing was measured in that interval, and is drawn as a gap, never as 0.
 */
export type Series = {readonly step: number; readonly values: readonly (number | null)[]};

/** By `service.figure@host`, or `service.figure@cluster`. */
export type AllSeries = {
  readonly series: Readonly<Record<string, Series>>;
  /** The last value of each counter, for computing its rate. */
  readonly counts: Readonly<Record<string, {readonly at: Instant; readonly count: number}>>;
};

export const noSeries: AllSeries = {series: {}, counts: {}};

type Measurement = {
  readonly service: ServiceId;
  readonly key: string;
  readonly of: 'host' | 'cluster';
  /** `count` is a counter that only increases. Its rate per second is stored. */
  readonly kind: 'gauge' | 'count';
};

/** The measurements with a history. Each has one series per controller or one for the cluster, so memory is bounded. */
const measurements: readonly Measurement[] = [
  {service: 'glusterfs', key: 'heal_pending', of: 'cluster', kind: 'gauge'},
  {service: 'mariadb', key: 'last_committed', of: 'host', kind: 'count'},
  {service: 'mariadb', key: 'flow_control_percent', of: 'host', kind: 'gauge'},
  {service: 'mariadb', key: 'recv_queue', of: 'host', kind: 'gauge'},
  {service: 'redis', key: 'opsPerSecond', of: 'host', kind: 'gauge'},
  {service: 'redis', key: 'lagBytes', of: 'host', kind: 'gauge'},
  {service: 'slurm', key: 'dbdQueue', of: 'cluster', kind: 'gauge'},
  {service: 'slurm', key: 'jobsRunning', of: 'cluster', kind: 'gauge'},
  {service: 'slurm', key: 'nodesBusy', of: 'cluster', kind: 'gauge'},
  {service: 'slurm', key: 'jobsPending', of: 'cluster', kind: 'gauge'},
  {service: 'host', key: 'load1', of: 'host', kind: 'gauge'},
  {service: 'host', key: 'memory_available_percent', of: 'host', kind: 'gauge'},
];

export function seriesKey(service: ServiceId, figure: string, host: HostName | 'cluster'): string {
  return `${service}.${figure}@${host}`;
}

/** Adds the measurements of a judgement. Within one interval, the newest value wins. */
export function recordSeries(before: AllSeries, judgement: Judgement): AllSeries {
  const series: Record<string, Series> = {...before.series};
  const counts: Record<string, {readonly at: Instant; readonly count: number}> = {...before.counts};
  const step = Math.floor(judgement.at / stepMs);
  for (const figure of measurements) {
    for (const [host, seen] of samplesOf(judgement, figure)) {
      const key = seriesKey(figure.service, figure.key, host);
      const at = seen.at ?? judgement.at;
      let value = seen.value;
      if (figure.kind === 'count') {
        const last = counts[key];
        const isTooSoon = last !== undefined && at - last.at < stepMs / 2;
        if (isTooSoon) continue;
        if (value !== null) counts[key] = {at, count: value};
        value = rateOf(last, value, at);
      }
      series[key] = withPoint(series[key], step, value);
    }
  }
  return {series, counts};
}

type Sample = {readonly value: number | null; readonly at: Instant | null};

function samplesOf({services}: Judgement, {service, key, of}: Measurement): readonly (readonly [string, Sample])[] {
  const verdict = services[service];
  if (of === 'cluster') return [['cluster', {value: numberOf(verdict.facts[key]), at: null}]];
  return Object.entries(verdict.controllers).map(([host, cell]): readonly [string, Sample] => {
    const value = cell.reading === 'seen' ? numberOf(cell.facts?.[key]) : null;
    return [host, {value, at: cell.reading === 'seen' ? cell.at : null}];
  });
}

/** Seqnos arrive as text because they have 64 bits. A double is precise enough for a rate. */
function numberOf(fact: string | number | boolean | null | undefined): number | null {
  if (typeof fact === 'number') return fact;
  return typeof fact === 'string' && /^\d+$/.test(fact) ? Number(fact) : null;
}

/** The rate per second. Null without two values, or if the counter was reset. */
function rateOf(
  last: {readonly at: Instant; readonly count: number} | undefined,
  count: number | null,
  at: Instant,
): number | null {
  if (last === undefined || count === null || count < last.count || at <= last.at) return null;
  return (1000 * (count - last.count)) / (at - last.at);
}

function withPoint(series: Series | undefined, step: number, value: number | null): Series {
  if (series === undefined || step - series.step >= points || step < series.step) return {step, values: [value]};
  if (step === series.step)
    return {step, values: [...series.values.slice(0, -1), value ?? series.values.at(-1) ?? null]};
  const gap = Array.from({length: step - series.step - 1}, () => null);
  return {step, values: [...series.values, ...gap, value].slice(-points)};
}

/** The values of a series, oldest first, or an empty list. */
export function seriesOf(
  all: AllSeries,
  service: ServiceId,
  figure: string,
  host: HostName | 'cluster',
): Series['values'] {
  return all.series[seriesKey(service, figure, host)]?.values ?? [];
}

/** The newest measured value, or null. */
export function newestOf(values: Series['values']): number | null {
  return values.findLast((value) => value !== null) ?? null;
}
