// The run page: the progress of a run, the current step of each host, the failures, and the list of all steps.

import {concat, firstLine, type Text} from '../core/message.ts';
import type {Step} from '../core/plan.ts';
import {formatDuration} from '../core/quantity.ts';
import type {HostName} from '../core/service.ts';
import type {RunState} from '../state/console-deps.ts';
import type {LayerOf} from '../state/layers.ts';
import {keyFindings} from '../state/lists.ts';
import {countSteps, isInProgress, type RunView, type StepState, type StepView} from '../state/run-view.ts';
import {t} from '../text/phrases.ts';
import {findingRows} from './kit/finding-rows.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, type Row, rowWidth, ruleRow, type Size, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';

export type RunStep = {readonly id: string; readonly on: HostName; readonly title: Text; readonly view: StepView};

export function stepsIn(run: RunView, wanted: (view: StepView) => boolean): readonly RunStep[] {
  return (run.plan?.steps ?? []).flatMap(({id, on, title}): readonly RunStep[] => {
    const view = run.steps[id];
    return view !== undefined && wanted(view) ? [{id, on, title, view}] : [];
  });
}

export function unsuccessfulSteps(run: RunView): readonly RunStep[] {
  return stepsIn(run, ({state}) => state === 'failed' || state === 'unknown');
}

/** A step that failed or has an unknown outcome, with the first line of what was observed. */
export function unsuccessfulStepRows(
  {on, title, view}: RunStep,
  style: Style,
  width: number,
  selected = false,
): readonly Row[] {
  const level = view.state === 'failed' ? 'critical' : 'unknown';
  const saw = wrap(style.read(firstLine(view.saw)), width - 6).slice(0, 2);
  return [
    [
      span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
      span(`${style.glyphs.level[level]} ${on}: ${style.read(title)}`, level),
    ],
    ...saw.filter((line) => line !== '').map((line): Row => [span(`     ${line}`)]),
  ];
}

/**
 * The failed steps and the summary of a finished run. They are list entries, so that they can be scrolled on a small
 * screen.
 */
