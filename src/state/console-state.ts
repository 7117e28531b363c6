// The console's state, the events that change it, and what a reducer returns.

import type {ActionRequest} from '../core/action-form.ts';
import type {Exchange} from '../core/argv.ts';
import type {CommandId} from '../core/command.ts';
import type {LogLine} from '../core/facts/host.ts';
import type {CellLevel} from '../core/finding.ts';
import type {Incident} from '../core/incident.ts';
import type {Language, Message, Params, Text} from '../core/message.ts';
import type {Plan} from '../core/plan.ts';
import type {Instant, ReadError} from '../core/reading.ts';
import type {RunEvent} from '../core/run-event.ts';
import type {HostName} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import type {Judgement, VipLocation} from '../core/verdict.ts';
import type {UiTextId} from '../text/console.ts';
import type {Alert, AlertRecord, Rung} from './alerts.ts';
import type {ActionPlan, ConsoleSummary, PlanStage, RunSummary} from './console-deps.ts';
import type {FeedEntry} from './feed.ts';
import {atStart, type Layer, type ReadingRef} from './layers.ts';
import type {LineMeaning} from './line-meaning.ts';
import {type LogSpan, type Logs, noLogs} from './logs.ts';
import type {OpenQuestion} from './reduce-plan.ts';
import type {Prompt} from './reduce-text.ts';
import type {ReplayControl, ReplayView, ReplayWorld} from './replay.ts';
import type {RunView} from './run-view.ts';
import {type AllSeries, noSeries} from './series.ts';

/** Read-only is the absence of an operator, not this; the mode only says what the console offers. */
export type Mode =
  | {readonly kind: 'watch'; readonly locked: boolean}
  | {readonly kind: 'operate'; readonly lastKeyAt: Instant};

/** One line for the operator that goes away by itself. */
export type Notice = {readonly text: UiTextId; readonly params: Params; readonly until: Instant};

export type ConsoleState = {
  readonly summary: ConsoleSummary;
  readonly language: Language;
  readonly size: {readonly columns: number; readonly rows: number};
  /** Moves with every tick and every key, never by itself. */
  readonly now: Instant;
  readonly startedAt: Instant;
  readonly zoneOffsetMinutes: number;
  /** null until the first answers. */
  readonly judgement: Judgement | null;
  /** What was judged: the facts behind the verdicts. null until the first answers, and where a recording left it out. */
  readonly snapshot: Snapshot | null;
  /**
   * The same, renewed every few seconds or when a verdict changes: what a wide overview shows beside the verdicts need not be
   * compared with every answer that comes in.
   */
  readonly calm: Snapshot | null;
  /** How figures went lately, for sparklines and trends; of fixed size. */
  readonly series: AllSeries;
  /** The conversation behind the reading whose evidence is open. */
  readonly recalled: {readonly about: ReadingRef; readonly exchanges: readonly Exchange[]} | null;
  /** What each cell said when it was last seen, by `service@host`: shown dim while it is lost. */
  readonly lastWords: Readonly<Record<string, Message>>;
  readonly mode: Mode;
  /** When `y` was last pressed, whatever it answered; null: not yet. */
  readonly yesAt: Instant | null;
  /** Never empty; the last one is on top. */
  readonly layers: readonly Layer[];
  /** Newest first, at most `feedLimit`. */
  readonly feed: readonly FeedEntry[];
  /** The run that is attached; kept while its layers are open. */
  readonly run: RunView | null;
  readonly runs: readonly RunSummary[] | null;
  /** An action that wanted evidence first, while a run collects it. */
  readonly question: OpenQuestion | null;
  /** What is being typed at the bottom, over the page; null: nothing. */
  readonly prompt: Prompt | null;
  /** Characters of what is being typed that stand after the caret. */
  readonly afterCaret: number;
  /** Command lines, newest first. */
  readonly history: readonly string[];
  /** Newest first, at most `alertLimit`. */
  readonly alerts: readonly Alert[];
  /** Newest first, those of earlier consoles too. */
  readonly incidents: readonly Incident[];
  readonly rung: Rung | null;
  /** All clusters of this console, in the order of the command line; one where it watches one. */
  readonly sites: readonly SiteSummary[];
  readonly notice: Notice | null;
  /** Controllers whose changes are not told at once, only found by polling, and why; absent: heard, or not tried yet. */
  readonly unheard: Readonly<Record<HostName, Text>>;
  /** Set while a recording is played. */
  readonly replay: ReplayView | null;
  /** Kept while the log's page is open. */
  readonly logs: Logs;
  readonly nextTicket: number;
  /** Counts redraws and retries asked for, so that a broken pane is mounted anew. */
  readonly drawing: number;
};

