// Plans: asking for one, what came back, and handing a confirmed one to the Runner.

import type {ActionRequest} from '../core/action-form.ts';
import type {Plan, PlanResult} from '../core/plan.ts';
import type {Instant, ReadError} from '../core/reading.ts';
import type {RunResult} from '../core/run-event.ts';
import type {ActionPlan, PlanStage, RunSummary} from './console-deps.ts';
import {
  type ConsoleEvent,
  type ConsoleState,
  notify,
  type Reduction,
  settled,
  topLayer,
  withEffect,
} from './console-state.ts';
import {
  atStart,
  type ConfirmLayer,
  dropLayers,
  type LayerOf,
  type PlanLayer,
  type PlanStatus,
  popLayer,
  pushLayer,
  replaceTop,
} from './layers.ts';
import {needOperate} from './reduce-mode.ts';
import {emptyRunView, isGoingOn} from './run-view.ts';

// Typing a confirmation: the name of what is at stake, and for destructive plans a reason.

/** What must be typed for this plan: the target's name, or for a destructive plan the cluster's. */
export function nameToType(state: ConsoleState, plan: Plan): string {
  return plan.danger === 'destructive' ? state.summary.cluster : plan.target;
}

export function otherField(layer: ConfirmLayer, danger: Plan['danger']): ConfirmLayer {
  if (danger !== 'destructive') return layer;
  return {...layer, field: layer.field === 'name' ? 'reason' : 'name'};
}

/** The layer with that text in the field that is being typed. */
export function withField(layer: ConfirmLayer, text: string): ConfirmLayer {
  return {...layer, [layer.field]: text, fault: null};
}

/** The confirmed plan with its reason, or the layer with what is still wrong. */
export function judgeConfirmation(
  state: ConsoleState,
  layer: ConfirmLayer,
  plan: Plan,
):
  | {readonly confirmed: true; readonly reason: string | null}
  | {readonly confirmed: false; readonly layer: ConfirmLayer} {
  if (layer.name !== nameToType(state, plan)) {
    return {confirmed: false, layer: {...layer, field: 'name', fault: 'name'}};
  }
  const reason = layer.reason.trim();
  if (plan.danger === 'destructive' && reason === '') {
    return {confirmed: false, layer: {...layer, field: 'reason', fault: 'reason'}};
  }
  return {confirmed: true, reason: reason === '' ? null : reason};
}

/** The plan layer under the confirmation. */
export function planBeneath(state: ConsoleState): PlanLayer | undefined {
  return state.layers.findLast((layer) => layer.kind === 'plan');
}

export function closeConfirmation(state: ConsoleState): ConsoleState {
  return topLayer(state).kind === 'confirm' ? popLayer(state) : state;
}

// An action that wanted evidence first: while a run collects it the question stays open, and is asked again by itself.

export type OpenQuestion = {
  readonly request: ActionRequest;
  /** Of the dialog whose plan collects the evidence. */
  readonly ticket: number;
  /** null until the Runner has it. */
  readonly runId: string | null;
  readonly round: number;
};

/** Evidence that an action asks for leads to another plan, but not for ever (as on the command line). */
const mostRounds = 4;

/** A plan is being started: if it only collects evidence, what it is for is kept. */
export function rememberQuestion(state: ConsoleState, layer: PlanLayer, {result}: ActionPlan): ConsoleState {
  if (result.kind !== 'needs-evidence') return {...state, question: null};
  const {request, ticket, round} = layer;
  return {...state, question: {request, ticket, runId: null, round: round + 1}};
}

export function withRunOfQuestion(state: ConsoleState, ticket: number, runId: string): ConsoleState {
  const {question} = state;
  return question?.ticket === ticket ? {...state, question: {...question, runId}} : state;
}

/** The run has ended: the action is asked again, if this was its evidence and whoever asked is still looking at it. */
export function askAgain(state: ConsoleState, runId: string, result: RunResult): Reduction {
  const {question} = state;
  if (question?.runId !== runId) return settled(state);
  const closed: ConsoleState = {...state, question: null};
  const {action} = question.request;
  if (result !== 'done') return settled(notify(closed, 'notice.evidence-failed', {action}));
  if (question.round >= mostRounds) return settled(notify(closed, 'notice.evidence-rounds', {action}));
  const top = topLayer(closed);
  const looking = (top.kind === 'run' || top.kind === 'step' || top.kind === 'drill') && top.runId === runId;
  if (!looking) return settled(notify(closed, 'notice.evidence-ready', {action}));
  return askForPlan(notify(closed, 'notice.evidence-asked', {action}), question.request, question.round);
}

