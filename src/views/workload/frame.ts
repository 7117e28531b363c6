// What the pages for jobs, nodes and tables share: the tabs, the status line and the visible part of a list.

import {type Text, translate} from '../../base/core/message.ts';
import {formatClock, formatCount} from '../../base/core/quantity.ts';
import {problemsOf} from '../../base/core/workload.ts';
import {isTableTopic, tablePages} from '../../base/text/table-pages.ts';
import {type ListColumn, type Locale, type Measured, shownColumns} from '../../base/text/workload-columns.ts';
import type {Layer, WorkloadListLayer} from '../../terminal/state/layers.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {tabOf, workloadTabs} from '../../terminal/state/workload-tabs.ts';
import {cell, type Row, rowWidth, span, spread} from '../kit/row.ts';
import type {Style} from '../kit/style.ts';
import {clean, widthOf, wrap} from '../kit/text-width.ts';
import type {Tone} from '../kit/theme.ts';
import type {PageContext} from '../page.ts';

export function localeOf({state, style}: PageContext): Locale {
  return {language: style.language, now: state.now, zoneOffsetMinutes: state.zoneOffsetMinutes};
}

/** The current tab is in brackets, so that it is recognisable without colours. */
export function tabSpans(titles: readonly string[], current: number): Row {
  return titles.map((title, index) => (index === current ? span(`[${title}]`, 'strong') : span(` ${title} `, 'dim')));
}

/** If the tabs do not fit, those farthest from the current one give way to an ellipsis. */
export function tabsRow({style, size}: PageContext, layer: WorkloadListLayer): Row {
  const titles = workloadTabs.map((tab) =>
    isTableTopic(tab) ? tablePages[tab].title[style.language] : style.text(`tab.${tab}`),
  );
  const current = workloadTabs.indexOf(tabOf(layer));
  const tabs = tabSpans(titles, current);
  const more = span(style.glyphs.ellipsis, 'dim');
  let [start, end] = [0, tabs.length];
  const shown = (): Row => [
    ...(start > 0 ? [more] : []),
    ...tabs.slice(start, end),
    ...(end < tabs.length ? [more] : []),
  ];
  while (end - start > 1 && rowWidth(shown()) > size.width) {
    if (current - start > end - 1 - current) start += 1;
    else end -= 1;
  }
  return shown();
}

const maxProblems = 3;

function problemRows(style: Style, problems: readonly Text[]): readonly Row[] {
  return problems
    .slice(0, maxProblems)
    .map((text) => [span(` ${style.glyphs.level.unknown} ${translate(text, style.language)}`, 'unknown')]);
}

/** Says that the first query is running, that the last one failed, or what its result lacks. */
export function troubleRows({state, style, size}: PageContext, layer: Layer): readonly Row[] {
  const {last, error} = readingFor(state, layer);
  if (error === null && last === null) return [[span(` ${style.text('workload.loading')}`, 'dim')]];
  if (error === null) return problemRows(style, last === null ? [] : problemsOf(last.data));
  const why = error.what;
  const text =
    last === null
      ? style.text('workload.failed', {why})
      : style.text('workload.stale', {clock: formatClock(last.at, state.zoneOffsetMinutes), why});
  return wrap(`${style.glyphs.level.unknown} ${text.replaceAll('\n', ' ')}`, size.width - 2)
    .slice(0, last === null ? 6 : 2)
    .map((line) => [span(` ${line}`, 'unknown')]);
}

export type Position = {readonly index: number; readonly count: number; readonly selected: number};

export function statusRow({style, size}: PageContext, left: Row, {index, count, selected}: Position): Row {
  const right = [
    ...(selected === 0 ? [] : [span(`${style.text('workload.selected', {count: formatCount(selected)})}  `, 'accent')]),
    ...(count === 0
      ? []
      : [
          span(
            `${style.text('workload.position', {index: formatCount(index + 1), count: formatCount(count)})} `,
            'dim',
          ),
        ]),
  ];
  return spread([span(' '), ...left], right, size.width, style);
}

export function emptyRow({style}: PageContext, isFiltered: boolean): Row {
  return [span(`   ${style.text(isFiltered ? 'filter.nothing' : 'workload.none')}`, 'dim')];
}

/** The first line of the screenful that contains `index`. The list turns by whole pages, so most keys redraw two lines. */
export function firstVisible(index: number, height: number): number {
  return index - (index % Math.max(1, height));
}

export type ListView<Item> = {
  readonly items: readonly Item[];
  readonly index: number;
  readonly height: number;
  readonly columns: readonly ListColumn<Item>[];
  isMarked(item: Item): boolean;
  toneOf(item: Item): Tone;
};

/** The header and the visible items. Only they are formatted, so the length of the list does not matter. */
export function listRows<Item extends Measured>(context: PageContext, view: ListView<Item>): readonly Row[] {
  const {style, size} = context;
  const locale = localeOf(context);
  const first = firstVisible(view.index, view.height - 1);
  const visible = view.items.slice(first, first + view.height - 1);
  const columns = shownColumns(view.columns, visible, size.width).map((column) => {
    const title = style.text(column.title);
    const texts = visible.map((item) => clean(column.text(item, locale)));
    const limit = (column.maxWidth ?? size.width) * (size.width >= 160 ? 2 : 1);
    const width = Math.min(limit, Math.max(widthOf(title), ...texts.map(widthOf)));
    return {title, texts, width, align: column.align};
  });
  const cells = (textOf: (column: (typeof columns)[number]) => string, tone: Tone): Row =>
    columns.flatMap((column, index) =>
      // The last column is not padded, so that only a text that is too long gets an ellipsis.
      index === columns.length - 1
        ? span(textOf(column), tone)
        : [cell(textOf(column), column.width, style, tone, column.align), span('  ')],
    );
  return [
    [span('   '), ...cells(({title}) => title, 'dim')],
    ...visible.map((item, line): Row => {
      const isHere = first + line === view.index;
      const signs = `${view.isMarked(item) ? '*' : ' '}${isHere ? style.glyphs.cursor : ' '} `;
      return [span(signs, 'accent'), ...cells(({texts}) => texts[line] ?? '', isHere ? 'strong' : view.toneOf(item))];
    }),
  ];
}
