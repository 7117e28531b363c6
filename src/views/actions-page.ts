// The action menu.

import type {ActionForm} from '../base/core/action-form.ts';
import type {Message} from '../base/core/message.ts';
import type {Danger} from '../base/core/plan.ts';
import {actionMenu, type MenuGroup} from '../terminal/state/action-menu.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {toAscii} from './kit/glyphs.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, frameCost, frameRows, type Row, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf, wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';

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
