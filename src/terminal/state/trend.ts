// The trend of a series, and the estimated time until it reaches zero.

import {type Series, stepMs} from './series.ts';

export type Trend =
  | {readonly kind: 'unknown'}
  | {readonly kind: 'level'}
  | {readonly kind: 'rising'; readonly perSecond: number}
  /** `etaSeconds` is the time until the value reaches 0 at this rate. */
  | {readonly kind: 'falling'; readonly perSecond: number; readonly etaSeconds: number};

/** A trend needs at least 30 seconds of measurements. */
const minTrendPoints = 4;
/** Only the last two minutes count, so that the estimate follows a heal that has slowed down. */
const trendPoints = 12;

/** The slope between the first and the last measured value of the last two minutes. */
export function trendOf(values: Series['values']): Trend {
  const recent = values.slice(-trendPoints);
  const seen = recent.flatMap((value, index) => (value === null ? [] : [{value, index}]));
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined || last.index - first.index + 1 < minTrendPoints)
    return {kind: 'unknown'};
  const perSecond = (last.value - first.value) / (((last.index - first.index) * stepMs) / 1000);
  if (perSecond === 0) return {kind: 'level'};
  if (perSecond > 0) return {kind: 'rising', perSecond};
  return {kind: 'falling', perSecond: -perSecond, etaSeconds: last.value / -perSecond};
}
