// The plan dialog: requesting a plan, and receiving its progress and its result.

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
  topLayer,
  withEffect,
  withoutEffects,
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
import {notifyNeedsOperateMode} from './reduce-mode.ts';
import {emptyRunView, isInProgress} from './run-view.ts';

/** The name that confirms this plan: its target, or the cluster if the plan is destructive. */
export function nameToType(state: ConsoleState, plan: Plan): string {
  return plan.danger === 'destructive' ? state.summary.cluster : plan.target;
}

export function otherField(layer: ConfirmLayer, danger: Plan['danger']): ConfirmLayer {
  if (danger !== 'destructive') return layer;
  return {...layer, field: layer.field === 'name' ? 'reason' : 'name'};
}

/** Sets the text of the focused field. */
export function withField(layer: ConfirmLayer, text: string): ConfirmLayer {
  return {...layer, [layer.field]: text, fault: null};
}

/** Returns the reason if the confirmation is complete, and otherwise the layer with the invalid field marked. */
export function checkConfirmation(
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

/** The plan layer below the confirmation dialog. */
export function planBeneath(state: ConsoleState): PlanLayer | undefined {
  return state.layers.findLast((layer) => layer.kind === 'plan');
}

export function closeConfirmation(state: ConsoleState): ConsoleState {
  return topLayer(state).kind === 'confirm' ? popLayer(state) : state;
}

export type PendingAction = {
  readonly request: ActionRequest;
  /** The ticket of the dialog whose plan collects the evidence. */
  readonly ticket: number;
  /** Null until the Runner has accepted the plan. */
  readonly runId: string | null;
  readonly round: number;
};

/** Limits how often an action can ask for more evidence, as on the command line. */
const maxEvidenceRounds = 4;

/** Called when a plan starts. If the plan only collects evidence, remembers the action that needs it. */
export function rememberPendingAction(state: ConsoleState, layer: PlanLayer, {result}: ActionPlan): ConsoleState {
  if (result.kind !== 'needs-evidence') return {...state, question: null};
  const {request, ticket, round} = layer;
  return {...state, question: {request, ticket, runId: null, round: round + 1}};
}

export function withEvidenceRun(state: ConsoleState, ticket: number, runId: string): ConsoleState {
  const {question} = state;
  return question?.ticket === ticket ? {...state, question: {...question, runId}} : state;
}

/** Called when a run finishes. If it collected evidence and its page is still open, plans the action again. */
export function replanAfterEvidence(state: ConsoleState, runId: string, result: RunResult): Reduction {
  const {question} = state;
  if (question?.runId !== runId) return withoutEffects(state);
  const closed: ConsoleState = {...state, question: null};
  const {action} = question.request;
  if (result !== 'done') return withoutEffects(notify(closed, 'notice.evidence-failed', {action}));
  if (question.round >= maxEvidenceRounds) return withoutEffects(notify(closed, 'notice.evidence-rounds', {action}));
  const top = topLayer(closed);
  const isRunShown = (top.kind === 'run' || top.kind === 'step' || top.kind === 'drill') && top.runId === runId;
  if (!isRunShown) return withoutEffects(notify(closed, 'notice.evidence-ready', {action}));
  return requestPlan(notify(closed, 'notice.evidence-asked', {action}), question.request, question.round);
}

/** The plan to run, or null for a refusal. */
export function planOf(result: PlanResult): Plan | null {
  return result.kind === 'refusal' ? null : result.plan;
}

/** `round` counts how often evidence has already been collected for this request. */
export function requestPlan(state: ConsoleState, request: ActionRequest, round = 0): Reduction {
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

/** A result for a dialog that has been closed finds no layer with its ticket, and changes nothing. */
function withPlanStatus(state: ConsoleState, ticket: number, status: PlanStatus): ConsoleState {
  return {
    ...state,
    layers: state.layers.map((layer) =>
      layer.kind === 'plan' && layer.ticket === ticket ? {...layer, status} : layer,
    ),
  };
}

/** Longer than the delay before a held key repeats (660 ms in X.org), and too short to read a plan. */
const minReadingTimeMs = 700;

/**
 * Handles `y` on a plan. A safe plan starts, and any other opens the confirmation dialog. Nothing starts in watch mode.
 *
 * `yesBefore` is the time of the previous `y`. It prevents a held or bouncing key, or one pressed while the plan was
 * still loading, from confirming the plan.
 */
export function acceptPlan(state: ConsoleState, layer: PlanLayer, yesBefore: Instant | null): Reduction {
  if (layer.status.kind !== 'planned') return withoutEffects(state);
  const plan = planOf(layer.status.plan.result);
  if (plan === null) return withoutEffects(state);
  if (state.mode.kind === 'watch') return withoutEffects(notifyNeedsOperateMode(state));
  const unread = state.now - Math.max(layer.status.since, yesBefore ?? 0) < minReadingTimeMs;
  if (plan.danger === 'safe' && unread) return withoutEffects(notify(state, 'notice.unread'));
  if (plan.danger === 'safe') return startRun(state, layer, layer.status.plan, plan, null);
  return withoutEffects(
    pushLayer(state, {kind: 'confirm', cursor: atStart, field: 'name', name: '', reason: '', fault: null}),
  );
}

/** Handles Enter in the confirmation dialog. */
export function submitConfirmation(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const beneath = planBeneath(state);
  if (layer.kind !== 'confirm' || beneath?.status.kind !== 'planned' || state.mode.kind !== 'operate') {
    return withoutEffects(state);
  }
  const plan = planOf(beneath.status.plan.result);
  if (plan === null) return withoutEffects(state);
  const verdict = checkConfirmation(state, layer, plan);
  if (!verdict.confirmed) return withoutEffects(replaceTop(state, verdict.layer));
  return startRun(closeConfirmation(state), beneath, beneath.status.plan, plan, verdict.reason);
}

function startRun(
  state: ConsoleState,
  layer: PlanLayer,
  actionPlan: ActionPlan,
  plan: Plan,
  reason: string | null,
): Reduction {
  const following = rememberPendingAction(state, layer, actionPlan);
  const starting = withPlanStatus(following, layer.ticket, {kind: 'starting', plan: actionPlan});
  return withEffect(starting, {type: 'start-run', ticket: layer.ticket, plan, reason});
}

const planDialogs: ReadonlySet<string> = new Set([
  'actions',
  'choose',
  'field',
  'phases',
  'plan',
  'plan-step',
  'confirm',
]);

/** Called when the Runner has accepted the plan. Closes its dialogs and opens the run page. */
export function runAccepted(state: ConsoleState, ticket: number, runId: string): Reduction {
  const watched = topLayer(state);
  const stillThere = watched.kind === 'plan' && watched.ticket === ticket;
  const known = withEvidenceRun(state, ticket, runId);
  const closed = dropLayers(known, (layer) => planDialogs.has(layer.kind));
  return stillThere ? openRun(closed, runId) : attach(known, runId);
}

export function runDeclined(state: ConsoleState, ticket: number, error: ReadError): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'failed', error});
}

