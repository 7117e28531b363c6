// The top of the run page: state, progress, failures so far, and the current step of each host.

import {formatDuration} from '../base/core/quantity.ts';
import {countSteps, isInProgress, type RunView} from '../terminal/state/run-view.ts';
import {cell, type Row, rowWidth, type Size, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import {stepsIn, unsuccessfulStepRows, unsuccessfulSteps} from './run-summary.ts';
import {runSign, runTone} from './run-symbols.ts';

export function runHead(run: RunView, style: Style, size: Size): readonly Row[] {
  const state = run.finished?.result ?? (run.fault === null ? 'running' : 'orphaned');
  const title: Row = [
    span(` ${style.text('run.title', {run: run.runId})}  `, 'dim'),
    span(style.read(run.plan?.title ?? ''), 'strong'),
  ];
  const right: Row = [
    span(`${runSign(state, style)} ${style.text(`run.state.${state}`)}`, runTone(state)),
    span(`  ${elapsed(run)} `),
  ];
  const {width} = size;
  const most = Math.max(4, Math.floor(size.height / 2));
  const rows = [
    spread(title, right, width, style),
    [span(` ${byLine(run, style)}`, 'dim')] satisfies Row,
    progressRow(run, style, width),
    ...faultRows(run, style, width),
    // After the run has finished, `endEntries` lists the failed steps instead.
    ...(run.finished === null
      ? unsuccessfulSteps(run).flatMap((step) => unsuccessfulStepRows(step, style, width))
      : []),
    ...(isInProgress(run) ? hostRows(run, style, width) : []),
  ];
  return rows.length <= most ? rows : [...rows.slice(0, most - 1), [span(`   ${style.glyphs.ellipsis}`, 'dim')]];
}

function elapsed(run: RunView): string {
  if (run.finished !== null) return formatDuration(run.finished.tookMs);
  if (run.startedAt === null || run.latestAt === null) return '';
  // Rounded to whole seconds, so that a waiting run is drawn at most once a second.
  return formatDuration(Math.floor((run.latestAt - run.startedAt) / 1000) * 1000);
}

function byLine(run: RunView, style: Style): string {
  return [
    style.text('run.by', {actor: run.actor}),
    ...(run.reason === null ? [] : [style.text('run.reason', {reason: run.reason})]),
    ...(run.lockOn.length === 0 ? [] : [style.text('run.lock', {hosts: run.lockOn.join(' ')})]),
    ...(run.cancelRequestedBy === null ? [] : [style.text('run.cancel-requested', {by: run.cancelRequestedBy})]),
  ].join(` ${style.glyphs.dot} `);
}

function progressRow(run: RunView, style: Style, width: number): Row {
  const counts = countSteps(run);
  const done = counts.changed + counts.unchanged + counts.failed + counts.unknown + counts.skipped;
  const barWidth = width >= 100 ? 30 : 12;
  const filled = counts.total === 0 ? 0 : Math.floor((done / counts.total) * barWidth);
  const bar = style.glyphs.full.repeat(filled) + style.glyphs.empty.repeat(barWidth - filled);
  const {changed, unchanged, failed} = counts;
  const more: Row = [
    ...(counts.unknown > 0 ? [span(`, ${style.text('run.counts-unknown', {count: counts.unknown})}`, 'unknown')] : []),
    ...(counts.skipped > 0 ? [span(`, ${style.text('run.counts-skipped', {count: counts.skipped})}`, 'dim')] : []),
  ];
  return [
    span(` ${bar}  `, failed > 0 ? 'critical' : 'accent'),
    span(`${style.text('run.of', {done, total: counts.total})}  `),
    span(style.text('run.counts', {changed, unchanged, failed}), failed > 0 ? 'critical' : 'plain'),
    ...more,
  ];
}

function faultRows({fault}: RunView, style: Style, width: number): readonly Row[] {
  if (fault === null) return [];
  return wrap(style.read(fault), width - 4).map((line): Row => [span(`   ${line}`, 'critical')]);
}

/** One line per host, with its current step and what that step is waiting for. */
function hostRows(run: RunView, style: Style, width: number): readonly Row[] {
  const hosts = [...new Set(run.plan?.steps.map((step) => step.on) ?? [])];
  const widest = Math.min(16, Math.max(6, ...hosts.map((host) => host.length)));
  const hasStarted = Object.keys(run.stages).length > 0;
  if (!hasStarted) return [[span(`   ${style.text('run.locking')}`, 'dim')]];
  return hosts.flatMap((host): readonly Row[] => {
    const now = stepsIn(run, (view) => view.state === 'running').find((step) => step.on === host);
    const head = [span('   '), cell(host, widest + 1, style)];
    if (now === undefined) {
      const left = stepsIn(run, (view) => view.state === 'waiting').some((step) => step.on === host);
      return [[...head, span(style.text(left ? 'run.idle' : 'run.done-here'), 'dim')]];
    }
    const doing: Row = [...head, span(`${style.glyphs.running} ${style.read(now.title)}`, 'accent')];
    if (now.view.line === '') return [doing];
    const line = style.read(now.view.line);
    const whole: Row = [...doing, span(`  ${line}`, 'dim')];
    // What a step is waiting for must not be cut, so it moves to its own line if necessary.
    if (rowWidth(whole) <= width) return [whole];
    return [doing, [span(' '.repeat(widest + 6)), span(line, 'dim')]];
  });
}
