// The drill page: its progress, the time until the automatic revert, and one timeline per service or canary stream.

import type {LiveDrill} from '../base/core/drill/live-drill.ts';
import {type LiveTimeline, liveTimeline} from '../base/core/drill/live-timeline.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {isInProgress} from '../terminal/state/run-view.ts';
import {drillHead, drillTail} from './drill-status.ts';
import {headRow, legendRow, marksRow, timelineRow, timelineWidth} from './drill-timeline.ts';
import {type Row, ruleRow, type Size, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {type Page, type PageContext, textPage} from './page.ts';

export function drillPage({state, style, size}: PageContext, layer: LayerOf<'drill'>): Page {
  const {run} = state;
  const drill = run?.runId === layer.runId ? run.drill : null;
  if (run === null || drill === null) {
    const what = span(` ${style.text('run.title', {run: layer.runId})}  ${style.text('run.waiting')}`, 'dim');
    return {rows: [[what]], items: null, last: 0};
  }
  const head = [...drillHead(run, drill, style, size.width), ruleRow(size.width, style)];
  const tail = drillTail(run, style, size.width);
  const body = timeline(drill, isInProgress(run), style, {...size, height: size.height - head.length - tail.length});
  const page = textPage([...body, ...tail], layer.cursor.line, Math.max(1, size.height - head.length));
  return {...page, rows: [...head, ...page.rows].slice(0, size.height)};
}

/** Shows one row per stream if all of them fit, and otherwise one row per service. */
function timeline(drill: LiveDrill, inProgress: boolean, style: Style, {width, height}: Size): readonly Row[] {
  const columns = timelineWidth(width);
  const streams = liveTimeline(drill, columns, 'stream');
  if (streams.rows.length === 0) return [[span(` ${style.text('drill.waiting')}`, 'dim')]];
  const fixed = 3;
  const shown = streams.rows.length + fixed <= height ? streams : liveTimeline(drill, columns, 'service');
  return rowsOf(shown, drill, inProgress, style, width);
}

function rowsOf(
  shown: LiveTimeline,
  drill: LiveDrill,
  inProgress: boolean,
  style: Style,
  width: number,
): readonly Row[] {
  return [
    headRow(style, width),
    ...shown.rows.map((row, index) => {
      const first = shown.rows[index - 1]?.service !== row.service;
      return timelineRow(row, {spec: drill.spec, first, goingOn: inProgress}, style, width);
    }),
    marksRow(shown, style, width),
    legendRow(shown, style),
  ];
}
