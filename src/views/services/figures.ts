// Small makers of figures for the service screens: every one says what is not known, and none is ever empty.

import type {UnitFacts} from '../../core/facts/host.ts';
import {formatAge, formatBytes, formatCount, formatDuration} from '../../core/quantity.ts';
import type {Reading} from '../../core/reading.ts';
import type {HostName, ServiceId} from '../../core/service.ts';
import type {ConsoleState} from '../../state/console-state.ts';
import {newestOf, type Series, seriesOf} from '../../state/series.ts';
import type {Style} from '../kit/style.ts';
import {widthOf} from '../kit/text-width.ts';
import type {Tone} from '../kit/theme.ts';
import type {FactText} from './facts.ts';

// A sparkline and a bar: figures as a line of signs, in Unicode and in ASCII.

/**
 * Exactly `width` signs, the newest at the right; moments before the first value are blank, moments that nobody saw have a
 * sign of their own. Several values that share a sign show the largest: a peak is never lost. `most`: the value of the
 * highest sign; by default the largest value, so that only the shape is told.
 */
export function sparkline(values: readonly (number | null)[], width: number, style: Style, most?: number): string {
  const {spark, gap} = style.glyphs;
  const bins = binned(values, width);
  const top = most ?? Math.max(0, ...bins.map((value) => value ?? 0));
  const signs = bins.map((value) => {
    if (value === null) return gap;
    const height = top <= 0 ? 0 : Math.ceil((Math.min(value, top) / top) * (spark.length - 1));
    return spark[Math.max(0, height)] ?? gap;
  });
  return signs.join('').padStart(width);
}

function binned(values: readonly (number | null)[], width: number): readonly (number | null)[] {
  const each = Math.ceil(values.length / Math.max(1, width));
  if (each <= 1) return values;
  // Counted from the newest, so that the last sign always stands for now.
  const bins: (number | null)[] = [];
  for (let end = values.length; end > 0; end -= each) bins.unshift(largest(values.slice(Math.max(0, end - each), end)));
  return bins;
}

function largest(values: readonly (number | null)[]): number | null {
  const seen = values.filter((value) => value !== null);
  return seen.length === 0 ? null : Math.max(...seen);
}

/** Exactly `width` signs of which `share` (0…1) are full; anything above nothing fills at least one. */
export function bar(share: number, width: number, style: Style): string {
  const whole = Math.round(Math.min(1, Math.max(0, share)) * width);
  const filled = share > 0 ? Math.max(1, whole) : 0;
  return style.glyphs.full.repeat(filled) + style.glyphs.empty.repeat(width - filled);
}

export type SectionContext = {
  readonly state: ConsoleState;
  readonly style: Style;
  readonly hosts: readonly HostName[];
  /** The column of the cursor in tables with a column a controller; 0 for none. */
  readonly column: number;
};

export function text(value: string, tone: Tone = 'plain'): FactText {
  return {text: value, tone};
}

export function orDash(value: string | null | undefined, style: Style, tone: Tone = 'plain'): FactText {
  return value === null || value === undefined || value === '' ? text(style.glyphs.dash, 'dim') : text(value, tone);
}

export function count(value: number | null | undefined, style: Style): FactText {
  return value === null || value === undefined ? text(style.glyphs.dash, 'dim') : text(formatCount(value));
}

export function bytes(value: number | null | undefined, style: Style): FactText {
  return value === null || value === undefined ? text(style.glyphs.dash, 'dim') : text(formatBytes(value));
}

/** yes or no; `bad` names the answer that an operator should not overlook. null: nobody said. */
export function yesNo(value: boolean | null | undefined, style: Style, bad?: boolean): FactText {
  if (value === null || value === undefined) return text(style.glyphs.level.unknown, 'unknown');
  return text(style.text(value ? 'fact-value.yes' : 'fact-value.no'), value === bad ? 'warning' : 'plain');
}

/** systemd's word; anything but active stands out, a unit that does not exist is a dash. */
export function unit(facts: UnitFacts | null | undefined, style: Style): FactText {
  if (facts === null || facts === undefined || facts.active === 'not-found') return text(style.glyphs.dash, 'dim');
  const {active, restarts} = facts;
  const word = restarts > 0 ? style.text('host.unit-restarts', {state: active, count: restarts}) : active;
  return text(word, active === 'active' ? 'plain' : active === 'failed' ? 'critical' : 'warning');
}

/** The figure of now and behind it how it went, as long as there is room; in narrow columns the figure alone. */
export function withHistory(values: Series['values'], shown: string, style: Style, room: number): FactText {
  const width = Math.min(15, values.length, room - widthOf(shown) - 2);
  return text(width < 3 ? shown : `${shown} ${sparkline(values, width, style)}`);
}

/** A bar of how full something is, and the figure; in narrow columns the figure alone. */
export function withBar(share: number, shown: string, style: Style, room: number): string {
  return widthOf(shown) + 8 <= room ? `${bar(share, 6, style)} ${shown}` : shown;
}

export function seriesHere(
  {state}: SectionContext,
  service: ServiceId,
  figure: string,
  host: HostName | 'cluster',
): {readonly values: Series['values']; readonly newest: number | null} {
  const values = seriesOf(state.series, service, figure, host);
  return {values, newest: newestOf(values)};
}

/** A rate a second with as many digits as it deserves. */
export function rateText(perSecond: number, style: Style): string {
  const rounded = perSecond >= 10 ? Math.round(perSecond) : Math.round(perSecond * 10) / 10;
  return style.text('service.per-second', {count: formatCount(rounded)});
}

/** What was seen of a shared reading: now, or last and then with a remark for the section's title. */
export function sharedValue<T extends {readonly askedOf: HostName}>(
  reading: Reading<T> | undefined,
  {state, style}: SectionContext,
): {readonly value: T; readonly stale: boolean; readonly note: string} | null {
  if (reading === undefined || reading.kind === 'none') return null;
  if (reading.kind === 'seen') {
    const {value} = reading;
    return {value, stale: false, note: style.text('service.asked-of', {host: value.askedOf})};
  }
  if (reading.last === undefined) return null;
  const age = formatAge(Math.max(0, state.now - reading.last.at));
  const note = `${style.glyphs.level.unknown} ${style.text('service.as-last-seen', {age})}`;
  return {value: reading.last.value, stale: true, note};
}

/** The controller that has this address; the bare address where it is none of ours. */
export function nameOfAddress({state}: SectionContext, address: string): string {
  const known = Object.entries(state.judgement?.controllers ?? {}).find(([, one]) => one.address === address);
  return known?.[0] ?? address;
}

/** An uptime, in minutes at most: nobody needs its seconds, and they would move all the time. */
export function upText(seconds: number): string {
  if (seconds < 3600) return `${Math.floor(seconds / 60)} m`;
  return seconds < 2 * 86_400 ? formatDuration(Math.floor(seconds / 60) * 60_000) : `${Math.floor(seconds / 86_400)} d`;
}
