// The action menu, and the dialogs for an action's options: a choice from a list, or a text.

import type {ActionField, ActionForm} from '../base/core/action-form.ts';
import type {Message} from '../base/core/message.ts';
import type {Danger} from '../base/core/plan.ts';
import {actionMenu, type MenuGroup} from '../terminal/state/action-menu.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {FieldLayer, LayerOf} from '../terminal/state/layers.ts';
import {choiceItems, promptedField, requestForm} from '../terminal/state/reduce-action.ts';
import {toAscii} from './kit/glyphs.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, frameCost, frameRows, type Row, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf, wrap} from './kit/text-width.ts';
import {type Tone, toneOfLevel} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';
import {typedText} from './prompt-line.ts';

const tones: Readonly<Record<Danger, Tone>> = {safe: 'dim', disruptive: 'warning', destructive: 'critical'};

export function dangerTone(danger: Danger): Tone {
  return tones[danger];
}

export function actionsPage({state, style, size}: PageContext, layer: LayerOf<'actions'>): Page {
  const groups = actionMenu(state.summary.actions, layer.service);
  const forms = groups.flatMap((group) => group.forms);
  const width = Math.min(size.width, 110);
  const inner = width - frameCost.columns;
  const nameWidth = Math.min(24, Math.max(8, ...forms.map(({id}) => widthOf(id))) + 2);
  const intro: readonly Row[] =
    size.height >= 16
      ? [...wrap(style.text('actions.explain'), inner).map((line): Row => [span(line, 'dim')]), []]
      : [];
  // A filtered menu has no headings, because the first action of a group may be hidden.
  const heading = ({title}: MenuGroup, index: number): readonly Row[] =>
    index === 0 && layer.cursor.filter === '' ? [[span(messageText(title, style), 'accent')]] : [];
  const entries = groups.flatMap((group) =>
    group.forms.map(
      (form, index): ListEntry => ({
        key: `action:${form.id}`,
        rows: (selected) => [...heading(group, index), ...formRows(form, {selected, style, inner, nameWidth})],
      }),
    ),
  );
  const room = Math.max(2, size.height - frameCost.rows - intro.length);
  const {rows: list, items} = filteredList(entries, layer.cursor, room);
  const left = style.text('actions.title');
  return {rows: frameRows({left, tone: 'accent'}, [...intro, ...list], width, style), items, last: 0};
}

type FormOptions = {
  readonly selected: boolean;
  readonly style: Style;
  readonly inner: number;
  readonly nameWidth: number;
};

/** The action's command name, title and danger. The selected entry also shows its explanation. */
function formRows(form: ActionForm, {selected, style, inner, nameWidth}: FormOptions): readonly Row[] {
  const head: Row = [
    span(selected ? `${style.glyphs.cursor} ` : '  ', 'accent'),
    cell(form.id, nameWidth, style, selected ? 'strong' : 'plain'),
    span(messageText(form.title, style)),
  ];
  const danger: Row = [span(style.text(`danger.${form.danger}`), dangerTone(form.danger))];
  const explained = selected ? wrap(messageText(form.explain, style), inner - 4) : [];
  return [spread(head, danger, inner, style), ...explained.map((line): Row => [span(`    ${line}`, 'dim')])];
}

/** A message in the screen's language, or in ASCII English if the locale is not UTF-8. */
export function messageText(message: Message, style: Style): string {
  return style.glyphs.name === 'ascii' ? toAscii(message.en) : message[style.language];
}

export function choosePage({state, style, size}: PageContext, layer: LayerOf<'choose'>): Page {
  const field = promptedField(state, layer);
  const form = requestForm(state, layer.request);
  if (field === undefined || form === undefined) return {rows: [], items: [], last: 0};
  const choices = choiceItems(state, field);
  const width = Math.min(size.width, 84);
  const nameWidth = Math.min(30, Math.max(10, ...choices.map((item) => widthOf(item) - 7)) + 2);
  const rowOf = (item: string, selected: boolean): Row => {
    const value = item.slice('choice:'.length);
    return [
      span(selected ? `${style.glyphs.cursor} ` : '  ', 'accent'),
      cell(choiceLabel(value, field, style), value === '' ? 40 : nameWidth, style, selected ? 'strong' : 'plain'),
      ...(field.kind === 'controller' && value !== '' ? hostText(state, value, form, style) : []),
    ];
  };
  const entries = choices.map((key): ListEntry => ({key, rows: (selected) => [rowOf(key, selected)]}));
  const {rows: list, items} = filteredList(entries, layer.cursor, size.height - frameCost.rows - 2);
  const body: readonly Row[] = [...list, [], [span(style.text('choose.explain'), 'dim')]];
  return {rows: frameRows({left: fieldTitle(form, field, style), tone: 'accent'}, body, width, style), items, last: 0};
}

export function fieldTitle(form: ActionForm, field: ActionField, style: Style): string {
  return `${form.id}: ${messageText(field.title, style)}`;
}

function choiceLabel(value: string, field: ActionField, style: Style): string {
  if (value === '') return style.text('choose.decide');
  return field.kind === 'flag' ? style.text(value === 'yes' ? 'choose.yes' : 'choose.no') : value;
}

/** The controller's status in the action's services, so that the operator does not choose a failed one by accident. */
function hostText(state: ConsoleState, host: string, form: ActionForm, style: Style): Row {
  const {judgement} = state;
  if (judgement === null) return [];
  if (judgement.controllers[host]?.reach === 'lost') {
    return [span(`${style.glyphs.level.critical} ${style.text('feed.reach-lost')}`, 'critical')];
  }
  return form.services.flatMap((service): Row => {
    const seen = judgement.services[service].controllers[host];
    if (seen === undefined || seen.level === 'none') return [];
    const word = seen.reading === 'lost' ? style.text('cell.lost-never') : seen.word;
    return [span(`${style.glyphs.level[seen.level]} ${word}  `, toneOfLevel(seen.level))];
  });
}

export function fieldPage({state, style, size}: PageContext, layer: FieldLayer): Page {
  const field = promptedField(state, layer);
  const form = requestForm(state, layer.request);
  if (field === undefined || form === undefined) return {rows: [], items: [], last: 0};
  const width = Math.min(size.width, 84);
  const fault = field.kind === 'number' ? style.text('field.number') : style.text('field.needed');
  const below: Row = layer.fault
    ? [span(fault, 'critical')]
    : [span(field.required ? style.text('choose.explain') : style.text('field.optional'), 'dim')];
  const rows: readonly Row[] = [
    [span(`${style.glyphs.cursor} `, 'accent'), ...typedText(layer.text, state.afterCaret, style)],
    [],
    below,
  ];
  return {
    rows: frameRows({left: fieldTitle(form, field, style), tone: 'accent'}, rows, width, style),
    items: [],
    last: 0,
  };
}
