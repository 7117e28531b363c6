// Moves the cursor of the top layer: by items in a list, by lines in a text, and by columns in a table.

import type {CommandId} from '../../base/core/command.ts';
import type {Extent} from './console-event.ts';
import {type ConsoleState, replaceTop, topLayer} from './console-state.ts';
import type {Cursor} from './layers.ts';
import {moveInLog} from './reduce-logs.ts';

const moves: Partial<Readonly<Record<CommandId, (extent: Extent) => number>>> = {
  up: () => -1,
  down: () => 1,
  'page-up': (extent) => -Math.max(1, extent.page),
  'page-down': (extent) => Math.max(1, extent.page),
  top: () => Number.NEGATIVE_INFINITY,
  bottom: () => Number.POSITIVE_INFINITY,
};

/** Returns undefined if the command does not move the cursor. */
export function moveCursor(state: ConsoleState, id: CommandId, extent: Extent): ConsoleState | undefined {
  const move = moves[id];
  if (move === undefined) return undefined;
  const layer = topLayer(state);
  const cursor = movedBy(layer.cursor, move(extent), extent);
  if (layer.kind === 'logs') {
    // While the log is followed, the view is at the end, so manual movement starts there.
    const from = layer.held === null ? {...layer.cursor, line: extent.last} : layer.cursor;
    return moveInLog(state, layer, movedBy(from, move(extent), extent), id);
  }
  const moved = replaceTop(state, {...layer, cursor});
  // Moving the cursor on a run page stops following the running step.
  return layer.kind === 'run' ? replaceTop(state, {...layer, cursor, follow: false}) : moved;
}

function movedBy(cursor: Cursor, delta: number, extent: Extent): Cursor {
  if (extent.items === null) {
    return {...cursor, line: clamp(Math.min(cursor.line, extent.last) + delta, extent.last)};
  }
  const index = clamp(indexOfItem(cursor, extent.items) + delta * (extent.perRow ?? 1), extent.items.length - 1);
  return {...cursor, item: extent.items[index] ?? null};
}

/** Selects the next or the previous controller column. Column 0 is the whole row. */
export function moveColumn(state: ConsoleState, step: 1 | -1): ConsoleState {
  const layer = topLayer(state);
  const column = clamp(layer.cursor.column + step, state.summary.controllers.length);
  return replaceTop(state, {...layer, cursor: {...layer.cursor, column}});
}

/** The index of the selected item, or 0 if that item no longer exists. */
export function indexOfItem(cursor: Cursor, items: readonly string[]): number {
  return cursor.item === null ? 0 : Math.max(0, items.indexOf(cursor.item));
}

function clamp(value: number, last: number): number {
  return Math.max(0, Math.min(value, Math.max(0, last)));
}
