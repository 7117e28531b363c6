// The lines around the steps of a plan: counts and risk above them, and how to run it below them.

import type {Text} from '../base/core/message.ts';
import type {Plan} from '../base/core/plan.ts';
import {t} from '../base/text/phrases.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {PlanLayer} from '../terminal/state/layers.ts';
import type {StepPreview} from '../terminal/state/summaries.ts';
import {type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';

export function planHead(
  state: ConsoleState,
  plan: Plan,
  preview: readonly StepPreview[],
  layer: PlanLayer,
  style: Style,
  width: number,
): readonly Row[] {
  const riskLines = wrap(`${style.text('plan.may-lose')}: ${style.read(plan.mayLose)}`, width).slice(0, 3);
  const riskTone = plan.danger === 'safe' ? 'plain' : plan.danger === 'disruptive' ? 'warning' : 'critical';
  return [
    ...evidenceRows(layer, style, width),
    ...overrideRows(layer, style, width),
    ...changeRows(plan, style, width),
    [span(countLine(plan, preview, style))],
    ...riskLines.map((line): Row => [span(line, riskTone)]),
    ...hiddenRows(preview, layer, style),
    ...noPreviewRows(state, preview, style, width),
    ...(allSame(plan, preview) ? [[span(style.text('plan.all-same'), 'ok')] satisfies Row] : []),
    [],
  ];
}

const maxChangeRows = 8;

/** The last line names the restarts, so it is shown however many changes precede it. */
function changeRows({changes = []}: Plan, style: Style, width: number): readonly Row[] {
  const linesOf = (texts: readonly Text[]) => texts.flatMap((text) => wrap(style.read(text), width));
  const [settings, last] = [linesOf(changes.slice(0, -1)), linesOf(changes.slice(-1))];
  const omitted = settings.length - maxChangeRows;
  const rest = omitted > 0 ? [style.read(t('and {count} more', {count: omitted}))] : [];
  return [...settings.slice(0, maxChangeRows), ...rest, ...last].map((line) => [span(line, 'strong')]);
}

/** Explains that this plan only collects evidence, after which the action is planned again. */
function evidenceRows(layer: PlanLayer, style: Style, width: number): readonly Row[] {
  const {status} = layer;
  if (status.kind !== 'planned' && status.kind !== 'starting') return [];
  const {result} = status.plan;
  if (result.kind !== 'needs-evidence') return [];
  const lines = [style.text('plan.evidence', {why: style.read(result.why)}), style.text('plan.evidence-next')];
  return lines.flatMap((line) => wrap(line, width)).map((line) => [span(line, 'warning')]);
}

/** Overridden refusals are shown at the top, as critical. */
function overrideRows({request}: PlanLayer, style: Style, width: number): readonly Row[] {
  if (request.overrides.length === 0) return [];
  const text = `${style.text('plan.overridden')}: ${request.overrides.join(', ')}`;
  return wrap(text, width).map((line) => [span(line, 'critical')]);
}

function countLine(plan: Plan, preview: readonly StepPreview[], style: Style): string {
  if (preview.length === 0) {
    const hosts = new Set(plan.steps.map((step) => step.on)).size;
    return style.text('plan.steps', {steps: plan.steps.length, hosts});
  }
  const of = (verdict: StepPreview['verdict']) => preview.filter((one) => one.verdict === verdict).length;
  const [change, same, fail] = [of('change'), of('same'), of('fail')];
  return style.text('plan.counts', {
    steps: plan.steps.length,
    change,
    same,
    unknown: plan.steps.length - change - same - fail,
    failing: fail === 0 ? '' : style.text('plan.failing', {count: fail}),
  });
}

/** Counts the hidden steps, to explain why the list is shorter than the total. */
function hiddenRows(preview: readonly StepPreview[], layer: PlanLayer, style: Style): readonly Row[] {
  const count = preview.filter((one) => one.verdict === 'same').length;
  const hidden = !layer.showSame && count > 0 && count < preview.length;
  return hidden ? [[span(style.text('plan.hidden', {count}), 'dim')]] : [];
}

/** A --watch console does not preview steps. Say so, or the missing preview could be read as "no changes". */
function noPreviewRows(
  {mode}: ConsoleState,
  preview: readonly StepPreview[],
  style: Style,
  width: number,
): readonly Row[] {
  if (preview.length > 0 || mode.kind !== 'watch' || !mode.locked) return [];
  return wrap(style.text('plan.no-preview'), width).map((line) => [span(line, 'dim')]);
}

function allSame(plan: Plan, preview: readonly StepPreview[]): boolean {
  return plan.steps.length > 0 && preview.length >= plan.steps.length && preview.every((one) => one.verdict === 'same');
}

/** The last line of a plan: how to run it, or why it cannot be run in this mode. */
export function runHintRows(
  state: ConsoleState,
  layer: PlanLayer,
  plan: Plan,
  style: Style,
  width: number,
): readonly Row[] {
  const rule: Row = [span(style.glyphs.rule.repeat(width), 'dim')];
  if (layer.status.kind === 'starting') return [rule, [span(style.text('plan.starting'), 'accent')]];
  if (state.mode.kind === 'watch') {
    return [rule, [span(style.text(state.mode.locked ? 'plan.watch-only' : 'plan.watch'), 'dim')]];
  }
  return [rule, [span(style.text(plan.danger === 'safe' ? 'plan.ask-safe' : 'plan.ask-typed'), 'operate')]];
}