/** Opens the run page and follows the run log. */
export function openRun(state: ConsoleState, runId: string): Reduction {
  return attach(pushLayer(state, {kind: 'run', cursor: atStart, runId, follow: true}), runId);
}

/**
 * When the page of another run returns to the top, follows that run again. Otherwise the page would show, and act on,
 * the run that was followed last.
 */
export function followShownRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const isOfRun = layer.kind === 'run' || layer.kind === 'drill' || layer.kind === 'step' || layer.kind === 'commands';
  return isOfRun && state.run?.runId !== layer.runId ? attach(state, layer.runId) : withoutEffects(state);
}

/** Follows a run log. Only one run is followed at a time, and detaching from a run does not affect it. */
function attach(state: ConsoleState, runId: string): Reduction {
  if (state.run?.runId === runId && state.run.fault === null) return withoutEffects(state);
  return withEffect({...state, run: emptyRunView(runId)}, {type: 'attach-run', runId});
}

/** Requests the rollback plan of the displayed run. It needs confirmation like any other plan. */
export function undoRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'run' && layer.kind !== 'step' && layer.kind !== 'commands') return withoutEffects(state);
  if (isShownRunInProgress(state, layer.runId)) return withoutEffects(notify(state, 'notice.undo-later'));
  return requestPlan(state, {action: 'undo', input: {run: layer.runId}, overrides: []});
}

