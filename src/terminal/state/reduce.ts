// The root reducer. It is pure, and every change of the console's state goes through it.

import {type Incident, mergeIncidents} from '../../base/core/incident.ts';
import {concat} from '../../base/core/message.ts';
import type {ReadError} from '../../base/core/reading.ts';
import type {RunResult} from '../../base/core/run-event.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {raiseAlerts} from './alerts.ts';
import type {ConsoleEvent} from './console-event.ts';
import {type ConsoleState, calmSnapshotMaxAgeMs, notify, replaceTop, topLayer, withFeed} from './console-state.ts';
import {judgementFeedEntries, runFeedEntries} from './feed.ts';
import {rememberCells} from './last-seen.ts';
import {handleParsedLine} from './line-meaning.ts';
import {applyCompletion} from './prompt.ts';
import {reduceCommand} from './reduce-command.ts';
import {showDrill} from './reduce-drill.ts';
import {replanAfterEvidence} from './reduce-evidence.ts';
import {receiveLogEvent, releaseClosedLog} from './reduce-logs.ts';
import {afterKeyPress, afterTick} from './reduce-mode.ts';
import {planArrived, planFailed, planProgress} from './reduce-plan.ts';
import {announceEarlierRun, followShownRun, runAccepted, runDeclined} from './reduce-run.ts';
import {pasteText, resetCaretOnFocusChange, typeText} from './reduce-text.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import {replayed} from './replay.ts';
import {foldRun} from './run-view.ts';
import {recordSeries} from './series.ts';
import type {RunSummary} from './summaries.ts';
import {followShownWorkload, receiveWorkload} from './workload.ts';

/** Returns the state after the event, and the effects to perform. */
export function reduce(state: ConsoleState, event: ConsoleEvent): Reduction {
  const reduced = reduceEvent(state, event);
  const {state: shown, effects: logEffects} = releaseClosedLog(state, resetCaretOnFocusChange(state, reduced.state));
  const {state: polled, effects: polling} = followShownWorkload(state, shown);
  const {state: next, effects: followed} = followShownRun(polled);
  const effects = [...reduced.effects, ...logEffects, ...polling, ...followed];
  // Planning runs many probes on every controller, so it is aborted when its dialog closes.
  const awaited = new Set(ticketsAwaited(next));
  const abandoned = ticketsAwaited(state).filter((ticket) => !awaited.has(ticket) && isDialogClosed(next, ticket));
  return {state: next, effects: [...effects, ...abandoned.map((ticket) => ({type: 'abandon-plan', ticket}) as const)]};
}

function ticketsAwaited(state: ConsoleState): readonly number[] {
  return state.layers.flatMap((layer) =>
    layer.kind === 'plan' && layer.status.kind === 'planning' ? [layer.ticket] : [],
  );
}

function isDialogClosed(state: ConsoleState, ticket: number): boolean {
  return !state.layers.some((layer) => layer.kind === 'plan' && layer.ticket === ticket);
}

function reduceEvent(state: ConsoleState, event: ConsoleEvent): Reduction {
  switch (event.type) {
    case 'judged':
      return applyJudgement(state, event);
    case 'recalled':
      return withoutEffects({...state, recalled: {about: event.about, exchanges: event.exchanges}});
    case 'tick':
      return withEffect(afterTick(state, event.at, event.zoneOffsetMinutes), {type: 'list-runs'});
    case 'heard':
      return withoutEffects(applyStreamStatus(state, event));
    case 'logged':
    case 'log-source':
      return withoutEffects(receiveLogEvent(state, event));
    case 'workload-read':
    case 'workload-failed':
      return withoutEffects(receiveWorkload(state, event));
    case 'incidents-read': {
      const [what] = event.problems;
      const read = {...state, clusterIncidents: event.incidents};
      return withoutEffects(what === undefined ? read : notify(read, 'notice.failed', {what}));
    }
    case 'replayed':
      return withoutEffects(replayed(state, event.view, event.world, event.rewound));
    case 'ticket-saved':
      return withoutEffects(notify(state, 'notice.ticket', {path: event.path}));
    case 'resized':
      return withoutEffects({...state, size: {columns: event.columns, rows: event.rows}});
    case 'command':
      return reduceCommand(afterKeyPress(state, event.at), event);
    case 'typed':
      return withoutEffects(typeText(afterKeyPress(state, event.at), event.text));
    case 'pasted':
      return withoutEffects(pasteText(afterKeyPress(state, event.at), event.text));
    case 'plan-progress':
      return withoutEffects(planProgress(state, event.ticket, event.stage));
    case 'planned':
      return withoutEffects(planArrived(state, event));
    case 'plan-failed':
      return withoutEffects(planFailed(state, event.ticket, event.error));
    case 'run-accepted':
      return runAccepted(state, event.ticket, event.runId);
    case 'run-declined':
      return withoutEffects(runDeclined(state, event.ticket, event.error));
    case 'runs-listed':
      return withoutEffects(runsListed(state, event.runs));
    case 'run-event':
      return runEvent(state, event);
    case 'run-lost':
      return withEffect(runLost(state, event.runId, event.error), {type: 'list-runs'});
    case 'line-read':
      return handleParsedLine(state, event.line, event.meaning);
    case 'completed':
      return withoutEffects(applyCompletion(state, event.text, event.candidates));
    case 'sites-seen':
      return withoutEffects({...state, sites: event.sites});
    case 'failed':
      return withoutEffects(notify(state, 'notice.failed', {what: event.error.what}));
  }
}

