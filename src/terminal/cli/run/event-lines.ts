// Renders the events of a run as lines for a terminal or a log file.

import type {Language, Text} from '../../../base/core/message.ts';
import {translate} from '../../../base/core/message.ts';
import type {Operation} from '../../../base/core/operation.ts';
import type {Plan, Step} from '../../../base/core/plan.ts';
import type {RunEvent, RunEventOf, StepResult} from '../../../base/core/run-event.ts';
import {countsLine, findStage, findStep} from '../../../base/core/run-progress.ts';
import {runText} from '../../../base/text/commands.ts';
import {findingText} from '../../../engine/findings/catalogue.ts';
import {actorText} from '../../../engine/runner/actor.ts';
import {padTo} from './plan-text.ts';

const glyphs = {changed: '✔', unchanged: '·', failed: '✖', unknown: '?', skipped: '-'} as const;

export type LineOptions = {
  /** Also show unchanged steps and diffs. */
  readonly verbose: boolean;
  readonly language: Language;
};

/** Most events produce no lines unless `verbose` is set. */
export function eventLines(event: RunEvent, plan: Plan | null, options: LineOptions): readonly string[] {
  const {verbose, language} = options;
  switch (event.type) {
    case 'run-started':
      return [startLine(event, language)];
    case 'lock-acquired':
      return verbose ? [runText(language, 'locked', {hosts: event.controllers.join(', '), epoch: event.epoch})] : [];
    case 'stage-started':
      return plan === null ? [] : [stageLine(plan, event.stage, language)];
    case 'step-progress':
      return plan === null
        ? []
        : [`     ${stepLabel(plan, event.step, language)} … ${translate(event.line, language)}`];
    case 'step-finished':
      return plan === null ? [] : stepLines(event, findStep(plan, event.step), options);
    case 'cancel-requested':
      return [runText(language, 'cancelAsked', {by: event.by})];
    case 'note':
      return [`${runText(language, 'level.info')}: ${findingText(event.finding, language)}`];
    case 'run-finished':
      return endLines(event, options);
    default:
      return [];
  }
}

function startLine({runId, plan, actor, reason}: RunEventOf<'run-started'>, language: Language): string {
  const title = translate(plan.title, language);
  return runText(language, 'started', {
    run: runId,
    title,
    steps: plan.steps.length,
    actor: actorText(actor),
    because: reason == null ? '' : runText(language, 'because', {reason: reason}),
  });
}

function stageLine(plan: Plan, id: string, language: Language): string {
  const stage = findStage(plan, id);
  if (stage === undefined) return id;
  const phase = stage.phase === undefined ? '' : `${runText(language, 'phase', {number: stage.phase})}  `;
  return `── ${phase}${translate(stage.title, language)}`;
}

function stepLines(
  event: RunEventOf<'step-finished'>,
  step: Step | undefined,
  options: LineOptions,
): readonly string[] {
  const {result, tookMs, saw, diff} = event;
  if (step === undefined) return [];
  const {language} = options;
  // The output of a verification or a measurement is its purpose, so it is always shown.
  const showsOutput = saw !== undefined && saw !== '' && isReported(step.operation, result);
  if (!options.verbose && !showsOutput && (result === 'unchanged' || result === 'skipped')) return [];
  const took = result === 'skipped' ? runText(language, 'notBegun') : `${(tookMs / 1000).toFixed(1)} s`;
  const title = padTo(translate(step.title, language), 44);
  const outcome = step.operation.kind === 'verify' && result === 'unchanged' ? 'passed' : result;
  const line = `   ${glyphs[result]} ${step.on.padEnd(10)} ${title} ${result === 'changed' ? took : `${runText(language, `step.${outcome}`)} ${took}`}`;
  // A package installation fails in the same way on every host, so the summary at the end explains it once.
  const showsError = (result === 'failed' || result === 'unknown') && step.operation.kind !== 'package';
  return [
    line,
    ...(options.verbose && diff !== undefined ? indented(diff, language) : []),
    ...((showsError || showsOutput || options.verbose) && saw !== undefined ? indented(saw, language) : []),
  ];
}

function endLines(event: RunEventOf<'run-finished'>, options: LineOptions): readonly string[] {
  const {language} = options;
  return [
    '',
    runText(language, `ended.${event.result}`, {seconds: (event.tookMs / 1000).toFixed(1)}),
    ...(event.stop === undefined || !options.verbose ? [] : [translate(event.stop.what, language)]),
    ...(event.account === undefined ? [] : indented(event.account, language)),
    countsLine(event.counts),
  ];
}

function stepLabel(plan: Plan, id: string, language: Language): string {
  const step = findStep(plan, id);
  return step === undefined ? id : `${step.on} ${translate(step.title, language)}`;
}

function indented(text: Text, language: Language): readonly string[] {
  return translate(text, language)
    .trimEnd()
    .split('\n')
    .map((line) => `       ${line}`);
}

/** Whether the step's output is a result: a verification that passed, or a command that is run for its output. */
function isReported(operation: Operation, result: StepResult): boolean {
  if (operation.kind === 'verify') return result === 'unchanged';
  return operation.kind === 'exec' && operation.tells === true;
}

/**
 * With many compute nodes, their successful steps are shown as a progress bar, one line per 5 %. The returned function
 * yields undefined for events that should be printed normally.
 */
export function nodesBar(plan: Plan): (event: RunEvent) => readonly string[] | undefined {
  const nodes = new Set(plan.failAlone);
  const total = plan.steps.filter(({on}) => nodes.has(on)).length;
  let [done, drawn] = [0, 0];
  return (event) => {
    if (nodes.size <= 16 || !('step' in event) || !nodes.has(findStep(plan, event.step)?.on ?? '')) return undefined;
    if (event.type !== 'step-finished') return [];
    done += 1;
    if (event.result === 'failed' || event.result === 'unknown') return undefined;
    const filled = Math.floor((20 * done) / total);
    if (filled === drawn || event.result === 'skipped') return [];
    drawn = filled;
    return [`   ${'█'.repeat(filled).padEnd(20, '░')} ${done}/${total}`];
  };
}