/** The plan that a run would carry out; a refusal has none. */
export function planOf(result: PlanResult): Plan | null {
  return result.kind === 'refusal' ? null : result.plan;
}

/** `round`: how often evidence was collected for the same request before. */
export function askForPlan(state: ConsoleState, request: ActionRequest, round = 0): Reduction {
  const ticket = state.nextTicket;
  const layer: PlanLayer = {
    kind: 'plan',
    cursor: atStart,
    ticket,
    request,
    status: {kind: 'planning', stage: 'reading', since: state.now},
    round,
    showSame: false,
  };
  return withEffect(pushLayer({...state, nextTicket: ticket + 1}, layer), {type: 'plan-action', ticket, request});
}

type Planned = Extract<ConsoleEvent, {type: 'planned'}>;

export function planArrived(state: ConsoleState, {ticket, plan, at}: Planned): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'planned', plan, since: at});
}

export function planProgress(state: ConsoleState, ticket: number, stage: PlanStage): ConsoleState {
  const layer = state.layers.find((one) => one.kind === 'plan' && one.ticket === ticket);
  if (layer?.kind !== 'plan' || layer.status.kind !== 'planning') return state;
  return withPlanStatus(state, ticket, {...layer.status, stage});
}

export function planFailed(state: ConsoleState, ticket: number, error: ReadError): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'failed', error});
}

/** An answer for a dialog that was closed meanwhile finds no layer with its ticket and changes nothing. */
function withPlanStatus(state: ConsoleState, ticket: number, status: PlanStatus): ConsoleState {
  return {
    ...state,
    layers: state.layers.map((layer) =>
      layer.kind === 'plan' && layer.ticket === ticket ? {...layer, status} : layer,
    ),
  };
}

/** Longer than a key is held before it repeats (X.org: 660 ms), and than anybody takes to read a plan. */
const unreadMs = 700;

/**
 * `y` on a plan: a safe one starts, others ask for a name first. In watch nothing is started, whatever the keys. `yesBefore`
 * is when `y` was pressed before: a key that is held or bounces, and one that was meant to hurry the planning, confirm nothing.
 */
export function acceptPlan(state: ConsoleState, layer: PlanLayer, yesBefore: Instant | null): Reduction {
  if (layer.status.kind !== 'planned') return settled(state);
  const plan = planOf(layer.status.plan.result);
  if (plan === null) return settled(state);
  if (state.mode.kind === 'watch') return settled(needOperate(state));
  const unread = state.now - Math.max(layer.status.since, yesBefore ?? 0) < unreadMs;
  if (plan.danger === 'safe' && unread) return settled(notify(state, 'notice.unread'));
  if (plan.danger === 'safe') return startRun(state, layer, layer.status.plan, plan, null);
  return settled(
    pushLayer(state, {kind: 'confirm', cursor: atStart, field: 'name', name: '', reason: '', fault: null}),
  );
}

/** Enter in the confirmation. */
export function submitConfirmation(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const beneath = planBeneath(state);
  if (layer.kind !== 'confirm' || beneath?.status.kind !== 'planned' || state.mode.kind !== 'operate') {
    return settled(state);
  }
  const plan = planOf(beneath.status.plan.result);
  if (plan === null) return settled(state);
  const verdict = judgeConfirmation(state, layer, plan);
  if (!verdict.confirmed) return settled(replaceTop(state, verdict.layer));
  return startRun(closeConfirmation(state), beneath, beneath.status.plan, plan, verdict.reason);
}

function startRun(
  state: ConsoleState,
  layer: PlanLayer,
  actionPlan: ActionPlan,
  plan: Plan,
  reason: string | null,
): Reduction {
  const following = rememberQuestion(state, layer, actionPlan);
  const starting = withPlanStatus(following, layer.ticket, {kind: 'starting', plan: actionPlan});
  return withEffect(starting, {type: 'start-run', ticket: layer.ticket, plan, reason});
}

const asking: ReadonlySet<string> = new Set(['actions', 'choose', 'field', 'phases', 'plan', 'plan-step', 'confirm']);

/** The Runner has it: its dialogs close and its journal opens. */
export function runAccepted(state: ConsoleState, ticket: number, runId: string): Reduction {
  const watched = topLayer(state);
  const stillThere = watched.kind === 'plan' && watched.ticket === ticket;
  const known = withRunOfQuestion(state, ticket, runId);
  const closed = dropLayers(known, (layer) => asking.has(layer.kind));
  return stillThere ? openRun(closed, runId) : attach(known, runId);
}

export function runDeclined(state: ConsoleState, ticket: number, error: ReadError): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'failed', error});
}

/** Opens the run's pane and follows its journal. */
export function openRun(state: ConsoleState, runId: string): Reduction {
  return attach(pushLayer(state, {kind: 'run', cursor: atStart, runId, follow: true}), runId);
}

