// The key help, generated from the command table. It starts with the keys of the page from which it was opened, then
// lists the global keys that work on that page, and ends with the keys of the other pages.

import {type Scope, scopes} from '../base/core/command.ts';
import {type CommandEntry, commandsIn, commandTable} from '../terminal/keys/command-table.ts';
import {keyName} from '../terminal/keys/key-press.ts';
import {keyTextId} from '../terminal/keys/key-text.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {matchesFilter} from '../terminal/state/list-order.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {type Page, type PageContext, textPage} from './page.ts';

export function helpPage({state, style, size}: PageContext, layer: LayerOf<'help'>): Page {
  const openScope = state.layers.at(-2)?.kind ?? 'overview';
  const otherScopes = scopes.filter((scope) => scope !== openScope && scope !== 'global');
  const {filter} = layer.cursor;
  const sections = [openScope, 'global' as const, ...otherScopes]
    .map((scope) => sectionRows(scope, sectionEntries(scope, openScope), filter, style))
    .filter((rows) => rows.length > 0);
  return textPage(
    sections.flatMap((rows, index) => (index === 0 ? rows : [[], ...rows])),
    layer.cursor.line,
    size.height,
  );
}

/** A global key is left out if the open page uses the same key for something else. */
function sectionEntries(scope: Scope, openScope: Scope): readonly CommandEntry[] {
  const candidates = scope === 'global' ? commandsIn(openScope) : commandTable;
  return candidates.filter((entry) => entry.scopes.includes(scope));
}

function sectionRows(scope: Scope, entries: readonly CommandEntry[], filter: string, style: Style): readonly Row[] {
  const title = style.text(`help.scope.${scope}`);
  const rows = entries
    .map((entry) => entryRow(entry, scope, style))
    .filter((row) => matchesFilter(filter, `${title} ${row.map(({text}) => text).join('')}`));
  return rows.length === 0 ? [] : [[span(` ${title}`, 'strong')], ...rows];
}

function entryRow(entry: CommandEntry, scope: Scope, style: Style): Row {
  const keys = entry.keys.map((key) => keyName(key, style.glyphs.name)).join('  ');
  const description = style.text(keyTextId('help', entry.id, scope));
  const danger: Row =
    entry.danger === true ? [span(`  ${style.glyphs.level.warning} ${style.text('help.danger')}`, 'warning')] : [];
  return [span('   '), cell(keys, 22, style, 'accent'), span(description), ...danger];
}
