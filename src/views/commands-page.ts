// The page that lists the command behind each step of a run, with its rollback if it has one.

import type {Step} from '../base/core/plan.ts';
import {formatDuration} from '../base/core/quantity.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import type {RunView} from '../terminal/state/run-view.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {operationLine} from './operation-text.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {stepSign, stepTone} from './run-symbols.ts';

export function commandsPage({state, style, size}: PageContext, layer: LayerOf<'commands'>): Page {
  const run = state.run?.runId === layer.runId ? state.run : null;
  if (run === null || run.plan === null) {
    return {rows: [[span(`   ${style.text('run.waiting')}`, 'dim')]], items: null, last: 0};
  }
  const {steps} = run.plan;
  const count = steps.filter((step) => isUndoable(step, run)).length;
  const undo = count === 0 ? style.text('commands.no-undo') : style.text('commands.undoable', {count});
  const lines = [
    [
      span(` ${style.text('run.title', {run: run.runId})}  `, 'dim'),
      span(style.read(run.plan.title), 'strong'),
    ] satisfies Row,
    [span(` ${undo}`, count === 0 ? 'dim' : 'accent')] satisfies Row,
    [],
    ...steps.flatMap((step) => commandRows(step, run, style, size.width)),
  ];
  return textPage(lines, layer.cursor.line, size.height);
}

function isUndoable(step: Step, run: RunView): boolean {
  return step.undo !== undefined && run.steps[step.id]?.state === 'changed';
}

function commandRows(step: Step, run: RunView, style: Style, width: number): readonly Row[] {
  const view = run.steps[step.id];
  const state = view?.state ?? 'waiting';
  const took = view === undefined || view.tookMs === null ? '' : formatDuration(view.tookMs);
  const head: Row = [
    span(` ${stepSign(state, style)} `, stepTone(state)),
    cell(step.on, 14, style, 'strong'),
    cell(took, 10, style, 'dim', 'right'),
    span(`  ${style.read(step.title)}`, 'dim'),
  ];
  const command = wrap(operationLine(step.operation), width - 8).map((line): Row => [span('      '), span(line)]);
  if (step.undo === undefined || !isUndoable(step, run)) return [head, ...command];
  const rollback = style.text('commands.undo', {operation: operationLine(step.undo)});
  return [head, ...command, ...wrap(rollback, width - 8).map((line): Row => [span('      '), span(line, 'accent')])];
}
