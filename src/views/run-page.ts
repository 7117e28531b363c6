// The run page: the progress of a run, the current step of each host, the failures, and the list of all steps.

import type {Step} from '../base/core/plan.ts';
import {formatDuration} from '../base/core/quantity.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {keyFindings} from '../terminal/state/lists.ts';
import type {RunView, StepView} from '../terminal/state/run-view.ts';
import {findingRows} from './kit/finding-rows.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, type Row, ruleRow, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Page, PageContext} from './page.ts';
import {runHead} from './run-header.ts';
import {endEntries} from './run-summary.ts';
import {stepSign, stepTone} from './run-symbols.ts';

export function runPage({state, style, size}: PageContext, layer: LayerOf<'run'>): Page {
  const run = state.run;
  if (run === null || run.runId !== layer.runId || run.plan === null) {
    const title = style.text('run.title', {run: layer.runId});
    const fault = run?.runId === layer.runId ? run.fault : null;
    const what = fault === null ? style.text('run.waiting') : style.read(fault);
    const lines = wrap(what, size.width - 3).map(
      (line): Row => [span(`   ${line}`, fault === null ? 'dim' : 'critical')],
    );
    return {rows: [[span(` ${title}`, 'strong')], ...lines], items: [], last: 0};
  }
  const notes = keyFindings(run.notes);
  const end = endEntries(run, style, size.width);
  const isSummarySelected = layer.cursor.item === null || end.some(({key}) => key === layer.cursor.item);
  const above: readonly Row[] =
    end.length === 0 || isSummarySelected ? [] : [[span(`   ${style.text('run.end-above')}`, 'accent')]];
  const head = [...runHead(run, style, size), ...above];
  const entries: readonly ListEntry[] = [
    ...end,
    ...notes.map(
      ({key, finding}): ListEntry => ({
        key,
        rows: (selected) => findingRows(finding, {style, width: size.width, selected, maxLines: 2}),
      }),
    ),
    ...stepEntries(run, style, size.width),
  ];
  const {rows, items} = filteredList(entries, layer.cursor, size.height - head.length - 1);
  return {rows: [...head, ruleRow(size.width, style), ...rows], items, last: 0};
}

/** One entry per step. The first step of a stage also carries the stage's title. */
function stepEntries(run: RunView, style: Style, width: number): readonly ListEntry[] {
  const plan = run.plan;
  if (plan === null) return [];
  const hostWidth = Math.min(16, Math.max(6, ...plan.steps.map((step) => step.on.length)));
  return plan.steps.map((step, index) => {
    const first = plan.steps[index - 1]?.stage !== step.stage;
    const stage = plan.stages.find((one) => one.id === step.stage);
    const title: readonly Row[] = first
      ? [
          [
            span(
              `   ${stage?.phase === undefined ? '' : `${stage.phase} `}${stage === undefined ? step.stage : style.read(stage.title)}`,
              'strong',
            ),
          ],
        ]
      : [];
    return {
      key: `step:${step.id}`,
      rows: (selected) => [...title, stepRow(step, run.steps[step.id], {style, width, hostWidth, selected})],
    };
  });
}

type StepRowOptions = {
  readonly style: Style;
  readonly width: number;
  readonly hostWidth: number;
  readonly selected: boolean;
};

function stepRow(step: Step, view: StepView | undefined, {style, width, hostWidth, selected}: StepRowOptions): Row {
  const state = view?.state ?? 'waiting';
  const tone = stepTone(state);
  const took = view === undefined || view.tookMs === null ? '' : formatDuration(view.tookMs);
  const text = state === 'running' && view?.line ? style.read(view.line) : style.text(`step.state.${state}`);
  const outcome = `${text}${took === '' ? '' : `  ${took}`}`;
  const right = Math.min(Math.max(22, Math.floor(width * 0.4)), 70);
  return [
    span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
    span(`${stepSign(state, style)} `, tone),
    cell(step.on, hostWidth + 1, style),
    cell(
      style.read(step.title),
      Math.max(8, width - hostWidth - right - 7),
      style,
      state === 'waiting' ? 'dim' : 'plain',
    ),
    span(' '),
    cell(outcome, right, style, tone),
  ];
}