/** How old the calm snapshot may get. */
export const calmMs = 10_000;
export const feedLimit = 500;
export const operateLapseMs = 15 * 60 * 1000;
export const noticeMs = 8000;

export type InitialState = {
  readonly summary: ConsoleSummary;
  readonly language: Language;
  readonly size: {readonly columns: number; readonly rows: number};
  readonly now: Instant;
  readonly zoneOffsetMinutes: number;
  readonly mode: 'watch' | 'operate' | 'watch-only';
  readonly history?: readonly string[];
  readonly alerts?: readonly Alert[];
  readonly incidents?: readonly Incident[];
};

export function initialState(given: InitialState): ConsoleState {
  return {
    summary: given.summary,
    language: given.language,
    size: given.size,
    now: given.now,
    startedAt: given.now,
    zoneOffsetMinutes: given.zoneOffsetMinutes,
    judgement: null,
    snapshot: null,
    calm: null,
    series: noSeries,
    recalled: null,
    lastWords: {},
    mode:
      given.mode === 'operate'
        ? {kind: 'operate', lastKeyAt: given.now}
        : {kind: 'watch', locked: given.mode === 'watch-only'},
    yesAt: null,
    layers: [{kind: 'overview', cursor: atStart}],
    feed: [],
    run: null,
    runs: null,
    question: null,
    prompt: null,
    afterCaret: 0,
    history: given.history ?? [],
    alerts: given.alerts ?? [],
    incidents: given.incidents ?? [],
    rung: null,
    sites: [],
    notice: null,
    unheard: {},
    replay: null,
    logs: noLogs,
    nextTicket: 1,
    drawing: 0,
  };
}

/** The layer that is drawn and gets the keys. */
export function topLayer(state: ConsoleState): Layer {
  return state.layers.at(-1) ?? {kind: 'overview', cursor: atStart};
}

// The clusters that one console watches, one line each: what an operator of several wants to know first.

export type SiteSummary = {
  readonly name: string;
  /** null until its first answers. */
  readonly level: CellLevel | null;
  readonly tolerance: number | null;
  /** null until its first answers. */
  readonly vip: VipLocation | null;
  /** When it was last judged; null: not yet. */
  readonly at: Instant | null;
  readonly openAlerts: number;
  /** The run that is going on there, started from this machine. */
  readonly runId: string | null;
  readonly operating: boolean;
};

// Everything that can happen to the console, as data. A recorded list of these replays what an operator saw.

/** How far the top layer can go; known to who lays it out, so it comes with the command. */
export type Extent = {
  /** Keys of the items that the cursor can stand on, in order; null for a text, which is scrolled by lines. */
  readonly items: readonly string[] | null;
  /** The last line at which a text may begin. */
  readonly last: number;
  /** Lines of a page. */
  readonly page: number;
};

