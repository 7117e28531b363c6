// The dialog that acknowledges an alert with a comment.

import {alertsRaisedTogether} from '../terminal/state/alerts.ts';
import type {AcknowledgeLayer} from '../terminal/state/layers.ts';
import {frameCost, frameRows, type Row, span} from './kit/row.ts';
import {wrap} from './kit/text-width.ts';
import type {Page, PageContext} from './page.ts';
import {typedText} from './prompt-line.ts';

export function acknowledgePage({state, style, size}: PageContext, layer: AcknowledgeLayer): Page {
  const alert = state.alerts.find((one) => one.id === layer.alert);
  const width = Math.min(size.width, 84);
  const inner = width - frameCost.columns;
  const text = alert === undefined || alert.finding === null ? '' : style.finding(alert.finding);
  const together = alert === undefined ? [] : alertsRaisedTogether(state, alert).map(({subject}) => subject);
  const others: readonly Row[] =
    together.length < 2
      ? []
      : wrap(style.text('alerts.together', {subjects: together.join(', ')}), inner).map(
          (line): Row => [span(line, 'dim')],
        );
  const rows: readonly Row[] = [
    ...wrap(text, inner)
      .filter((line) => line !== '')
      .slice(0, 3)
      .map((line): Row => [span(line)]),
    ...others,
    [],
    [span(style.text('alerts.comment'), 'strong')],
    [span(`${style.glyphs.cursor} `, 'accent'), ...typedText(layer.text, state.afterCaret, style)],
    [],
    layer.fault
      ? [span(style.text('alerts.comment-needed'), 'critical')]
      : [span(style.text('alerts.explain', {by: state.summary.actor}), 'dim')],
  ];
  return {
    rows: frameRows({left: style.text('crumb.acknowledge'), tone: 'accent'}, rows, width, style),
    items: [],
    last: 0,
  };
}
