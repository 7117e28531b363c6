// The overview, which is the first page: the matrix, the findings by severity, and the latest events.

import type {Finding} from '../core/finding.ts';
import {formatClock} from '../core/quantity.ts';
import {services} from '../core/service.ts';
import {type ConsoleState, topLayer} from '../state/console-state.ts';
import {indexOfItem, listedFindings} from '../state/lists.ts';
import {wideColumns} from '../state/store.ts';
import {rootCauseSentence} from './incidents-page.ts';
import {feedRow} from './kit/feed-rows.ts';
import {findingRows, findingSentence} from './kit/finding-rows.ts';
import {windowOf} from './kit/list.ts';
import {fitRow, type Row, ruleRow, type Size, span} from './kit/row.ts';
import {type Section, sectionRows} from './kit/sections.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {matrixRows} from './matrix.ts';
import type {Page, PageContext} from './page.ts';
import type {SectionContext} from './services/figures.ts';
import {glusterSections} from './services/glusterfs.ts';
import {hostSections} from './services/host.ts';
import {transitionLines} from './services/keepalived.ts';
import {galeraSections} from './services/mariadb.ts';
import {redisSections} from './services/redis.ts';
import {slurmSections} from './services/slurm.ts';

/** Findings that result from an operator's action and are easily forgotten. They get a banner, in this order. */
const bannerCodes = ['DrillResidue', 'VipMaintenance', 'OperationLockHeld', 'RestartPending'] as const;

/** At most two lines. Further banners are only counted, because they are also listed as findings. */
export function bannerRows({judgement}: ConsoleState, style: Style, width: number): readonly Row[] {
  const found = bannerCodes.flatMap((code) => (judgement?.findings ?? []).filter((finding) => finding.code === code));
  const [first, second, ...others] = found;
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `  ${style.text('banner.more', {count: others.length})}`;
  if (second === undefined) return [bannerRow(first, '', style, width)];
  return [bannerRow(first, '', style, width), bannerRow(second, more, style, width)];
}

function bannerRow(finding: Finding, more: string, style: Style, width: number): Row {
  const tone = finding.level === 'info' ? 'accent' : 'operate';
  const sign = finding.level === 'info' ? style.glyphs.running : style.glyphs.level.warning;
  const text = `${sign} ${findingSentence(finding, style)}${more}`;
  return [span(` ${text}${' '.repeat(Math.max(0, width - widthOf(text) - 1))}`, tone)];
}

/**
 * The service details that a large screen shows below the findings, in at most `size.height` rows. They do not change
 * while the cluster is idle.
 */
export function serviceDetailRows(state: ConsoleState, style: Style, size: Size): readonly Row[] {
  if (state.calm === null) return [];
  // A sparkline changes with time, so this block is drawn without history.
  const still: ConsoleState = {...state, snapshot: state.calm, series: {series: {}, counts: {}}};
  const context: SectionContext = {state: still, style, hosts: state.summary.controllers, column: 0};
  return sectionRows(detailSections(context), size, null, style);
}

function detailSections(context: SectionContext): readonly Section[] {
  const {style} = context;
  const title = (
    service: 'mariadb' | 'redis' | 'slurm' | 'glusterfs' | 'keepalived' | 'host',
    section: Section,
  ): Section => ({
    ...section,
    title: `${service} ${style.glyphs.dot} ${section.title}`,
    lines: section.lines.map((line) => ({...line, key: null})),
  });
  const [, bricks] = glusterSections(context);
  const [, rejoin] = galeraSections(context);
  const [, sentinels] = redisSections(context);
  const [, , accounting, nodes, badNodes, jobs] = slurmSections(context);
  const [, disks] = hostSections(context);
  const transitions: Section = {title: style.text('vip.transitions'), lines: transitionLines(context, false)};
  return [
    ...(bricks === undefined ? [] : [title('glusterfs', bricks)]),
    ...(rejoin === undefined ? [] : [title('mariadb', rejoin)]),
    ...(sentinels === undefined ? [] : [title('redis', sentinels)]),
    title('keepalived', transitions),
    ...[nodes, badNodes, jobs, accounting].flatMap((one) => (one === undefined ? [] : [title('slurm', one)])),
    ...(disks === undefined ? [] : [title('host', disks)]),
  ];
}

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
  const banners = bannerRows(state, style, size.width);
  const below = size.height - matrixHeight - banners.length - (ruled ? 1 : 0);
  const rows = [
    ...banners,
    ...matrixRows(state, style, size.width, service, topLayer(state).cursor.column),
    ...(ruled ? [ruleRow(size.width, style)] : []),
    ...lowerRows({state, style, size: {width: size.width, height: below}}, selected),
  ];
  return {rows, items, last: 0};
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