function applyJudgement(
  state: ConsoleState,
  {judgement, snapshot}: Extract<ConsoleEvent, {type: 'judged'}>,
): Reduction {
  const next: ConsoleState = {
    ...state,
    judgement,
    snapshot: snapshot ?? null,
    calm: nextCalmSnapshot(state, judgement, snapshot ?? null),
    lastLabels: rememberCells(state.lastLabels, judgement),
    series: recordSeries(state.series, judgement),
    incidents: mergeIncidents(state.incidents, judgement.incidents ?? []),
  };
  const fed = withFeed(next, judgementFeedEntries(state.judgement, judgement));
  const {state: alerted, effects} = raiseAlerts(fed, state.judgement, judgement);
  const changedIncidents = (judgement.incidents ?? []).filter(
    (now) => now.confirmed && !state.incidents.some((old) => incidentVersion(old) === incidentVersion(now)),
  );
  return withEffect(
    alerted,
    ...effects,
    ...changedIncidents.map((incident) => ({type: 'keep-incident', incident}) as const),
  );
}

function incidentVersion({id, worst, course, moves}: Incident): string {
  return `${id} ${worst} ${course.at(-1)?.at} ${moves.length}`;
}

function nextCalmSnapshot(
  {calm, judgement: before}: ConsoleState,
  judgement: Judgement,
  now: Snapshot | null,
): Snapshot | null {
  if (now === null || calm === null || before === null) return now;
  const hasChanged = before.level !== judgement.level || before.findings.length !== judgement.findings.length;
  return hasChanged || now.at - calm.at >= calmSnapshotMaxAgeMs || now.at < calm.at ? now : calm;
}

/**
 * Records that a controller's event streams opened or closed. A closed stream has no severity in the feed, because an
 * unreachable controller gets its own entry.
 */
function applyStreamStatus(
  state: ConsoleState,
  {at, host, open, why}: Extract<ConsoleEvent, {type: 'heard'}>,
): ConsoleState {
  const {[host]: before, ...others} = state.unheard;
  if (open) {
    const back = {...state, unheard: others};
    return before === undefined ? back : withFeed(back, [{at, level: 'ok', kind: 'stream', host, open}]);
  }
  const lost = {...state, unheard: {...others, [host]: why ?? ''}};
  return before !== undefined ? lost : withFeed(lost, [{at, level: 'none', kind: 'stream', host, open}]);
}

function runsListed(state: ConsoleState, runs: readonly RunSummary[]): ConsoleState {
  const listed = withFeed({...state, runs}, runFeedEntries(state.runs, runs, state.now));
  return state.runs === null ? announceEarlierRun(listed, runs) : listed;
}

/** The run log can no longer be followed. The events so far stay on the page, together with the reason. */
function runLost(state: ConsoleState, runId: string, {what, hint}: ReadError): ConsoleState {
  if (state.run?.runId !== runId) return state;
  return {...state, run: {...state.run, fault: hint === undefined ? what : concat`${what} (${hint})`}};
}

/** When a followed run fails, moves the cursor to the top, where the failed steps and the current state are listed. */
function showFailureSummary(state: ConsoleState, runId: string, result: RunResult): ConsoleState {
  const layer = topLayer(state);
  const reading = layer.kind !== 'run' || layer.runId !== runId || !layer.follow;
  return reading || result === 'done' ? state : replaceTop(state, {...layer, cursor: {...layer.cursor, item: null}});
}

function runEvent(state: ConsoleState, {runId, event}: Extract<ConsoleEvent, {type: 'run-event'}>): Reduction {
  if (state.run?.runId !== runId) return withoutEffects(state);
  const next = {...state, run: foldRun(state.run, event)};
  const layer = topLayer(next);
  const following =
    event.type === 'step-started' && layer.kind === 'run' && layer.runId === runId && layer.follow
      ? replaceTop(next, {...layer, cursor: {...layer.cursor, item: `step:${event.step}`}})
      : next;
  if (event.type === 'run-started') return withoutEffects(showDrill(following, runId));
  if (event.type !== 'run-finished') return withoutEffects(following);
  const replanned = replanAfterEvidence(showFailureSummary(following, runId, event.result), runId, event.result);
  return withEffect(replanned.state, ...replanned.effects, {type: 'list-runs'});
}
