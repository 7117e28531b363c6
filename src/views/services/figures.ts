// Formatters for the values on the service pages. None returns an empty text: an unknown value is shown as such.

import type {UnitFacts} from '../../base/core/facts/host.ts';
import {formatAge, formatBytes, formatCount, formatDuration} from '../../base/core/quantity.ts';
import type {Reading} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import type {ConsoleState} from '../../terminal/state/console-state.ts';
import {newestOf, type Series, seriesOf} from '../../terminal/state/series.ts';
import type {Style} from '../kit/style.ts';
import {widthOf} from '../kit/text-width.ts';
import type {Tone} from '../kit/theme.ts';
import type {FactText} from './facts.ts';
import {bar, sparkline} from './sparkline.ts';

export type SectionContext = {
  readonly state: ConsoleState;
  readonly style: Style;
  readonly hosts: readonly HostName[];
  /** The selected controller column, or 0 for none. */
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

/** `bad` is the value to highlight as a warning. Null and undefined are shown as unknown. */
export function yesNo(value: boolean | null | undefined, style: Style, bad?: boolean): FactText {
  if (value === null || value === undefined) return text(style.glyphs.level.unknown, 'unknown');
  return text(style.text(value ? 'fact-value.yes' : 'fact-value.no'), value === bad ? 'warning' : 'plain');
}

/** The unit's systemd state. Any state but active is highlighted, and a missing unit is a dash. */
export function unit(facts: UnitFacts | null | undefined, style: Style): FactText {
  if (facts === null || facts === undefined || facts.active === 'not-found') return text(style.glyphs.dash, 'dim');
  const {active, restarts} = facts;
  const word = restarts > 0 ? style.text('host.unit-restarts', {state: active, count: restarts}) : active;
  return text(word, active === 'active' ? 'plain' : active === 'failed' ? 'critical' : 'warning');
}

/** The current value, followed by a sparkline if there is room. */
export function withHistory(values: Series['values'], shown: string, style: Style, room: number): FactText {
  const width = Math.min(15, values.length, room - widthOf(shown) - 2);
  return text(width < 3 ? shown : `${shown} ${sparkline(values, width, style)}`);
}

/** The value, preceded by a usage bar if there is room. */
export function withBar(share: number, shown: string, style: Style, room: number): string {
  return widthOf(shown) + 8 <= room ? `${bar(share, 6, style)} ${shown}` : shown;
}

export function measurementHistory(
  {state}: SectionContext,
  service: ServiceId,
  figure: string,
  host: HostName | 'cluster',
): {readonly values: Series['values']; readonly newest: number | null} {
  const values = seriesOf(state.series, service, figure, host);
  return {values, newest: newestOf(values)};
}

/** A rate per second, with one decimal below 10. */
export function rateText(perSecond: number, style: Style): string {
  const rounded = perSecond >= 10 ? Math.round(perSecond) : Math.round(perSecond * 10) / 10;
  return style.text('service.per-second', {count: formatCount(rounded)});
}

/** The value of a cluster-wide reading, or its last known value, with a note for the section title. */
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

/** The name of the controller with this IP address, or the address itself if it belongs to none. */
export function nameOfAddress({state}: SectionContext, address: string): string {
  const known = Object.entries(state.judgement?.controllers ?? {}).find(([, one]) => one.address === address);
  return known?.[0] ?? address;
}

/** An uptime without seconds, which would make the screen change constantly. */
export function uptimeText(seconds: number): string {
  if (seconds < 3600) return `${Math.floor(seconds / 60)} m`;
  return seconds < 2 * 86_400 ? formatDuration(Math.floor(seconds / 60) * 60_000) : `${Math.floor(seconds / 86_400)} d`;
}
