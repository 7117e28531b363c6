// Above a plan's steps: how much, and what may be lost. Below them: what it takes to run it.

import type {EvidenceTable, Plan} from '../core/plan.ts';
import type {StepPreview} from '../state/console-deps.ts';
import type {ConsoleState} from '../state/console-state.ts';
import type {PlanLayer} from '../state/layers.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {clean, widthOf, wrap} from './kit/text-width.ts';

export function planHead(
  state: ConsoleState,
  plan: Plan,
  preview: readonly StepPreview[],
  layer: PlanLayer,
  style: Style,
  width: number,
): readonly Row[] {
  const lose = wrap(`${style.say('plan.may-lose')}: ${style.words(plan.mayLose)}`, width).slice(0, 3);
  const loseTone = plan.danger === 'safe' ? 'plain' : plan.danger === 'disruptive' ? 'warning' : 'critical';
  return [
    ...evidenceRows(layer, style, width),
    ...overrideRows(layer, style, width),
    [span(countLine(plan, preview, style))],
    ...lose.map((line): Row => [span(line, loseTone)]),
    ...hiddenRows(preview, layer, style),
    ...unseenRows(state, preview, style, width),
    ...(allSame(plan, preview) ? [[span(style.say('plan.all-same'), 'ok')] satisfies Row] : []),
    [],
  ];
}

/** The third answer of an action: this small plan collects what is missing, then it is asked again. */
function evidenceRows(layer: PlanLayer, style: Style, width: number): readonly Row[] {
  const {status} = layer;
  if (status.kind !== 'planned' && status.kind !== 'starting') return [];
  const {result} = status.plan;
  if (result.kind !== 'needs-evidence') return [];
  const lines = [style.say('plan.evidence', {why: style.words(result.why)}), style.say('plan.evidence-next')];
  return lines.flatMap((line) => wrap(line, width)).map((line) => [span(line, 'warning')]);
}

/** What was overridden stands above everything else, as what it is. */
function overrideRows({request}: PlanLayer, style: Style, width: number): readonly Row[] {
  if (request.overrides.length === 0) return [];
  const text = `${style.say('plan.overridden')}: ${request.overrides.join(', ')}`;
  return wrap(text, width).map((line) => [span(line, 'critical')]);
}

function countLine(plan: Plan, preview: readonly StepPreview[], style: Style): string {
  if (preview.length === 0) {
    const hosts = new Set(plan.steps.map((step) => step.on)).size;
    return style.say('plan.steps', {steps: plan.steps.length, hosts});
  }
  const of = (verdict: StepPreview['verdict']) => preview.filter((one) => one.verdict === verdict).length;
  const [change, same, fail] = [of('change'), of('same'), of('fail')];
  return style.say('plan.counts', {
    steps: plan.steps.length,
    change,
    same,
    unknown: plan.steps.length - change - same - fail,
    failing: fail === 0 ? '' : style.say('plan.failing', {count: fail}),
  });
}

/** What is not shown is counted: a list that is shorter than it says would be a riddle. */
function hiddenRows(preview: readonly StepPreview[], layer: PlanLayer, style: Style): readonly Row[] {
  const count = preview.filter((one) => one.verdict === 'same').length;
  const hidden = !layer.showSame && count > 0 && count < preview.length;
  return hidden ? [[span(style.say('plan.hidden', {count}), 'dim')]] : [];
}

/** A console that can only watch does not look what each step would change: nobody should take that for no change. */
function unseenRows(
  {mode}: ConsoleState,
  preview: readonly StepPreview[],
  style: Style,
  width: number,
): readonly Row[] {
  if (preview.length > 0 || mode.kind !== 'watch' || !mode.locked) return [];
  return wrap(style.say('plan.no-preview'), width).map((line) => [span(line, 'dim')]);
}

function allSame(plan: Plan, preview: readonly StepPreview[]): boolean {
  return plan.steps.length > 0 && preview.length >= plan.steps.length && preview.every((one) => one.verdict === 'same');
}

/** Always the last line of a plan: how to run it, or why it cannot be run from here. */
export function askRows(
  state: ConsoleState,
  layer: PlanLayer,
  plan: Plan,
  style: Style,
  width: number,
): readonly Row[] {
  const rule: Row = [span(style.glyphs.rule.repeat(width), 'dim')];
  if (layer.status.kind === 'starting') return [rule, [span(style.say('plan.starting'), 'accent')]];
  if (state.mode.kind === 'watch') {
    return [rule, [span(style.say(state.mode.locked ? 'plan.watch-only' : 'plan.watch'), 'dim')]];
  }
  return [rule, [span(style.say(plan.danger === 'safe' ? 'plan.ask-safe' : 'plan.ask-typed'), 'operate')]];
}

// What was seen of each candidate, above the plan or the refusal that rests on it: nobody should have to believe a decision.

const gap = 2;

/**
 * As a table where it fits; else every candidate as a sentence of its columns, for a column that is cut may be the one that
 * decides. At most `most` rows; that there are more is said.
 */
export function tableRows(table: EvidenceTable | undefined, style: Style, width: number, most: number): readonly Row[] {
  if (table === undefined || table.rows.length === 0) return [];
  return rowsOf(spoken(table, style), style, width, most);
}

/** Heads and what judges say in cells, in the reader's language; names and what programs say stay. */
function spoken({head, rows}: EvidenceTable, style: Style): EvidenceTable {
  return {head: head.map(style.words), rows: rows.map((cells) => cells.map(style.words))};
}

function rowsOf(table: EvidenceTable, style: Style, width: number, most: number): readonly Row[] {
  const widths = table.head.map((name, column) =>
    Math.max(widthOf(name), ...table.rows.map((row) => widthOf(clean(row[column] ?? '')))),
  );
  const total = widths.reduce((sum, one) => sum + one + gap, 0);
  const rows = total <= width ? asTable(table, widths, style) : asSentences(table, style, width);
  if (rows.length <= most) return [...rows, []];
  return [...rows.slice(0, Math.max(1, most - 1)), [span(style.say('plan.table-more'), 'dim')], []];
}

function asTable({head, rows}: EvidenceTable, widths: readonly number[], style: Style): readonly Row[] {
  const line = (cells: readonly string[], tone: 'dim' | 'plain'): Row =>
    widths.map((width, column) => cell(cells[column] ?? '', width + gap, style, column === 0 ? 'strong' : tone));
  return [line(head, 'dim'), ...rows.map((row) => line(row, 'plain'))];
}

/** `server1: seqno 42, safe to bootstrap no, …` */
function asSentences({head, rows}: EvidenceTable, style: Style, width: number): readonly Row[] {
  return rows.flatMap((cells) => {
    // Where the first column is only the mark of the one that was chosen, the name is the second.
    const names = head[0] === '' ? 2 : 1;
    const name = cells.slice(0, names).join(' ').trim();
    const said = cells
      .slice(names)
      .map((value, index) => `${head[index + names] ?? ''} ${value === '' ? style.glyphs.dash : value}`);
    const lines = wrap(`${name}: ${said.join(', ')}`, width - 2);
    return lines.map((text, index): Row => [span(index === 0 ? '' : '  '), span(text, index === 0 ? 'plain' : 'dim')]);
  });
}
