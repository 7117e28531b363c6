// The one reducer: everything that happens goes through here, and nothing else makes a new state. Pure.

import {type Incident, withIncidents} from '../core/incident.ts';
import {concat} from '../core/message.ts';
import type {ReadError} from '../core/reading.ts';
import type {RunResult} from '../core/run-event.ts';
import type {Snapshot} from '../core/snapshot.ts';
import type {Judgement} from '../core/verdict.ts';
import {raiseAlerts} from './alerts.ts';
import type {RunSummary} from './console-deps.ts';
import {
  type ConsoleEvent,
  type ConsoleState,
  calmMs,
  notify,
  type Reduction,
  settled,
  topLayer,
  withEffect,
  withFeed,
} from './console-state.ts';
import {feedOfJudgements, feedOfRuns} from './feed.ts';
import {rememberCells} from './last-seen.ts';
import {replaceTop} from './layers.ts';
import {lineRead} from './line-meaning.ts';
import {reduceCommand} from './reduce-command.ts';
import {closeUnreadLogs, logged} from './reduce-logs.ts';
import {ticked, touched} from './reduce-mode.ts';
import {
  askAgain,
  chooseRun,
  followShownRun,
  planArrived,
  planFailed,
  planProgress,
  runAccepted,
  runDeclined,
  showDrill,
} from './reduce-plan.ts';
import {completed, pasteText, settleCaret, typeText} from './reduce-text.ts';
import {replayed} from './replay.ts';
import {foldRun} from './run-view.ts';
import {recordSeries} from './series.ts';

/** The state after the event, and what is to be done because of it. */
export function reduce(state: ConsoleState, event: ConsoleEvent): Reduction {
  const reduced = reduceEvent(state, event);
  const {state: shown, effects: letGo} = closeUnreadLogs(state, settleCaret(state, reduced.state));
  const {state: next, effects: followed} = followShownRun(shown);
  const effects = [...reduced.effects, ...letGo, ...followed];
  // Planning asks every controller many questions: it ends with the dialog that wanted to know.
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
      return judged(state, event);
    case 'recalled':
      return settled({...state, recalled: {about: event.about, exchanges: event.exchanges}});
    case 'tick':
      return withEffect(ticked(state, event.at, event.zoneOffsetMinutes), {type: 'list-runs'});
    case 'heard':
      return settled(received(state, event));
    case 'logged':
    case 'log-source':
      return settled(logged(state, event));
    case 'replayed':
      return settled(replayed(state, event.view, event.world, event.rewound));
    case 'ticket-saved':
      return settled(notify(state, 'notice.ticket', {path: event.path}));
    case 'resized':
      return settled({...state, size: {columns: event.columns, rows: event.rows}});
    case 'command':
      return reduceCommand(touched(state, event.at), event);
    case 'typed':
      return settled(typeText(touched(state, event.at), event.text));
    case 'pasted':
      return settled(pasteText(touched(state, event.at), event.text));
    case 'plan-progress':
      return settled(planProgress(state, event.ticket, event.stage));
    case 'planned':
      return settled(planArrived(state, event));
    case 'plan-failed':
      return settled(planFailed(state, event.ticket, event.error));
    case 'run-accepted':
      return runAccepted(state, event.ticket, event.runId);
    case 'run-declined':
      return settled(runDeclined(state, event.ticket, event.error));
    case 'runs-listed':
      return settled(runsListed(state, event.runs));
    case 'run-event':
      return runEvent(state, event);
    case 'run-lost':
      return withEffect(runLost(state, event.runId, event.error), {type: 'list-runs'});
    case 'line-read':
      return lineRead(state, event.line, event.meaning);
    case 'completed':
      return settled(completed(state, event.text, event.candidates));
    case 'sites-seen':
      return settled({...state, sites: event.sites});
    case 'failed':
      return settled(notify(state, 'notice.failed', {what: event.error.what}));
  }
}

