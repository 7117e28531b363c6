// The whole screen as a function of the state: header, body, notice and hints. It is exactly as large as the terminal.

import {Box} from 'ink';
import type {ReactNode} from 'react';
import {type ConsoleState, topLayer} from '../terminal/state/console-state.ts';
import {Block, StyleContext, useStyle} from './block.tsx';
import {bodyPage} from './body-page.ts';
import {breadcrumbRow} from './breadcrumb.ts';
import {headerRows} from './header.ts';
import {hintsRow} from './hints.ts';
import {type Row, ruleRow, type Size, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {minTerminalSize, screenLayout} from './layout.ts';
import {PaneBoundary} from './pane-boundary.tsx';
import {promptNoticeRow} from './prompt-line.ts';
import {replayTimeline} from './replay-timeline.ts';

type PaneProps = {readonly state: ConsoleState; readonly size: Size};

export function Screen({state, style}: {readonly state: ConsoleState; readonly style: Style}): ReactNode {
  const {columns, rows} = state.size;
  const layout = screenLayout(columns, rows);
  return (
    <StyleContext value={style}>
      <Box flexDirection="column" width={columns} height={rows}>
        {layout === null ? (
          <TooSmall size={{width: columns, height: rows}} />
        ) : (
          <>
            <Guarded state={state} size={layout.header} pane={Header} />
            {layout.rules ? <Path state={state} size={{width: columns, height: 1}} /> : null}
            <Guarded state={state} size={layout.body} pane={Body} />
            {layout.rules ? <NoticeLine state={state} size={{width: columns, height: 1}} /> : null}
            <Guarded state={state} size={layout.hints} pane={layout.rules ? Hints : HintsOrNotice} />
          </>
        )}
      </Box>
    </StyleContext>
  );
}

/** Wraps a pane in its own error boundary, which is mounted again for another page or a retry. */
function Guarded({state, size, pane: Pane}: PaneProps & {readonly pane: (props: PaneProps) => ReactNode}): ReactNode {
  const style = useStyle();
  return (
    <PaneBoundary key={`${topLayer(state).kind}-${state.drawing}`} size={size} style={style} drawnFrom={state}>
      <Pane state={state} size={size} />
    </PaneBoundary>
  );
}

function Header({state, size}: PaneProps): ReactNode {
  return <Block rows={headerRows(state, useStyle(), size.width)} size={size} />;
}

function Body({state, size}: PaneProps): ReactNode {
  const style = useStyle();
  return <Block rows={bodyPage({state, style, size}).rows} size={size} />;
}

function Hints({state, size}: PaneProps): ReactNode {
  return <Block rows={[hintsRow(state, useStyle(), size.width)]} size={size} />;
}

/** A short screen has no line for notices, so a notice temporarily replaces the hints. */
function HintsOrNotice({state, size}: PaneProps): ReactNode {
  const style = useStyle();
  const hints = hintsRow(state, style, size.width);
  const rows = state.prompt === null ? [noticeRow(state, style, size.width) ?? hints] : [hints];
  return <Block rows={rows} size={size} />;
}

function Path({state, size}: PaneProps): ReactNode {
  return <Block rows={[breadcrumbRow(state, useStyle(), size.width)]} size={size} />;
}

function NoticeLine({state, size}: PaneProps): ReactNode {
  const style = useStyle();
  return <Block rows={[lineAboveHints(state, size.width, style)]} size={size} />;
}

function lineAboveHints(state: ConsoleState, width: number, style: Style): Row {
  const notice = noticeRow(state, style, width);
  if (notice !== null) return notice;
  return state.replay === null
    ? ruleRow(width, style)
    : replayTimeline(state.replay, state.zoneOffsetMinutes, width, style);
}

/** A message from the prompt takes precedence over a notice. Returns null if there is neither. */
function noticeRow({notice, prompt}: ConsoleState, style: Style, width: number): Row | null {
  const prompted = prompt === null ? null : promptNoticeRow(prompt, style, width);
  if (prompted !== null || notice === null) return prompted;
  return [span(` ${style.glyphs.cursor} ${style.text(notice.text, notice.params)}`, 'warning')];
}

function TooSmall({size}: {readonly size: Size}): ReactNode {
  const text = useStyle().text('small.size', {
    needColumns: minTerminalSize.columns,
    needRows: minTerminalSize.rows,
    columns: size.width,
    rows: size.height,
  });
  return <Block rows={[[span(text)]]} size={size} />;
}