export type ConsoleEvent =
  /** The snapshot that was judged holds 64-bit seqnos as bigint. A recording may leave it out: screens then show less. */
  | {readonly type: 'judged'; readonly judgement: Judgement; readonly snapshot?: Snapshot}
  | {readonly type: 'recalled'; readonly about: ReadingRef; readonly exchanges: readonly Exchange[]}
  /** A controller's change streams are open, or were lost: then it is only polled. */
  | {
      readonly type: 'heard';
      readonly at: Instant;
      readonly host: HostName;
      readonly open: boolean;
      readonly why: Text | null;
    }
  /** A recording is at another moment. `rewound`: an earlier one. */
  | {
      readonly type: 'replayed';
      readonly view: ReplayView;
      readonly world: ReplayWorld;
      readonly rewound: boolean;
    }
  | {readonly type: 'logged'; readonly lines: readonly LogLine[]}
  | {readonly type: 'log-source'; readonly host: HostName; readonly open: boolean; readonly why: Text | null}
  | {readonly type: 'ticket-saved'; readonly path: string}
  | {readonly type: 'tick'; readonly at: Instant; readonly zoneOffsetMinutes: number}
  | {readonly type: 'resized'; readonly columns: number; readonly rows: number}
  | {readonly type: 'command'; readonly id: CommandId; readonly at: Instant; readonly extent: Extent}
  | {readonly type: 'typed'; readonly text: string; readonly at: Instant}
  | {readonly type: 'pasted'; readonly text: string; readonly at: Instant}
  | {readonly type: 'plan-progress'; readonly ticket: number; readonly stage: PlanStage}
  | {readonly type: 'planned'; readonly at: Instant; readonly ticket: number; readonly plan: ActionPlan}
  | {readonly type: 'plan-failed'; readonly ticket: number; readonly error: ReadError}
  | {readonly type: 'run-accepted'; readonly ticket: number; readonly runId: string}
  | {readonly type: 'run-declined'; readonly ticket: number; readonly error: ReadError}
  | {readonly type: 'runs-listed'; readonly runs: readonly RunSummary[]}
  | {readonly type: 'run-event'; readonly runId: string; readonly event: RunEvent}
  | {readonly type: 'run-lost'; readonly runId: string; readonly error: ReadError}
  | {readonly type: 'line-read'; readonly line: string; readonly meaning: LineMeaning}
  | {readonly type: 'completed'; readonly text: string; readonly candidates: readonly string[]}
  | {readonly type: 'sites-seen'; readonly sites: readonly SiteSummary[]}
  | {readonly type: 'failed'; readonly error: ReadError};

/** What the operator does is shown at once; what the cluster does may be gathered up. */
export function isUrgent(event: ConsoleEvent): boolean {
  if (event.type === 'replayed') return !event.view.playing;
  return !['judged', 'heard', 'logged', 'log-source', 'tick', 'run-event', 'runs-listed', 'sites-seen'].includes(
    event.type,
  );
}

// What the reducer returns: the next state, and what is to be done in the world.

export type Reduction = {readonly state: ConsoleState; readonly effects: readonly Effect[]};

export function settled(state: ConsoleState): Reduction {
  return {state, effects: []};
}

export function withEffect(state: ConsoleState, ...effects: readonly Effect[]): Reduction {
  return {state, effects};
}

/** Shows one line for a few seconds or until the next key. */
export function notify(state: ConsoleState, text: UiTextId, params: Params = {}): ConsoleState {
  return {...state, notice: {text, params, until: state.now + noticeMs}};
}

/** Adds to the feed: newest first, bounded. */
export function withFeed(state: ConsoleState, entries: readonly FeedEntry[]): ConsoleState {
  if (entries.length === 0) return state;
  return {...state, feed: [...[...entries].reverse(), ...state.feed].slice(0, feedLimit)};
}

// Effects: what the reducer wants done in the world, as data. Performing them is perform-effects.ts's business.

export type Effect =
  | {readonly type: 'refresh'}
  | {readonly type: 'plan-action'; readonly ticket: number; readonly request: ActionRequest}
  | {readonly type: 'abandon-plan'; readonly ticket: number}
  | {readonly type: 'start-run'; readonly ticket: number; readonly plan: Plan; readonly reason: string | null}
  | {readonly type: 'cancel-run'; readonly runId: string}
  | {readonly type: 'attach-run'; readonly runId: string}
  | {readonly type: 'detach-run'}
  | {readonly type: 'list-runs'}
  | {readonly type: 'read-line'; readonly line: string}
  | {readonly type: 'complete-line'; readonly line: string}
  | {readonly type: 'keep-line'; readonly line: string}
  | {readonly type: 'keep-alert'; readonly record: AlertRecord}
  | {readonly type: 'keep-incident'; readonly incident: Incident}
  | {readonly type: 'ring'; readonly text: string}
  | {readonly type: 'enter-site'; readonly name: string}
  /** What was asked for a reading and what came back, word by word. */
  | {readonly type: 'recall'; readonly about: ReadingRef}
  | {readonly type: 'replay'; readonly control: ReplayControl}
  | {readonly type: 'save-ticket'}
  | {readonly type: 'follow-logs'; readonly span: LogSpan}
  | {readonly type: 'close-logs'}
  | {readonly type: 'redraw'}
  | {readonly type: 'quit'};
