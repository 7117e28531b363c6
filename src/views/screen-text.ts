// The screen as plain text, for saving it and for detecting whether a new state looks different.

import type {ConsoleState} from '../terminal/state/console-state.ts';
import {bodyPage} from './body-page.ts';
import {breadcrumbRow} from './breadcrumb.ts';
import {headerRows} from './header.ts';
import {hintsRow} from './hints.ts';
import {fitRow, paintRow, type Row} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {screenLayout} from './layout.ts';
import {promptNoticeRow} from './prompt-line.ts';

export function screenText(state: ConsoleState, style: Style): string {
  const layout = screenLayout(state.size.columns, state.size.rows);
  if (layout === null) return '';
  const width = state.size.columns;
  const rows: readonly Row[] = [
    ...headerRows(state, style, width),
    ...bodyPage({state, style, size: layout.body}).rows,
    hintsRow(state, style, width),
  ];
  const lines = rows.map((row) =>
    fitRow(row, width, style)
      .map(({text}) => text)
      .join('')
      .trimEnd(),
  );
  return `${lines.join('\n')}\n`;
}

/**
 * Returns the previous state for as long as a new one looks the same, so that React, Yoga and Ink do no work. A fact
 * that changes below the displayed precision then costs a few string operations instead of a frame.
 */
export function stablePicture(style: Style): (state: ConsoleState) => ConsoleState {
  let last: {readonly given: ConsoleState; readonly appearance: string; readonly shown: ConsoleState} | undefined;
  return (state) => {
    if (last?.given === state) return last.shown;
    const appearance = appearanceOf(state, style);
    const shown = appearance !== null && last?.appearance === appearance ? last.shown : state;
    last = {given: state, appearance: appearance ?? '', shown};
    return shown;
  };
}

/** All visible lines. Returns null if drawing throws, and the panes then display the error. */
function appearanceOf(state: ConsoleState, style: Style): string | null {
  const layout = screenLayout(state.size.columns, state.size.rows);
  const width = state.size.columns;
  const fixed = `${width}x${state.size.rows} ${state.drawing} ${JSON.stringify([state.notice, state.replay])}`;
  if (layout === null) return fixed;
  try {
    const rows = [
      ...headerRows(state, style, width),
      ...bodyPage({state, style, size: layout.body}).rows,
      breadcrumbRow(state, style, width),
      ...(state.prompt === null ? [] : [promptNoticeRow(state.prompt, style, width) ?? []]),
      hintsRow(state, style, width),
    ];
    return [fixed, ...rows.map((row) => paintRow(row, width, style))].join('\n');
  } catch {
    return null;
  }
}