function judged(state: ConsoleState, {judgement, snapshot}: Extract<ConsoleEvent, {type: 'judged'}>): Reduction {
  const next: ConsoleState = {
    ...state,
    judgement,
    snapshot: snapshot ?? null,
    calm: calmOf(state, judgement, snapshot ?? null),
    lastWords: rememberCells(state.lastWords, judgement),
    series: recordSeries(state.series, judgement),
    incidents: withIncidents(state.incidents, judgement.incidents ?? []),
  };
  const fed = withFeed(next, feedOfJudgements(state.judgement, judgement));
  const {state: alerted, effects} = raiseAlerts(fed, state.judgement, judgement);
  const turned = (judgement.incidents ?? []).filter(
    (now) => now.confirmed && !state.incidents.some((old) => turnOf(old) === turnOf(now)),
  );
  return withEffect(alerted, ...effects, ...turned.map((incident) => ({type: 'keep-incident', incident}) as const));
}

function turnOf({id, worst, course, moves}: Incident): string {
  return `${id} ${worst} ${course.at(-1)?.at} ${moves.length}`;
}

function calmOf({calm, judgement: before}: ConsoleState, judgement: Judgement, now: Snapshot | null): Snapshot | null {
  if (now === null || calm === null || before === null) return now;
  const news = before.level !== judgement.level || before.findings.length !== judgement.findings.length;
  return news || now.at - calm.at >= calmMs || now.at < calm.at ? now : calm;
}

/** A stream that is lost together with its controller is no news of its own; the feed tells of the controller. */
function received(state: ConsoleState, {at, host, open, why}: Extract<ConsoleEvent, {type: 'heard'}>): ConsoleState {
  const {[host]: before, ...others} = state.unheard;
  if (open) {
    const back = {...state, unheard: others};
    return before === undefined ? back : withFeed(back, [{at, level: 'ok', kind: 'stream', host, open}]);
  }
  const lost = {...state, unheard: {...others, [host]: why ?? ''}};
  return before !== undefined ? lost : withFeed(lost, [{at, level: 'none', kind: 'stream', host, open}]);
}

function runsListed(state: ConsoleState, runs: readonly RunSummary[]): ConsoleState {
  const listed = withFeed({...state, runs}, feedOfRuns(state.runs, runs, state.now));
  return state.runs === null ? chooseRun(listed, runs) : listed;
}

/** Its journal cannot be followed any more: what it told so far stays, and why it ended is said. */
function runLost(state: ConsoleState, runId: string, {what, hint}: ReadError): ConsoleState {
  if (state.run?.runId !== runId) return state;
  return {...state, run: {...state.run, fault: hint === undefined ? what : concat`${what} (${hint})`}};
}

/** Whoever follows a run that ended badly is led to the top of its list: what failed and what is true now stand there. */
function toItsEnd(state: ConsoleState, runId: string, result: RunResult): ConsoleState {
  const layer = topLayer(state);
  const reading = layer.kind !== 'run' || layer.runId !== runId || !layer.follow;
  return reading || result === 'done' ? state : replaceTop(state, {...layer, cursor: {...layer.cursor, item: null}});
}

function runEvent(state: ConsoleState, {runId, event}: Extract<ConsoleEvent, {type: 'run-event'}>): Reduction {
  if (state.run?.runId !== runId) return settled(state);
  const next = {...state, run: foldRun(state.run, event)};
  const layer = topLayer(next);
  const following =
    event.type === 'step-started' && layer.kind === 'run' && layer.runId === runId && layer.follow
      ? replaceTop(next, {...layer, cursor: {...layer.cursor, item: `step:${event.step}`}})
      : next;
  if (event.type === 'run-started') return settled(showDrill(following, runId));
  if (event.type !== 'run-finished') return settled(following);
  const asked = askAgain(toItsEnd(following, runId, event.result), runId, event.result);
  return withEffect(asked.state, ...asked.effects, {type: 'list-runs'});
}
