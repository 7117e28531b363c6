// The error boundary around each pane of the screen.

import {Component, type ReactNode} from 'react';
import {Block} from './block.tsx';
import {type Size, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';

type Props = {
  readonly size: Size;
  readonly style: Style;
  /** The input of the pane. When it changes, a failed pane is drawn again. */
  readonly drawnFrom: unknown;
  readonly children: ReactNode;
};
type State = {readonly error: Error | null};

/**
 * Shows the error of a pane that throws, so that the rest of the console keeps working. Mount it with a `key` that
 * changes with the page and with each manual retry.
 */
export class PaneBoundary extends Component<Props, State> {
  override state: State = {error: null};

  static getDerivedStateFromError(error: Error): State {
    return {error};
  }

  override componentDidUpdate(before: Props): void {
    // The error may have been caused by the data, so retry once for each new state.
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
