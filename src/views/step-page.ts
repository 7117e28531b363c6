// The details of a step in a plan or a run: its operation, its checks and its result. Also the page that lists the
// commands of a run.

import {quoteArgv} from '../core/argv.ts';
import type {Check, Operation, RedisWord} from '../core/operation.ts';
import type {Plan, Step} from '../core/plan.ts';
import {formatDuration} from '../core/quantity.ts';
import {maskContent} from '../core/secret.ts';
import {topLayer} from '../state/console-state.ts';
import type {LayerOf} from '../state/layers.ts';
import {planBeneath, planOf} from '../state/reduce-plan.ts';
import type {RunView} from '../state/run-view.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {stepSign, stepTone} from './run-page.ts';

/** The kind of the operation and its target, in one line. */
export function operationLine(operation: Operation): string {
  switch (operation.kind) {
    case 'file':
      return `file ${operation.path}  ${operation.mode} ${operation.owner}:${operation.group}${operation.seed ? '  (only if absent)' : ''}`;
    case 'files':
      return `files ${operation.files.map(({path}) => path).join(' ')}`;
    case 'block':
      return `block "${operation.name}" of ${operation.path}`;
    case 'line':
      return `line of ${operation.path}: ${operation.line}`;
    case 'directory':
      return `directory ${operation.path}  ${operation.mode} ${operation.owner}:${operation.group}`;
    case 'user':
      return `user ${operation.name}`;
    case 'package':
      return `packages ${operation.names.join(' ')}`;
    case 'unit':
      return `unit ${operation.unit}  ${unitText(operation)}`;
    case 'restart':
      return `${operation.how} ${operation.unit} if "${operation.mark}" is pending`;
    case 'mount':
      return `mount ${operation.source} on ${operation.path}  ${operation.fstype} ${operation.options}`;
    case 'sql':
      return `sql, ${operation.statements.length} statements`;
    case 'redis':
      return `redis ${operation.port}, ${operation.commands.length} commands`;
    case 'exec':
      return `exec ${quoteArgv(operation.argv)}`;
    case 'verify':
      return operation.act.via === 'exec'
        ? `verify by exec ${quoteArgv(operation.act.argv)}`
        : `verify by redis ${operation.act.port}, ${operation.act.commands.length} commands`;
    case 'upload':
      return `upload ${operation.source} to ${operation.path}`;
    case 'program':
      return `program ${operation.path}`;
    case 'drill':
      return `drill ${operation.spec.drill} on ${operation.spec.target}, ${operation.spec.streams.length} canaries`;
  }
}

function unitText(operation: Extract<Operation, {kind: 'unit'}>): string {
  return [
    operation.state ?? '',
    operation.enabled === undefined ? '' : operation.enabled ? 'enabled' : 'disabled',
    operation.masked === undefined ? '' : operation.masked === false ? 'unmasked' : `masked (${operation.masked})`,
  ]
    .filter((word) => word !== '')
    .join(', ');
}

/**
 * The body of an operation: file content, statements, commands, or the check that makes it unnecessary. Secrets are
 * references, and are shown as •••.
 */
export function operationDetail(operation: Operation): string {
  switch (operation.kind) {
    case 'file':
    case 'block':
      return maskContent(operation.content);
    case 'files':
      return operation.files
        .map(({path, mode, owner, group, content}) => `${path}  ${mode} ${owner}:${group}\n${maskContent(content)}`)
        .join('\n');
    case 'sql':
      return operation.statements.map((statement) => maskContent(statement)).join('\n');
    case 'redis':
      return operation.commands.map((command) => command.map(redisWord).join(' ')).join('\n');
    case 'exec':
      return `unless ${quoteArgv(operation.unless.argv)}\n${operation.stdin === undefined ? '' : maskContent(operation.stdin)}`.trim();
    case 'drill':
      return drillText(operation.spec);
    default:
      return '';
  }
}

/** The faults that a drill injects, and the script that reverts them. */
function drillText({injections, restore, ttlSeconds}: Extract<Operation, {kind: 'drill'}>['spec']): string {
  const done = injections.map((each) =>
    each.via === 'power' ? `${each.on}: power off` : `${each.on}:\n${each.script}`,
  );
  return [...done, restore === '' ? '' : `restore, automatically after ${ttlSeconds} s:\n${restore}`].join('\n').trim();
}

function redisWord(word: RedisWord): string {
  if (typeof word === 'string') return word;
  return 'nodeIdOf' in word ? `<id of ${word.nodeIdOf}>` : '•••';
}

const labelWidth = 20;

export function stepRows(step: Step, plan: Plan | null, style: Style, width: number): readonly Row[] {
  const stage = plan?.stages.find((one) => one.id === step.stage);
  const field = (label: string, text: string): readonly Row[] =>
    wrap(text, width - labelWidth - 5).map((line, index) => [
      span('   '),
      cell(index === 0 ? label : '', labelWidth, style, 'dim'),
      span(line),
    ]);
  return [
    [span(`   ${style.read(step.title)}`, 'strong')],
    ...field(style.text('step.on'), step.on),
    ...field(style.text('step.stage'), stage === undefined ? step.stage : style.read(stage.title)),
    ...field(style.text('step.operation'), operationLine(step.operation)),
    ...field(style.text('step.timeout'), formatDuration(step.timeoutMs)),
    ...step.before.flatMap((check) => field(style.text('step.before'), checkText(check))),
    ...step.after.flatMap((check) => field(style.text('step.after'), checkText(check))),
    ...sectionRows(style.text('step.operation'), operationDetail(step.operation), width),
  ];
}