export function endEntries(run: RunView, style: Style, width: number): readonly ListEntry[] {
  if (run.finished === null) return [];
  const bad = unsuccessfulSteps(run).map(
    (step): ListEntry => ({
      key: `bad:${step.id}`,
      rows: (selected) => unsuccessfulStepRows(step, style, width, selected),
    }),
  );
  const title: Row = [span(`   ${style.text('run.account')}`, 'strong')];
  const lines = summaryLines(run, style).flatMap((line) => wrap(line, width - 6));
  const facts = lines.map(
    (line, index): ListEntry => ({
      key: `fact:${index}`,
      rows: (selected) => [
        ...(index === 0 ? [title] : []),
        [span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'), span(line)],
      ],
    }),
  );
  return [...bad, ...facts];
}

/** The Runner's summary without the failed steps and their output, which are listed separately. */
function summaryLines(run: RunView, style: Style): readonly string[] {
  const account = unsuccessfulSteps(run).reduce(
    (text, {on, title, view}) => {
      const how = view.state === 'unknown' ? t('outcome unknown') : t('failed');
      return text.replace(style.read(concat`${on}: ${title}: ${how}: ${view.saw}`), () => '');
    },
    style.read(run.finished?.account ?? ''),
  );
  return account.split('\n').filter((line) => line.trim() !== '');
}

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

export function runPage({state, style, size}: PageContext, layer: LayerOf<'run'>): Page {
  const run = state.run;
  if (run === null || run.runId !== layer.runId || run.plan === null) {
    const title = style.text('run.title', {run: layer.runId});
    const fault = run?.runId === layer.runId ? run.fault : null;
    const what = fault === null ? style.text('run.waiting') : style.read(fault);
    const lines = wrap(what, size.width - 3).map(
      (line): Row => [span(`   ${line}`, fault === null ? 'dim' : 'critical')],
    );
    return {rows: [[span(` ${title}`, 'strong')], ...lines], items: [], last: 0};
  }
  const notes = keyFindings(run.notes);
  const end = endEntries(run, style, size.width);
  const isSummarySelected = layer.cursor.item === null || end.some(({key}) => key === layer.cursor.item);
  const above: readonly Row[] =
    end.length === 0 || isSummarySelected ? [] : [[span(`   ${style.text('run.end-above')}`, 'accent')]];
  const head = [...runHead(run, style, size), ...above];
  const entries: readonly ListEntry[] = [
    ...end,
    ...notes.map(
      ({key, finding}): ListEntry => ({
        key,
        rows: (selected) => findingRows(finding, {style, width: size.width, selected, maxLines: 2}),
      }),
    ),
    ...stepEntries(run, style, size.width),
  ];
  const {rows, items} = filteredList(entries, layer.cursor, size.height - head.length - 1);
  return {rows: [...head, ruleRow(size.width, style), ...rows], items, last: 0};
}

/** One entry per step. The first step of a stage also carries the stage's title. */
function stepEntries(run: RunView, style: Style, width: number): readonly ListEntry[] {
  const plan = run.plan;
  if (plan === null) return [];
  const hostWidth = Math.min(16, Math.max(6, ...plan.steps.map((step) => step.on.length)));
  return plan.steps.map((step, index) => {
    const first = plan.steps[index - 1]?.stage !== step.stage;
    const stage = plan.stages.find((one) => one.id === step.stage);
    const title: readonly Row[] = first
      ? [
          [
            span(
              `   ${stage?.phase === undefined ? '' : `${stage.phase} `}${stage === undefined ? step.stage : style.read(stage.title)}`,
              'strong',
            ),
          ],
        ]
      : [];
    return {
      key: `step:${step.id}`,
      rows: (selected) => [...title, stepRow(step, run.steps[step.id], {style, width, hostWidth, selected})],
    };
  });
}

type StepRowOptions = {
  readonly style: Style;
  readonly width: number;
  readonly hostWidth: number;
  readonly selected: boolean;
};

function stepRow(step: Step, view: StepView | undefined, {style, width, hostWidth, selected}: StepRowOptions): Row {
  const state = view?.state ?? 'waiting';
  const tone = stepTone(state);
  const took = view === undefined || view.tookMs === null ? '' : formatDuration(view.tookMs);
  const text = state === 'running' && view?.line ? style.read(view.line) : style.text(`step.state.${state}`);
  const outcome = `${text}${took === '' ? '' : `  ${took}`}`;
  const right = Math.min(Math.max(22, Math.floor(width * 0.4)), 70);
  return [
    span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
    span(`${stepSign(state, style)} `, tone),
    cell(step.on, hostWidth + 1, style),
    cell(
      style.read(step.title),
      Math.max(8, width - hostWidth - right - 7),
      style,
      state === 'waiting' ? 'dim' : 'plain',
    ),
    span(' '),
    cell(outcome, right, style, tone),
  ];
}

const stepTones: Readonly<Record<StepState, Tone>> = {
  waiting: 'dim',
  running: 'accent',
  changed: 'ok',
  unchanged: 'dim',
  failed: 'critical',
  unknown: 'unknown',
  skipped: 'dim',
};

export function stepTone(state: StepState): Tone {
  return stepTones[state];
}

export function stepSign(state: StepState, style: Style): string {
  const {level, running, waiting, dash} = style.glyphs;
  const signs: Readonly<Record<StepState, string>> = {
    waiting,
    running,
    changed: level.ok,
    unchanged: '=',
    failed: level.critical,
    unknown: level.unknown,
    skipped: dash,
  };
  return signs[state];
}

const runTones: Readonly<Record<RunState, Tone>> = {
  running: 'accent',
  orphaned: 'warning',
  done: 'ok',
  failed: 'critical',
  unknown: 'unknown',
  cancelled: 'warning',
};

export function runTone(state: RunState): Tone {
  return runTones[state];
}

export function runSign(state: RunState, style: Style): string {
  const {level, running} = style.glyphs;
  const signs: Readonly<Record<RunState, string>> = {
    running,
    orphaned: level.warning,
    done: level.ok,
    failed: level.critical,
    unknown: level.unknown,
    cancelled: level.warning,
  };
  return signs[state];
}
