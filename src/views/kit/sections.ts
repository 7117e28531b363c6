// Lays out sections: stacked on a narrow screen, and in two panes on a wide one.

import {fitRow, type Row, rowWidth, type Size, span} from './row.ts';
import type {Style} from './style.ts';

/** One line of a section. A line with a `key` is selectable. */
export type Line = {readonly key: string | null; readonly row: (width: number, here: boolean) => Row};

export type Section = {
  readonly title: string;
  /** Shown dimmed to the right of the title, such as the queried host or the age of the data. */
  readonly note?: string;
  readonly lines: readonly Line[];
};

type PlacedLine = {readonly section: Section; readonly line: Line; readonly first: boolean};

/** From this width on, sections are laid out in two panes. */
export const twoPaneMinWidth = 160;
const gutter = 3;
const paneGap = 3;

/** The keys of all selectable lines, in cursor order. */
export function sectionItems(sections: readonly Section[]): readonly string[] {
  return sections.flatMap((section) => section.lines.flatMap((line) => (line.key === null ? [] : [line.key])));
}

/** Keeps the lines whose visible text matches, and the headers. A section without a matching line is dropped. */
export function filterSections(sections: readonly Section[], wants: (text: string) => boolean): readonly Section[] {
  return sections.flatMap((section): readonly Section[] => {
    const lines = section.lines.filter((line) => line.key === null || wants(textOf(section, line)));
    return lines.some((line) => line.key !== null) ? [{...section, lines}] : [];
  });
}

/** The section's title is searched too, so that `/bricks` keeps the whole section of bricks. */
function textOf({title}: Section, line: Line): string {
  const shown = line.row(unlimited, false).map((piece) => piece.text);
  return `${title} ${shown.join('')}`;
}

/** A width at which no value is cut. */
const unlimited = 300;

/** At most `size.height` rows of exactly `size.width` cells, with the selected line among them. */
export function sectionRows(
  sections: readonly Section[],
  size: Size,
  selected: string | null,
  style: Style,
): readonly Row[] {
  const shown = sections.filter((section) => section.lines.length > 0);
  if (size.width < twoPaneMinWidth || shown.length < 2) return paneRows(shown, size, selected, style);
  const left = Math.floor((size.width - paneGap) / 2);
  const right = size.width - paneGap - left;
  const cut = balancedCut(shown);
  const panes = [
    paneRows(shown.slice(0, cut), {width: left, height: size.height}, selected, style),
    paneRows(shown.slice(cut), {width: right, height: size.height}, selected, style),
  ] as const;
  const height = Math.max(panes[0].length, panes[1].length);
  return Array.from({length: height}, (_, index) => [
    ...fitRow(panes[0][index] ?? [], left, style),
    span(' '.repeat(paneGap)),
    ...fitRow(panes[1][index] ?? [], right, style),
  ]);
}

/** The index at which to divide the sections into two panes of similar height, keeping their order. */
function balancedCut(sections: readonly Section[]): number {
  const heights = sections.map((section) => section.lines.length + 2);
  const total = heights.reduce((sum, height) => sum + height, 0);
  let best = 1;
  let least = Number.POSITIVE_INFINITY;
  let sum = 0;
  for (let cut = 1; cut < sections.length; cut += 1) {
    sum += heights[cut - 1] ?? 0;
    const difference = Math.abs(total - 2 * sum);
    if (difference < least) [best, least] = [cut, difference];
  }
  return best;
}

function paneRows(sections: readonly Section[], size: Size, selected: string | null, style: Style): readonly Row[] {
  const flat = sections.flatMap((section) =>
    section.lines.map((line, index): PlacedLine => ({section, line, first: index === 0})),
  );
  const at = Math.max(
    0,
    flat.findIndex(({line}) => line.key !== null && line.key === selected),
  );
  const blocks = flat.map((each, index) => blockRows(each, index > 0, {size, selected, style}));
  const total = blocks.reduce((sum, block) => sum + block.length, 0);
  if (total <= size.height) return blocks.flat();
  // Hidden lines are counted, so that a partial view is not taken for the whole.
  const room = size.height - 1;
  const above = (index: number): readonly Row[] => headRows(flat[index], size.width, style);
  let first = 0;
  while (first < at && above(first).length + linesOf(blocks, first, at + 1) > room) first += 1;
  let end = first;
  while (end < blocks.length && above(first).length + linesOf(blocks, first, end + 1) <= room) end += 1;
  const hidden = blocks.length - end + first;
  const rows = blocks.slice(first, end).flat();
  // The first visible block needs no empty line above its title.
  const trimmed = rows[0] !== undefined && rowWidth(rows[0]) === 0 ? rows.slice(1) : rows;
  return [...above(first), ...trimmed, [span(`   ${style.text('service.more-lines', {count: hidden})}`, 'dim')]];
}

/** If the view starts inside a section, repeats its title and header, so that every value keeps its label. */
function headRows(located: PlacedLine | undefined, width: number, style: Style): readonly Row[] {
  if (located === undefined || located.first) return [];
  const {section} = located;
  const heads = section.lines.slice(
    0,
    section.lines.findIndex((line) => line.key !== null),
  );
  if (located.line.key === null) return [];
  const rows = heads.map((head): Row => [span(' '.repeat(gutter)), ...head.row(width - gutter, false)]);
  return [titleRow(section, width, style), ...rows];
}

function linesOf(blocks: readonly (readonly Row[])[], from: number, to: number): number {
  let sum = 0;
  for (let index = from; index < to; index += 1) sum += blocks[index]?.length ?? 0;
  return sum;
}

/** A section's title is part of the block of its first line. */
function blockRows(
  {section, line, first}: PlacedLine,
  spaced: boolean,
  {size, selected, style}: {readonly size: Size; readonly selected: string | null; readonly style: Style},
): readonly Row[] {
  const here = line.key !== null && line.key === selected;
  const row: Row = [
    span(here ? ` ${style.glyphs.cursor} ` : ' '.repeat(gutter), 'accent'),
    ...fitRow(line.row(size.width - gutter, here), size.width - gutter, style),
  ];
  if (!first) return [row];
  return [...(spaced ? [[]] : []), titleRow(section, size.width, style), row];
}

function titleRow({title, note}: Section, width: number, style: Style): Row {
  const head: Row = [span(` ${title} `, 'strong')];
  const right: Row = note === undefined || note === '' ? [] : [span(` ${note} `, 'dim')];
  const dashes = Math.max(0, width - rowWidth(head) - rowWidth(right));
  return [...head, span(style.glyphs.rule.repeat(dashes), 'dim'), ...right];
}
