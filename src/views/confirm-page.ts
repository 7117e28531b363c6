// Confirmation dialogs: yes/no questions, and the dialog in which the operator types a name and a reason.

import type {Plan} from '../core/plan.ts';
import type {ConsoleState} from '../state/console-state.ts';
import type {ConfirmLayer, LayerOf} from '../state/layers.ts';
import {nameToType, planBeneath, planOf} from '../state/reduce-plan.ts';
import type {UiTextId} from '../text/console.ts';
import {typedText} from './hints.ts';
import {cell, frameCost, frameRows, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf, wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';

export function confirmPage({state, style, size}: PageContext, layer: ConfirmLayer): Page {
  const plan = plannedBeneath(state);
  const width = Math.min(size.width, 84);
  if (plan === null) return {rows: [], items: [], last: 0};
  const target = nameToType(state, plan);
  const inner = width - frameCost.columns;
  const fields = plan.danger === 'destructive' ? (['name', 'reason'] as const) : (['name'] as const);
  const labels = {name: style.text('confirm.name', {target}), reason: style.text('confirm.reason')};
  const labelWidth = Math.min(Math.floor(inner / 2), Math.max(...fields.map((field) => widthOf(labels[field]))) + 3);
  const tone = plan.danger === 'destructive' ? 'critical' : 'warning';
  const rows: readonly Row[] = [
    ...wrap(
      `${style.read(plan.title)} ${style.glyphs.dash} ${style.text('plan.may-lose')}: ${style.read(plan.mayLose)}`,
      inner,
    )
      .slice(0, 4)
      .map((line): Row => [span(line)]),
    [],
    ...fields.map((field) => fieldRow(layer, field, labels[field], labelWidth, state.afterCaret, style)),
    [],
    faultRow(layer, target, style),
    [span(style.text('confirm.explain'), 'dim')],
  ];
  const title = {left: style.text('confirm.title'), right: style.text(`danger.${plan.danger}`), tone} as const;
  return {rows: frameRows(title, rows, width, style), items: [], last: 0};
}

function plannedBeneath(state: ConsoleState): Plan | null {
  const status = planBeneath(state)?.status;
  return status?.kind === 'planned' || status?.kind === 'starting' ? planOf(status.plan.result) : null;
}

function fieldRow(
  layer: ConfirmLayer,
  field: 'name' | 'reason',
  label: string,
  width: number,
  afterCaret: number,
  style: Style,
): Row {
  const here = layer.field === field;
  return [
    span(here ? `${style.glyphs.cursor} ` : '  ', 'accent'),
    cell(label, width, style, here ? 'strong' : 'dim'),
    ...(here ? typedText(layer[field], afterCaret, style) : [span(layer[field])]),
  ];
}

function faultRow(layer: ConfirmLayer, target: string, style: Style): Row {
  if (layer.fault === 'name') return [span(style.text('confirm.wrong', {target}), 'critical')];
  return layer.fault === 'reason' ? [span(style.text('confirm.no-reason'), 'critical')] : [];
}

type Question = {
  readonly title: UiTextId;
  readonly lines: readonly UiTextId[];
  readonly keys: UiTextId;
  readonly tone: Tone;
};

const questions: Readonly<Record<'operate' | 'cancel' | 'quit' | 'attach', Question>> = {
  operate: {
    title: 'operate.title',
    lines: ['operate.ask', 'operate.explain'],
    keys: 'operate.keys',
    tone: 'operate',
  },
  cancel: {title: 'cancel.title', lines: ['cancel.ask', 'cancel.explain'], keys: 'cancel.keys', tone: 'warning'},
  attach: {title: 'attach.title', lines: ['attach.ask', 'attach.explain'], keys: 'attach.keys', tone: 'accent'},
  quit: {title: 'quit.title', lines: ['quit.ask', 'quit.attach'], keys: 'quit.keys', tone: 'accent'},
};

export function questionPage(
  {style, size}: PageContext,
  layer: LayerOf<'operate' | 'cancel' | 'quit' | 'attach'>,
): Page {
  const {title, lines, keys, tone} = questions[layer.kind];
  const params = layer.kind === 'operate' ? {} : {run: layer.runId};
  const width = Math.min(size.width, 84);
  const rows: readonly Row[] = [
    [],
    ...lines
      .flatMap((line) => wrap(style.text(line, params), width - frameCost.columns))
      .map((line): Row => [span(line)]),
    [],
    [span(style.text(keys), 'strong')],
  ];
  return {rows: frameRows({left: style.text(title), tone}, rows, width, style), items: [], last: 0};
}
