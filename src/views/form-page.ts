// The form of an action. It shows all fields with the answers so far, and below them the list for the current field.

import {type ActionField, type ActionForm, type ActionValue, isFieldShown} from '../base/core/action-form.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {fieldOffers} from '../terminal/state/field-offers.ts';
import type {FieldLayer, LayerOf} from '../terminal/state/layers.ts';
import {choiceItems, promptedField, requestForm} from '../terminal/state/reduce-action.ts';
import {messageText} from './actions-page.ts';
import {filteredList, type ListEntry, windowRows} from './kit/list.ts';
import {cell, frameCost, frameRows, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';
import {typedText} from './prompt-line.ts';

type FormLayer = LayerOf<'choose' | 'field'>;
type List = {readonly rows: readonly Row[]; readonly items: readonly string[]};

const maxWidth = 100;
const minValueWidth = 24;
const maxOfferRows = 8;
/** The note at the bottom, and the empty lines above the list and above the note. */
const otherRows = 3;

export function formPage(context: PageContext, layer: FormLayer): Page {
  const {state, style, size} = context;
  const field = promptedField(state, layer);
  const form = requestForm(state, layer.request);
  if (field === undefined || form === undefined) return {rows: [], items: [], last: 0};
  const width = Math.min(size.width, maxWidth);
  const room = size.height - frameCost.rows - otherRows;
  const fields = fieldRows(context, layer, form, {width: width - frameCost.columns, height: Math.max(1, room - 2)});
  const list =
    layer.kind === 'choose'
      ? choiceList(context, layer, {form, field}, room - fields.length)
      : offerList(context, layer, Math.min(maxOfferRows, room - fields.length));
  const body = [...fields, ...(list.rows.length === 0 ? [] : [[], ...list.rows]), [], noteRow(layer, field, style)];
  const title = {left: `${form.id}: ${messageText(form.title, style)}`, tone: 'accent'} as const;
  return {rows: frameRows(title, body, width, style), items: list.items, last: 0};
}

function fieldRows(
  {state, style}: PageContext,
  layer: FormLayer,
  form: ActionForm,
  {width, height}: PageContext['size'],
): readonly Row[] {
  const {input} = layer.request;
  const current = form.fields[layer.field];
  const shown = form.fields.filter((field) => isFieldShown(field, input));
  const widest = Math.max(...shown.map(({title}) => widthOf(messageText(title, style))));
  const labelWidth = Math.min(widest + 2, width - minValueWidth);
  const typed = (text: string): Row =>
    typedText(text, state.afterCaret, style, {room: width - labelWidth - 3, tone: 'strong'});
  const rows = shown.map((field): readonly Row[] => {
    const isCurrent = field === current;
    return [
      [
        span(isCurrent ? `${style.glyphs.cursor} ` : '  ', 'accent'),
        cell(messageText(field.title, style), labelWidth, style, isCurrent ? 'strong' : 'dim'),
        ...(isCurrent && layer.kind === 'field' ? typed(layer.text) : [span(valueText(input[field.name], style))]),
      ],
    ];
  });
  return windowRows(rows, height, current === undefined ? 0 : shown.indexOf(current));
}

function valueText(value: ActionValue | undefined, style: Style): string {
  return value === true ? style.text('choose.yes') : String(value ?? '');
}

function itemMark(selected: boolean, style: Style): Row {
  return [span(selected ? `  ${style.glyphs.cursor} ` : '    ', 'accent')];
}

function choiceList(
  {state, style}: PageContext,
  layer: LayerOf<'choose'>,
  {form, field}: {readonly form: ActionForm; readonly field: ActionField},
  height: number,
): List {
  const choices = choiceItems(state, field);
  const nameWidth = Math.min(30, Math.max(10, ...choices.map((item) => widthOf(item) - 'choice:'.length)) + 2);
  const rowOf = (item: string, selected: boolean): Row => {
    const value = item.slice('choice:'.length);
    return [
      ...itemMark(selected, style),
      cell(choiceLabel(value, field, style), value === '' ? 40 : nameWidth, style, selected ? 'strong' : 'plain'),
      ...(field.kind === 'controller' && value !== '' ? hostText(state, value, form, style) : []),
    ];
  };
  const entries = choices.map((key): ListEntry => ({key, rows: (selected) => [rowOf(key, selected)]}));
  return filteredList(entries, layer.cursor, height);
}

/** The offers are no items of the page, because the text is what Enter accepts. */
function offerList({state, style}: PageContext, layer: FieldLayer, height: number): List {
  const offers = fieldOffers(state, layer);
  const rows = offers.map((name): readonly Row[] => {
    const selected = name === layer.text;
    return [[...itemMark(selected, style), span(name, selected ? 'strong' : 'plain')]];
  });
  return {rows: windowRows(rows, height, Math.max(0, offers.indexOf(layer.text))), items: []};
}

function noteRow(layer: FormLayer, field: ActionField, style: Style): Row {
  if (layer.kind === 'field' && layer.fault)
    return [span(style.text(field.kind === 'number' ? 'field.number' : 'field.needed'), 'critical')];
  return [span(style.text(layer.kind === 'field' && !field.required ? 'field.optional' : 'choose.explain'), 'dim')];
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
