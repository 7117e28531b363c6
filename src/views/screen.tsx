// The whole screen as a function of the state: header, body, notice, hints. Exactly as large as the terminal.

import {Box, Text} from 'ink';
import {Component, createContext, type ReactNode, useContext} from 'react';
import {type ConsoleState, topLayer} from '../state/console-state.ts';
import {bodyPage} from './body-page.ts';
import {breadcrumbRow, headerRows, timeLine} from './header.ts';
import {hintsRow, promptNoticeRow} from './hints.ts';
import {blankRow, paintRow, type Row, ruleRow, type Size, span} from './kit/row.ts';
import {makeStyle, type Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {screenLayout, smallest} from './page.ts';

// A Block: exactly so many lines of exactly so many cells. Everything on the screen is made of these.

export const StyleContext = createContext<Style>(makeStyle({theme: 'mono', glyphs: 'ascii', language: 'en'}));

export function useStyle(): Style {
  return useContext(StyleContext);
}

/** Draws `rows`; missing ones are blank, surplus ones are absent. No row can shrink or be printed over another. */
export function Block({rows, size}: {readonly rows: readonly Row[]; readonly size: Size}): ReactNode {
  const style = useStyle();
  const lines = Array.from({length: size.height}, (_, index) => paintRow(rows[index] ?? blankRow, size.width, style));
  return (
    <Box flexDirection="column" flexShrink={0} width={size.width} height={size.height}>
      {lines.map((line, index) => (
        // Lines have no identity but their place.
        <Box key={index} flexShrink={0} width={size.width} height={1}>
          <Text wrap="truncate">{line}</Text>
        </Box>
      ))}
    </Box>
  );
}

// Keeps a pane that throws from taking the console with it: it shows its error, the rest lives on.

type Props = {
  readonly size: Size;
  readonly style: Style;
  /** What the pane is drawn from: when it is another, the pane is tried again. */
  readonly drawnFrom: unknown;
  readonly children: ReactNode;
};
type State = {readonly error: Error | null};

/** Mount it with a `key` that changes with the page, and when the operator asks for another try. */
export class PaneBoundary extends Component<Props, State> {
  override state: State = {error: null};

  static getDerivedStateFromError(error: Error): State {
    return {error};
  }

  override componentDidUpdate(before: Props): void {
    // The fault may have been in the data. One try for each new state: a pane that throws again shows its error again.
    if (this.state.error !== null && before.drawnFrom !== this.props.drawnFrom) this.setState({error: null});
  }

  override render(): ReactNode {
    const {error} = this.state;
    if (error === null) return this.props.children;
    const {style, size} = this.props;
    const what = wrap(style.text('pane.broken', {what: error.message}), size.width - 4);
    const rows = [
      ...what.map((line) => [span(` ${style.glyphs.level.critical} ${line}`, 'critical')]),
      [span(`   ${style.text('pane.retry')}`, 'dim')],
    ];
    return <Block rows={rows} size={size} />;
  }
}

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

/** A pane in a boundary of its own; another page or another try mounts it anew. */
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

/** A low screen has no line to spare: a notice stands where the hints are, for its few seconds. */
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
  return state.replay === null ? ruleRow(width, style) : timeLine(state.replay, state.zoneOffsetMinutes, width, style);
}

/** What the prompt has to say comes before a notice; null: nothing is said. */
function noticeRow({notice, prompt}: ConsoleState, style: Style, width: number): Row | null {
  const prompted = prompt === null ? null : promptNoticeRow(prompt, style, width);
  if (prompted !== null || notice === null) return prompted;
  return [span(` ${style.glyphs.cursor} ${style.text(notice.text, notice.params)}`, 'warning')];
}

function TooSmall({size}: {readonly size: Size}): ReactNode {
  const text = useStyle().text('small.size', {
    needColumns: smallest.columns,
    needRows: smallest.rows,
    columns: size.width,
    rows: size.height,
  });
  return <Block rows={[[span(text)]]} size={size} />;
}
