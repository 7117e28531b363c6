// The plan page. It shows a plan with its risk, its steps and how to run it, or the reasons for a refusal.

import type {Finding} from '../base/core/finding.ts';
import type {Plan, PlanResult, Step} from '../base/core/plan.ts';
import {formatAge} from '../base/core/quantity.ts';
import {nextStep} from '../engine/findings/advice.ts';
import {indexOfItem} from '../terminal/state/cursor.ts';
import type {PlanLayer} from '../terminal/state/layers.ts';
import {type KeyedFinding, keyFindings} from '../terminal/state/lists.ts';
import {planOf} from '../terminal/state/reduce-plan.ts';
import type {StepPreview} from '../terminal/state/summaries.ts';
import {tableRows} from './evidence-table.ts';
import {findingRows} from './kit/finding-rows.ts';
import {filteredList, windowRows} from './kit/list.ts';
import {cell, frameCost, frameRows, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf, wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';
import {planHead, runHintRows} from './plan-summary.ts';

type Block = {readonly key: string; rows(selected: boolean): readonly Row[]};
type Verdicts = ReadonlyMap<string, StepPreview['verdict']>;

export function fullPlanPage(
  {state, style, size}: PageContext,
  layer: PlanLayer,
  plan: Plan,
  preview: readonly StepPreview[],
): Page {
  const inner = {width: size.width - frameCost.columns, height: size.height - frameCost.rows};
  const blocks = blocksOf(plan, preview, layer.showSame, style, inner.width);
  const frame = planTitle(plan, style, size.width);
  const head = [...frame.rest(inner.width), ...planHead(state, plan, preview, layer, style, inner.width)];
  const table = tableRows(plan.evidence, style, inner.width, Math.floor(inner.height / 3));
  const runHint = runHintRows(state, layer, plan, style, inner.width);
  // The operator must know that the plan has more steps than the filter shows.
  const filtered: readonly Row[] =
    layer.cursor.filter === '' ? [] : [[span(style.text('filter.plan', {filter: layer.cursor.filter}), 'warning')]];
  const room = Math.max(1, inner.height - table.length - head.length - filtered.length - runHint.length);
  const {rows: list, items} = filteredList(blocks, layer.cursor, room);
  const filler = Array.from({length: Math.max(0, room - list.length)}, (): Row => []);
  return {
    rows: frameRows(frame.title, [...table, ...head, ...filtered, ...list, ...filler, ...runHint], size.width, style),
    items,
    last: 0,
  };
}

/**
 * A title that does not fit into the frame is shown in full below it, because its end may matter, as with the cause of
 * a bootstrap.
 */
function planTitle(plan: Plan, style: Style, width: number) {
  const tone = ({safe: 'plain', disruptive: 'warning', destructive: 'critical'} as const)[plan.danger];
  const right = style.text(`danger.${plan.danger}`);
  const text = style.read(plan.title);
  const whole = `${style.text('plan.title')}: ${text}`;
  const fits = widthOf(whole) + widthOf(right) + frameCost.columns + 4 <= width;
  const left = fits ? whole : `${style.text('plan.title')}: ${plan.action}`;
  const rest = (inner: number): readonly Row[] => (fits ? [] : wrap(text, inner).map((line) => [span(line, 'strong')]));
  return {title: {left, right, tone}, rest};
}

/** Warnings are listed above the steps, and informational notes below them. */
function blocksOf(
  plan: Plan,
  preview: readonly StepPreview[],
  showSame: boolean,
  style: Style,
  width: number,
): readonly Block[] {
  const verdicts: Verdicts = new Map(preview.map((one) => [one.step, one.verdict]));
  const shown = plan.steps.filter((step) => showSame || verdicts.get(step.id) !== 'same');
  // A plan that changes nothing lists all its steps instead of an empty page.
  const steps = shown.length > 0 ? shown : plan.steps;
  const keyed = keyFindings(plan.notes);
  const note = ({key, finding}: KeyedFinding): Block => ({
    key,
    rows: (selected) => findingRows(finding, {style, width, selected, maxLines: 2}),
  });
  return [
    ...keyed.filter(isWarning).map(note),
    ...stepBlocks(plan, steps, verdicts, style, width),
    ...keyed.filter((one) => !isWarning(one)).map(note),
  ];
}

function isWarning({finding}: KeyedFinding): boolean {
  return finding.level !== 'info' && finding.level !== 'ok';
}

/** The first step of a stage carries the stage's title above it. */
function stepBlocks(
  plan: Plan,
  steps: readonly Step[],
  verdicts: Verdicts,
  style: Style,
  width: number,
): readonly Block[] {
  const hostWidth = Math.min(16, Math.max(6, ...plan.steps.map((step) => step.on.length)));
  return steps.map((step, index) => {
    const stage = plan.stages.find((one) => one.id === step.stage);
    const phase = stage?.phase === undefined ? '' : `${stage.phase} `;
    const title: readonly Row[] =
      steps[index - 1]?.stage === step.stage
        ? []
        : [[span(`   ${phase}${stage === undefined ? step.stage : style.read(stage.title)}`, 'strong')]];
    return {
      key: `step:${step.id}`,
      rows: (selected) => [...title, stepRow(step, verdicts.get(step.id), {selected, style, width, hostWidth})],
    };
  });
}

type StepRowOptions = {
  readonly selected: boolean;
  readonly style: Style;
  readonly width: number;
  readonly hostWidth: number;
};

function stepRow(step: Step, verdict: StepPreview['verdict'] | undefined, options: StepRowOptions): Row {
  const {selected, style, width, hostWidth} = options;
  const tones = {change: 'plain', same: 'dim', unknown: 'plain', fail: 'critical'} as const;
  const tone = verdict === undefined ? 'plain' : tones[verdict];
  const word = verdict === undefined ? '' : style.text(`plan.${verdict}`);
  return [
    span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
    cell(step.on, hostWidth + 2, style, tone),
    cell(style.read(step.title), width - hostWidth - 17, style, selected ? 'strong' : tone),
    cell(word, 12, style, verdict === 'change' ? 'accent' : verdict === 'fail' ? 'critical' : 'dim', 'right'),
  ];
}

export function planPage(context: PageContext, layer: PlanLayer): Page {
  const {style} = context;
  const {status} = layer;
  const title = style.text('plan.title');
  if (status.kind === 'planning') {
    const age = formatAge(context.state.now - status.since);
    return noticePage(context, title, [style.text(`plan.${status.stage}`), style.text('plan.since', {age})], 'dim');
  }
  if (status.kind === 'failed') {
    const hint =
      status.error.hint === undefined ? [] : [`${style.text('plan.hint')}: ${style.read(status.error.hint)}`];
    return noticePage(context, style.text('plan.failed'), [style.read(status.error.what), ...hint], 'critical');
  }
  const {result, preview} = status.plan;
  const plan = planOf(result);
  return result.kind === 'refusal' || plan === null
    ? refusalPage(context, layer, result)
    : fullPlanPage(context, layer, plan, preview);
}

function noticePage({style, size}: PageContext, title: string, lines: readonly string[], tone: Tone): Page {
  const inner = size.width - frameCost.columns;
  const rows = lines.flatMap((line) => wrap(line, inner)).map((line): Row => [span(line)]);
  return {rows: frameRows({left: title, tone}, rows, size.width, style), items: [], last: 0};
}

/** The key `x` does not work in a dialog, so a remedy is shown as a command. */
function nextStepRows(finding: Finding, style: Style, width: number): readonly Row[] {
  const step = nextStep(finding, style.language);
  if (step === undefined) return [];
  return wrap(`${style.text('plan.hint')}: ${step}`, width - 7).map((line): Row => [span(`       ${line}`, 'dim')]);
}

/** Lists every unmet condition and what to do about it. */
function refusalPage({style, size}: PageContext, layer: PlanLayer, result: PlanResult): Page {
  const keyed = keyFindings(result.kind === 'refusal' ? result.findings : []);
  const items = keyed.map((one) => one.key);
  const at = indexOfItem(layer.cursor, items);
  const inner = {width: size.width - frameCost.columns, height: size.height - frameCost.rows};
  const blocks = keyed.map(({key, finding}): readonly Row[] => [
    ...findingRows(finding, {style, width: inner.width, selected: key === items[at], maxLines: 6}),
    ...(finding.overridable === true
      ? wrap(style.text('refusal.override', {code: finding.code, where: finding.where}), inner.width - 7).map(
          (line): Row => [span(`       ${line}`, 'warning')],
        )
      : []),
    ...nextStepRows(finding, style, inner.width),
  ]);
  const title = {left: style.text('plan.title'), right: style.text('plan.refused'), tone: 'critical' as const};
  const evidence = result.kind === 'refusal' ? result.evidence : undefined;
  const table = tableRows(evidence, style, inner.width, Math.floor(inner.height / 2));
  const list = windowRows(blocks, Math.max(1, inner.height - table.length), at);
  return {rows: frameRows(title, [...table, ...list], size.width, style), items, last: 0};
}