/** A page of another run has come back on top: it is told again, or it would show and ask for what the last one followed does. */
export function followShownRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const isOfRun = layer.kind === 'run' || layer.kind === 'drill' || layer.kind === 'step' || layer.kind === 'commands';
  return isOfRun && state.run?.runId !== layer.runId ? attach(state, layer.runId) : settled(state);
}

/** Follows a run's journal. One run at a time: another is let go, which does nothing to it. */
function attach(state: ConsoleState, runId: string): Reduction {
  if (state.run?.runId === runId && state.run.fault === null) return settled(state);
  return withEffect({...state, run: emptyRunView(runId)}, {type: 'attach-run', runId});
}

// Runs: the keys on one, offering those that go on when a console opens, and the page of a drill.

/** The plan that takes back what the run that is shown did; nothing is done by itself. */
export function undoRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'run' && layer.kind !== 'step' && layer.kind !== 'commands') return settled(state);
  if (isShownRunGoingOn(state, layer.runId)) return settled(notify(state, 'notice.undo-later'));
  return askForPlan(state, {action: 'undo', input: {run: layer.runId}, overrides: []});
}

/** The run that is followed may be another one than the page is about: that one says nothing about it. */
function isShownRunGoingOn({run}: ConsoleState, runId: string): boolean {
  return run !== null && run.runId === runId && isGoingOn(run);
}

export function followed(state: ConsoleState, layer: LayerOf<'run'>): LayerOf<'run'> {
  const running = Object.entries(state.run?.steps ?? {}).findLast(([, step]) => step.state === 'running');
  const item = running === undefined ? layer.cursor.item : `step:${running[0]}`;
  return {...layer, follow: true, cursor: {...layer.cursor, item}};
}

export function askToCancel(state: ConsoleState): ConsoleState {
  const layer = topLayer(state);
  if ((layer.kind !== 'run' && layer.kind !== 'drill') || !isShownRunGoingOn(state, layer.runId)) return state;
  if (state.mode.kind === 'watch') return needOperate(state);
  return pushLayer(state, {kind: 'cancel', cursor: atStart, runId: layer.runId});
}

// When a console opens: a run that goes on from earlier is offered, one whose Runner is gone is told of.

/** An orphan of long ago is in the history; it is no news every time that a console opens. */
const recentMs = 24 * 60 * 60 * 1000;

export function chooseRun(state: ConsoleState, runs: readonly RunSummary[]): ConsoleState {
  const newest = [...runs].sort((a, b) => b.startedAt - a.startedAt);
  const running = newest.find((run) => run.state === 'running');
  const free = topLayer(state).kind === 'overview' && state.prompt === null && state.replay === null;
  if (running !== undefined) {
    return free ? pushLayer(state, {kind: 'attach', cursor: atStart, runId: running.runId}) : state;
  }
  const orphaned = newest.find((run) => run.state === 'orphaned' && state.now - run.startedAt < recentMs);
  return orphaned === undefined ? state : notify(state, 'notice.orphaned', {run: orphaned.runId});
}

// Opening the page of a drill: the one that is followed, or the newest that this machine has carried out.

/** What the plan of a drill is called (src/actions/drill.ts): a list of runs tells no more of them. */
const drillTitle = /^drill D\d+/;

/** The journal of the newest one is followed first; its page opens as soon as that says that it is a drill. */
export function openDrill(state: ConsoleState): Reduction {
  const {run} = state;
  const newest = newestDrill(state.runs ?? []);
  if (topLayer(state).kind === 'drill') return settled(state);
  if (run?.drill != null && (newest === undefined || newest.state !== 'running' || newest.runId === run.runId)) {
    return settled(pushLayer(state, {kind: 'drill', cursor: atStart, runId: run.runId}));
  }
  return newest === undefined ? settled(notify(state, 'notice.no-drill')) : openRun(state, newest.runId);
}

/** A run that turns out to be a drill is shown as one to whoever has just begun to follow it; Esc leads to its steps. */
export function showDrill(state: ConsoleState, runId: string): ConsoleState {
  const layer = topLayer(state);
  const followed = layer.kind === 'run' && layer.runId === runId && layer.follow;
  return followed && state.run?.drill != null ? pushLayer(state, {kind: 'drill', cursor: atStart, runId}) : state;
}

function newestDrill(runs: readonly RunSummary[]): RunSummary | undefined {
  const drills = runs.filter(({title}) => drillTitle.test(String(title))).toSorted((a, b) => b.startedAt - a.startedAt);
  return drills.find(({state}) => state === 'running') ?? drills[0];
}
