// The details of a step in a plan or a run: its operation, its checks and its result.

import type {Check} from '../base/core/check.ts';
import type {Plan, Step} from '../base/core/plan.ts';
import {formatDuration} from '../base/core/quantity.ts';
import {topLayer} from '../terminal/state/console-state.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {planBeneath} from '../terminal/state/reduce-confirmation.ts';
import {planOf} from '../terminal/state/reduce-plan.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import {operationDetail, operationLine} from './operation-text.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {stepSign, stepTone} from './run-symbols.ts';

const labelWidth = 20;

export function stepRows(step: Step, plan: Plan | null, style: Style, width: number): readonly Row[] {
  const stage = plan?.stages.find((one) => one.id === step.stage);
  const field = (label: string, text: string): readonly Row[] =>
    wrap(text, width - labelWidth - 5).map((line, index) => [
      span('   '),
      cell(index === 0 ? label : '', labelWidth, style, 'dim'),
      span(line),
    ]);
  return [
    [span(`   ${style.read(step.title)}`, 'strong')],
    ...field(style.text('step.on'), step.on),
    ...field(style.text('step.stage'), stage === undefined ? step.stage : style.read(stage.title)),
    ...field(style.text('step.operation'), operationLine(step.operation)),
    ...field(style.text('step.timeout'), formatDuration(step.timeoutMs)),
    ...step.before.flatMap((check) => field(style.text('step.before'), checkText(check))),
    ...step.after.flatMap((check) => field(style.text('step.after'), checkText(check))),
    ...sectionRows(style.text('step.operation'), operationDetail(step.operation), width),
  ];
}

export function checkText({name, on, args}: Check): string {
  const words = Object.entries(args).map(
    ([key, value]) => `${key}=${Array.isArray(value) ? value.join(',') : String(value)}`,
  );
  return [name, ...words, ...(on === undefined ? [] : [`on ${on}`])].join(' ');
}

/** A title with a text below it, or nothing for an empty text. The lines of a diff are coloured. */
export function sectionRows(title: string, text: string, width: number): readonly Row[] {
  const trimmed = text.replace(/\s+$/, '');
  if (trimmed === '') return [];
  const lines = trimmed.split('\n').flatMap((line) => {
    const tone = diffTone(line);
    return wrap(line.replaceAll('\t', '  '), width - 6).map((piece): Row => [span('     '), span(piece, tone)]);
  });
  return [[], [span(`   ${title}`, 'dim')], ...lines];
}

function diffTone(line: string): Tone {
  if (/^(\+\+\+|---|@@|\\)/.test(line)) return 'dim';
  if (line.startsWith('+')) return 'added';
  return line.startsWith('-') ? 'removed' : 'plain';
}

export function planStepPage({state, style, size}: PageContext, id: string): Page {
  const status = planBeneath(state)?.status;
  const phasePlan = status?.kind === 'planned' || status?.kind === 'starting' ? status.plan : null;
  const plan = phasePlan === null ? null : planOf(phasePlan.result);
  const step = plan?.steps.find((one) => one.id === id);
  if (phasePlan === null || step === undefined) {
    return {rows: [[span(`   ${style.text('plan.step-gone')}`, 'dim')]], items: null, last: 0};
  }
  const preview = phasePlan.preview.find((one) => one.step === id);
  const word: readonly Row[] =
    preview === undefined
      ? []
      : [[span(`   ${style.text(`plan.${preview.verdict}`)}`, preview.verdict === 'change' ? 'accent' : 'dim')]];
  const lines = [
    ...stepRows({...step, operation: step.operation}, plan, style, size.width),
    ...word,
    ...sectionRows(style.text('step.diff'), style.read(preview?.diff ?? style.text('step.no-diff')), size.width),
  ];
  return textPage(lines, topLayer(state).cursor.line, size.height);
}

export function stepPage({state, style, size}: PageContext, layer: LayerOf<'step'>): Page {
  const run = state.run?.runId === layer.runId ? state.run : null;
  const step = run?.plan?.steps.find((one) => one.id === layer.step);
  if (run === null || step === undefined) {
    return {rows: [[span(`   ${style.text('plan.step-gone')}`, 'dim')]], items: null, last: 0};
  }
  const view = run.steps[step.id];
  const stepState = view?.state ?? 'waiting';
  const took = view === undefined || view.tookMs === null ? '' : `  ${formatDuration(view.tookMs)}`;
  const lines = [
    [span(` ${stepSign(stepState, style)} ${style.text(`step.state.${stepState}`)}${took}`, stepTone(stepState))],
    ...(view?.line ? [[span(`   ${style.read(view.line)}`, 'dim' as const)]] : []),
    ...stepRows(step, run.plan, style, size.width),
    ...sectionRows(style.text('run.saw'), style.read(view?.saw ?? ''), size.width),
    ...sectionRows(style.text('run.diff'), view?.diff ?? '', size.width),
  ];
  return textPage(lines, layer.cursor.line, size.height);
}