export function checkText({name, on, args}: Check): string {
  const words = Object.entries(args).map(
    ([key, value]) => `${key}=${Array.isArray(value) ? value.join(',') : String(value)}`,
  );
  return [name, ...words, ...(on === undefined ? [] : [`on ${on}`])].join(' ');
}

/** A title with a text below it, or nothing for an empty text. The lines of a diff are coloured. */
export function sectionRows(title: string, text: string, width: number): readonly Row[] {
  const trimmed = text.replace(/\s+$/, '');
  if (trimmed === '') return [];
  const lines = trimmed.split('\n').flatMap((line) => {
    const tone = diffTone(line);
    return wrap(line.replaceAll('\t', '  '), width - 6).map((piece): Row => [span('     '), span(piece, tone)]);
  });
  return [[], [span(`   ${title}`, 'dim')], ...lines];
}

function diffTone(line: string): Tone {
  if (/^(\+\+\+|---|@@|\\)/.test(line)) return 'dim';
  if (line.startsWith('+')) return 'added';
  return line.startsWith('-') ? 'removed' : 'plain';
}

export function planStepPage({state, style, size}: PageContext, id: string): Page {
  const status = planBeneath(state)?.status;
  const phasePlan = status?.kind === 'planned' || status?.kind === 'starting' ? status.plan : null;
  const plan = phasePlan === null ? null : planOf(phasePlan.result);
  const step = plan?.steps.find((one) => one.id === id);
  if (phasePlan === null || step === undefined) {
    return {rows: [[span(`   ${style.text('plan.step-gone')}`, 'dim')]], items: null, last: 0};
  }
  const preview = phasePlan.preview.find((one) => one.step === id);
  const word: readonly Row[] =
    preview === undefined
      ? []
      : [[span(`   ${style.text(`plan.${preview.verdict}`)}`, preview.verdict === 'change' ? 'accent' : 'dim')]];
  const lines = [
    ...stepRows({...step, operation: step.operation}, plan, style, size.width),
    ...word,
    ...sectionRows(style.text('step.diff'), style.read(preview?.diff ?? style.text('step.no-diff')), size.width),
  ];
  return textPage(lines, topLayer(state).cursor.line, size.height);
}

export function stepPage({state, style, size}: PageContext, layer: LayerOf<'step'>): Page {
  const run = state.run?.runId === layer.runId ? state.run : null;
  const step = run?.plan?.steps.find((one) => one.id === layer.step);
  if (run === null || step === undefined) {
    return {rows: [[span(`   ${style.text('plan.step-gone')}`, 'dim')]], items: null, last: 0};
  }
  const view = run.steps[step.id];
  const stepState = view?.state ?? 'waiting';
  const took = view === undefined || view.tookMs === null ? '' : `  ${formatDuration(view.tookMs)}`;
  const lines = [
    [span(` ${stepSign(stepState, style)} ${style.text(`step.state.${stepState}`)}${took}`, stepTone(stepState))],
    ...(view?.line ? [[span(`   ${style.read(view.line)}`, 'dim' as const)]] : []),
    ...stepRows(step, run.plan, style, size.width),
    ...sectionRows(style.text('run.saw'), style.read(view?.saw ?? ''), size.width),
    ...sectionRows(style.text('run.diff'), view?.diff ?? '', size.width),
  ];
  return textPage(lines, layer.cursor.line, size.height);
}

export function commandsPage({state, style, size}: PageContext, layer: LayerOf<'commands'>): Page {
  const run = state.run?.runId === layer.runId ? state.run : null;
  if (run === null || run.plan === null) {
    return {rows: [[span(`   ${style.text('run.waiting')}`, 'dim')]], items: null, last: 0};
  }
  const {steps} = run.plan;
  const count = steps.filter((step) => isUndoable(step, run)).length;
  const undo = count === 0 ? style.text('commands.no-undo') : style.text('commands.undoable', {count});
  const lines = [
    [
      span(` ${style.text('run.title', {run: run.runId})}  `, 'dim'),
      span(style.read(run.plan.title), 'strong'),
    ] satisfies Row,
    [span(` ${undo}`, count === 0 ? 'dim' : 'accent')] satisfies Row,
    [],
    ...steps.flatMap((step) => commandRows(step, run, style, size.width)),
  ];
  return textPage(lines, layer.cursor.line, size.height);
}

function isUndoable(step: Step, run: RunView): boolean {
  return step.undo !== undefined && run.steps[step.id]?.state === 'changed';
}

function commandRows(step: Step, run: RunView, style: Style, width: number): readonly Row[] {
  const view = run.steps[step.id];
  const state = view?.state ?? 'waiting';
  const took = view === undefined || view.tookMs === null ? '' : formatDuration(view.tookMs);
  const head: Row = [
    span(` ${stepSign(state, style)} `, stepTone(state)),
    cell(step.on, 14, style, 'strong'),
    cell(took, 10, style, 'dim', 'right'),
    span(`  ${style.read(step.title)}`, 'dim'),
  ];
  const command = wrap(operationLine(step.operation), width - 8).map((line): Row => [span('      '), span(line)]);
  if (step.undo === undefined || !isUndoable(step, run)) return [head, ...command];
  const rollback = style.text('commands.undo', {operation: operationLine(step.undo)});
  return [head, ...command, ...wrap(rollback, width - 8).map((line): Row => [span('      '), span(line, 'accent')])];
}
