// The overview, which is the first page: the matrix, the findings by severity, and the latest events.

import {formatClock} from '../base/core/quantity.ts';
import {services} from '../base/core/service.ts';
import {type ConsoleState, topLayer} from '../terminal/state/console-state.ts';
import {indexOfItem} from '../terminal/state/cursor.ts';
import {listedFindings} from '../terminal/state/lists.ts';
import {isLargeOverview, wideColumns} from '../terminal/state/visible-change.ts';
import {bannerRows} from './banners.ts';
import {rootCauseSentence} from './incidents-page.ts';
import {feedRow} from './kit/feed-rows.ts';
import {findingRows} from './kit/finding-rows.ts';
import {windowOf} from './kit/list.ts';
import {fitRow, type Row, ruleRow, type Size, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {matrixRows} from './matrix.ts';
import {serviceDetailRows} from './overview-details.ts';
import {workloadRows} from './overview-workload.ts';
import type {Page, PageContext} from './page.ts';
import {userActivityRows} from './user-activities.ts';

/** The minimum heights on a wide screen: for findings and events, and for the service details to be shown at all. */
const minFindingsHeight = 9;
const minDetailsHeight = 10;
const matrixHeight = services.length + 1;

export function overviewPage({state, style, size}: PageContext): Page {
  const keyed = listedFindings(state);
  const items = [...services.map((service) => `service:${service}`), ...keyed.map((one) => one.key)];
  const selected = items[indexOfItem(topLayer(state).cursor, items)] ?? null;
  const service = services.find((one) => selected === `service:${one}`) ?? null;
  const ruled = size.height >= 16;
  const banners = [
    ...bannerRows(state, style, size.width),
    ...(ruled ? userActivityRows(state, style, size.width) : []),
  ];
  const room = size.height - matrixHeight - banners.length - (ruled ? 1 : 0);
  const workload = workloadBlock({state, style, size: {width: size.width, height: room - minFindingsHeight}});
  const below = room - workload.length;
  const rows = [
    ...banners,
    ...matrixRows(state, style, size.width, service, topLayer(state).cursor.column),
    ...(ruled ? [ruleRow(size.width, style)] : []),
    ...workload,
    ...lowerRows({state, style, size: {width: size.width, height: below}}, selected),
  ];
  return {rows, items, last: 0};
}

/** The workload is shown completely or not at all, and never takes the rows that the findings need. */
function workloadBlock({state, style, size}: PageContext): readonly Row[] {
  const rows = isLargeOverview(state) ? workloadRows(state, style, size.width) : [];
  return rows.length === 0 || rows.length >= size.height ? [] : [...rows, ruleRow(size.width, style)];
}

/** Findings above the events, or next to them on a wide screen. */
function lowerRows({state, style, size}: PageContext, selected: string | null): readonly Row[] {
  if (size.width >= wideColumns) {
    // Findings and events come first. The service details get the remaining space.
    const upper = Math.min(size.height, Math.max(minFindingsHeight, Math.floor(size.height / 3)));
    const room = size.height - upper - 1;
    const figures = room < minDetailsHeight ? [] : serviceDetailRows(state, style, {width: size.width, height: room});
    const sides = sideRows(
      state,
      style,
      {width: size.width, height: figures.length === 0 ? size.height : upper},
      selected,
    );
    return figures.length === 0 ? sides : [...sides, [], ...figures];
  }
  const wanted = findingBlock(state, style, {width: size.width, height: findingRoom(size.height)}, selected);
  const left = size.height - wanted.length;
  return left >= 3 ? [...wanted, [], ...eventBlock(state, style, left - 1, true)] : wanted;
}

/** Findings on the left and events on the right, in exactly `size.height` rows. */
function sideRows(state: ConsoleState, style: Style, size: Size, selected: string | null): readonly Row[] {
  const left = Math.floor(size.width * 0.58);
  const findings = findingBlock(state, style, {width: left, height: size.height}, selected);
  const events = eventBlock(state, style, size.height, true);
  return Array.from({length: size.height}, (_, line) => [
    ...fitRow(findings[line] ?? [], left, style),
    ...(events[line] ?? []),
  ]);
}

/** On a short screen the findings get all rows. Otherwise a few are reserved for events. */
function findingRoom(height: number): number {
  return height < 8 ? height : height - Math.min(5, Math.floor(height / 3));
}

function findingBlock(
  state: ConsoleState,
  style: Style,
  size: {readonly width: number; readonly height: number},
  selected: string | null,
): readonly Row[] {
  const keyed = listedFindings(state);
  if (keyed.length === 0) {
    // A filter that hides everything must not look like a cluster without problems.
    const hidden = (state.judgement?.findings.length ?? 0) > 0;
    const quiet = state.judgement === null ? 'findings.waiting' : hidden ? 'filter.nothing' : 'findings.none';
    return [[span(`   ${style.text(quiet)}`, 'dim')]];
  }
  const at = Math.max(
    0,
    keyed.findIndex((one) => one.key === selected),
  );
  const inLines = (maxLines: number) =>
    keyed.map(({key, finding}) => {
      const sentence = rootCauseSentence(finding, state, style);
      const lines = sentence === undefined ? maxLines : Math.max(1, Math.min(2 * maxLines + 1, size.height - 1));
      return findingRows(finding, {style, width: size.width, selected: key === selected, maxLines: lines, sentence});
    });
  const full = inLines(2);
  const blocks = full.flat().length <= size.height ? full : inLines(1);
  const fits = blocks.flat().length <= size.height;
  const height = fits ? size.height : size.height - 1;
  const {first, end} = windowOf(
    blocks.map((block) => block.length),
    height,
    at,
  );
  const rest = keyed.length - end + first;
  const more: readonly Row[] = fits ? [] : [[span(`     ${style.text('findings.more', {count: rest})}`, 'dim')]];
  return [...blocks.slice(first, end).flat(), ...more];
}

function eventBlock(state: ConsoleState, style: Style, height: number, titled: boolean): readonly Row[] {
  const clock = formatClock(state.startedAt, state.zoneOffsetMinutes);
  const title: readonly Row[] = titled ? [[span(`   ${style.text('feed.title')}`, 'dim')]] : [];
  const entries: readonly Row[] =
    state.feed.length === 0
      ? [[span(`   ${style.text('feed.quiet', {clock})}`, 'dim')]]
      : state.feed.slice(0, height).map((entry) => feedRow(entry, state, style));
  return [...title, ...entries].slice(0, height);
}
