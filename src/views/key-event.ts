// Turns a key press into an event for the reducer.

import type {Instant} from '../base/core/reading.ts';
import {findCommand, takesText} from '../terminal/keys/command-table.ts';
import type {KeyPress} from '../terminal/keys/key-press.ts';
import type {ConsoleEvent, Extent} from '../terminal/state/console-event.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {keyScope} from '../terminal/state/prompt.ts';
import {bodyPage} from './body-page.ts';
import type {Style} from './kit/style.ts';
import {screenLayout} from './layout.ts';

/** The event for this key press on the top layer, or null if the key has no meaning there. */
export function eventOfPress(state: ConsoleState, press: KeyPress, style: Style, at: Instant): ConsoleEvent | null {
  const scope = keyScope(state);
  const entry = findCommand(scope, press);
  if (entry !== undefined) return {type: 'command', id: entry.id, at, extent: extentOf(state, style)};
  return takesText(scope) && press.text !== '' ? {type: 'typed', text: press.text, at} : null;
}

/** The range of the top layer's cursor. It is empty for a page that cannot be drawn. */
function extentOf(state: ConsoleState, style: Style): Extent {
  const layout = screenLayout(state.size.columns, state.size.rows);
  const nowhere = {items: null, last: 0, page: 1} as const;
  if (layout === null) return nowhere;
  try {
    const {items, last, perRow} = bodyPage({state, style, size: layout.body});
    return {items, last, page: Math.max(1, layout.body.height - 2), ...(perRow && {perRow})};
  } catch {
    // PaneBoundary displays the error. The keys that leave the page must still work.
    return nowhere;
  }
}
