// The lines above and below the timeline of a drill: its state, the automatic revert, and its result.

import {type DrillState, drillStates} from '../base/core/drill/drill.ts';
import type {LiveDrill} from '../base/core/drill/live-drill.ts';
import {formatSeconds} from '../base/core/quantity.ts';
import {isInProgress, type RunView} from '../terminal/state/run-view.ts';
import {type Row, rowWidth, type Span, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {runSign, runTone} from './run-symbols.ts';

export function drillHead(run: RunView, drill: LiveDrill, style: Style, width: number): readonly Row[] {
  const {spec} = drill;
  const state = run.finished?.result ?? (run.fault === null ? 'running' : 'orphaned');
  const title: Row = [
    span(` ${spec.drill} ${style.read(spec.title)}`, 'strong'),
    span(`  ${style.text('drill.on', {target: spec.target})}`),
  ];
  const right: Row = [span(`${runSign(state, style)} ${style.text(`run.state.${state}`)} `, runTone(state))];
  const line = run.steps[run.plan?.steps[0]?.id ?? '']?.line ?? '';
  return [
    spread(title, right, width, style),
    statesRow(drill, isInProgress(run), style, width),
    faultRow(run, drill, style),
    ...(isInProgress(run) && line !== '' ? [[span(` ${style.read(line)}`, 'dim')] satisfies Row] : []),
  ];
}

/** All states of a drill, with the current one marked. A narrow screen shows only those around the current one. */
function statesRow(drill: LiveDrill, inProgress: boolean, style: Style, width: number): Row {
  const now = drill.state === null ? -1 : drillStates.indexOf(drill.state);
  const words = drillStates.map((state, index): Row => [stateSpan(state, index - now, inProgress, style), span('  ')]);
  const all: Row = [span(' '), ...words.flat()];
  if (rowWidth(all) <= width) return all;
  const around = words.slice(Math.max(0, now - 1), Math.max(0, now - 1) + 4).flat();
  return [span(` ${style.glyphs.ellipsis} `, 'dim'), ...around, span(style.glyphs.ellipsis, 'dim')];
}

function stateSpan(state: DrillState, distance: number, inProgress: boolean, style: Style): Span {
  const {level, running, waiting} = style.glyphs;
  const word = style.text(`drill.state.${state}`);
  if (distance > 0) return span(`${waiting} ${word}`, 'dim');
  if (distance < 0 || (!inProgress && state === 'reported')) return span(`${level.ok} ${word}`, 'ok');
  // The drill was aborted in this state.
  if (!inProgress) return span(`${level.critical} ${word}`, 'critical');
  return span(`${running} ${word}`, 'accent');
}

function faultRow(run: RunView, drill: LiveDrill, style: Style): Row {
  const {spec} = drill;
  const at = (wanted: DrillState): number | null => drill.states.find(({state}) => state === wanted)?.at ?? null;
  const now = Math.max(drill.ticks.at(-1)?.at ?? 0, drill.states.at(-1)?.at ?? 0);
  const [faultAt, restoredAt, armedAt] = [at('inject'), at('restore'), at('armed')];
  if (restoredAt !== null)
    return [span(` ${style.text('drill.restored', {since: formatSeconds(now - restoredAt)})}`, 'ok')];
  if (faultAt === null) return [span(` ${style.text('drill.before')}`, 'dim')];
  const broken = span(` ${style.text('drill.broken', {since: formatSeconds(now - faultAt)})}  `, 'warning');
  if (armedAt === null || spec.injections.length === 0) return [broken];
  // Without a Runner the run log stops, so the remaining time is unknown. The target still reverts automatically.
  if (!isInProgress(run)) return [broken, span(style.text('drill.overdue'), 'warning')];
  const power = spec.injections.some(({via}) => via === 'power');
  const left = formatSeconds(spec.ttlSeconds * 1000 - (now - armedAt));
  const params = {target: spec.target, left};
  return [broken, span(style.text(power ? 'drill.dead-man-power' : 'drill.dead-man', params), 'dim')];
}

/** The result, the Runner's summary, and the command that prints the report. */
export function drillTail(run: RunView, style: Style, width: number): readonly Row[] {
  if (isInProgress(run)) return [];
  const result = style.text(`run.state.${run.finished?.result ?? 'orphaned'}`);
  const seen = Object.values(run.steps).map(({saw}) => saw);
  const texts = [run.fault ?? '', ...seen, run.finished?.account ?? ''].filter((text) => text !== '');
  const lines = texts
    .flatMap((text) => style.read(text).split('\n'))
    .flatMap((text) => wrap(text, Math.max(20, width - 3)));
  return [
    [span(` ${style.text('drill.ended', {result})}`, runTone(run.finished?.result ?? 'orphaned'))],
    ...lines.slice(0, 8).map((line): Row => [span(`   ${line}`)]),
    [span(` ${style.text('drill.report', {run: run.runId})}`, 'dim')],
  ];
}