/** The followed run may differ from the run on the page, so the IDs are compared. */
function isShownRunInProgress({run}: ConsoleState, runId: string): boolean {
  return run !== null && run.runId === runId && isInProgress(run);
}

export function followed(state: ConsoleState, layer: LayerOf<'run'>): LayerOf<'run'> {
  const running = Object.entries(state.run?.steps ?? {}).findLast(([, step]) => step.state === 'running');
  const item = running === undefined ? layer.cursor.item : `step:${running[0]}`;
  return {...layer, follow: true, cursor: {...layer.cursor, item}};
}

export function askToCancel(state: ConsoleState): ConsoleState {
  const layer = topLayer(state);
  if ((layer.kind !== 'run' && layer.kind !== 'drill') || !isShownRunInProgress(state, layer.runId)) return state;
  if (state.mode.kind === 'watch') return notifyNeedsOperateMode(state);
  return pushLayer(state, {kind: 'cancel', cursor: atStart, runId: layer.runId});
}

/** An older orphaned run is only listed in the history, and is not announced at every start. */
const orphanNoticeMaxAgeMs = 24 * 60 * 60 * 1000;

/** When the console opens, offers to follow a run in progress, or announces a recent one whose Runner died. */
export function announceEarlierRun(state: ConsoleState, runs: readonly RunSummary[]): ConsoleState {
  const newest = [...runs].sort((a, b) => b.startedAt - a.startedAt);
  const running = newest.find((run) => run.state === 'running');
  const canOpenDialog = topLayer(state).kind === 'overview' && state.prompt === null && state.replay === null;
  if (running !== undefined) {
    return canOpenDialog ? pushLayer(state, {kind: 'attach', cursor: atStart, runId: running.runId}) : state;
  }
  const orphaned = newest.find((run) => run.state === 'orphaned' && state.now - run.startedAt < orphanNoticeMaxAgeMs);
  return orphaned === undefined ? state : notify(state, 'notice.orphaned', {run: orphaned.runId});
}

/** The title of a drill's plan (src/actions/drill.ts). The list of runs has nothing else that identifies a drill. */
const drillTitle = /^drill D\d+/;

/**
 * Opens the followed drill, or else the latest one. In that case its run log is followed first, and `showDrill` opens
 * the drill page.
 */
export function openDrill(state: ConsoleState): Reduction {
  const {run} = state;
  const newest = newestDrill(state.runs ?? []);
  if (topLayer(state).kind === 'drill') return withoutEffects(state);
  if (run?.drill != null && (newest === undefined || newest.state !== 'running' || newest.runId === run.runId)) {
    return withoutEffects(pushLayer(state, {kind: 'drill', cursor: atStart, runId: run.runId}));
  }
  return newest === undefined ? withoutEffects(notify(state, 'notice.no-drill')) : openRun(state, newest.runId);
}

/** Opens the drill page once the followed run turns out to be a drill. Esc then leads to the steps of the run. */
export function showDrill(state: ConsoleState, runId: string): ConsoleState {
  const layer = topLayer(state);
  const followed = layer.kind === 'run' && layer.runId === runId && layer.follow;
  return followed && state.run?.drill != null ? pushLayer(state, {kind: 'drill', cursor: atStart, runId}) : state;
}

function newestDrill(runs: readonly RunSummary[]): RunSummary | undefined {
  const drills = runs.filter(({title}) => drillTitle.test(String(title))).toSorted((a, b) => b.startedAt - a.startedAt);
  return drills.find(({state}) => state === 'running') ?? drills[0];
}
