// The state of the console, and its initial value.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {Incident} from '../../base/core/incident.ts';
import type {CellLevel} from '../../base/core/level.ts';
import type {Language, Message, Params, Text} from '../../base/core/message.ts';
import type {CommandExchange} from '../../base/core/read-command.ts';
import type {Instant, ReadError} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {VipLocation} from '../../base/core/vip-location.ts';
import type {WorkloadData} from '../../base/core/workload.ts';
import type {UiTextId} from '../../base/text/console.ts';
import type {Alert, LastBell} from './alert.ts';
import type {FeedEntry} from './feed.ts';
import {atStart, type Layer, type ReadingRef} from './layers.ts';
import {type Logs, noLogs} from './logs.ts';
import type {RunView} from './run-view.ts';
import {type AllSeries, noSeries} from './series.ts';
import type {ConsoleSummary, RunSummary} from './summaries.ts';

/** The mode only decides what the console offers. Read-only access is enforced by the absence of an `Operator`. */
export type Mode =
  | {readonly kind: 'watch'; readonly locked: boolean}
  | {readonly kind: 'operate'; readonly lastKeyAt: Instant};

/** A one-line message that disappears automatically. */
export type Notice = {readonly text: UiTextId; readonly params: Params; readonly until: Instant};

export type ConsoleState = {
  readonly summary: ConsoleSummary;
  readonly language: Language;
  readonly size: {readonly columns: number; readonly rows: number};
  /** Updated by every tick and key press. Reducers and views never read the clock. */
  readonly now: Instant;
  readonly startedAt: Instant;
  readonly zoneOffsetMinutes: number;
  /** Null until the first probe results arrive. */
  readonly judgement: Judgement | null;
  /** The readings behind the judgement. Null until the first results arrive, and if a recording omits them. */
  readonly snapshot: Snapshot | null;
  /**
   * A copy of the snapshot that is updated only every few seconds or when the health changes. The wide overview draws
   * its details from it, so that it is not compared again after every probe result.
   */
  readonly calm: Snapshot | null;
  /** The recent history of measurements, for sparklines and trends. Its size is bounded. */
  readonly series: AllSeries;
  /** The commands and raw output of the probe whose details are open. */
  readonly recalled: {readonly about: ReadingRef; readonly exchanges: readonly CommandExchange[]} | null;
  /** The last known label of each cell, by `service@host`. It is shown dimmed while the probe fails. */
  readonly lastLabels: Readonly<Record<string, Message>>;
  readonly mode: Mode;
  /** When `y` was last pressed in any dialog, or null. */
  readonly yesAt: Instant | null;
  /** Never empty; the last one is on top. */
  readonly layers: readonly Layer[];
  /** Newest first, at most `feedLimit`. */
  readonly feed: readonly FeedEntry[];
  /** The run that is being followed. It is kept while its layers are open. */
  readonly run: RunView | null;
  readonly runs: readonly RunSummary[] | null;
  /** An action that waits for a run to collect the evidence it needs. */
  readonly question: PendingAction | null;
  /** The command or filter prompt on the bottom line, or null if it is closed. */
  readonly prompt: Prompt | null;
  /** The number of characters after the caret in the text being edited. */
  readonly afterCaret: number;
  /** Command lines, newest first. */
  readonly history: readonly string[];
  /** Newest first, at most `alertLimit`. */
  readonly alerts: readonly Alert[];
  /** Newest first, including incidents from earlier console sessions. */
  readonly incidents: readonly Incident[];
  /** The incidents that the controllers have recorded. They are read whenever the list of incidents is opened. */
  readonly clusterIncidents: readonly Incident[];
  readonly rung: LastBell | null;
  /** All clusters that this console watches, in command-line order. */
  readonly sites: readonly SiteSummary[];
  readonly notice: Notice | null;
  /** Controllers whose event streams are down, with the reason. Their changes are detected only by polling. */
  readonly unheard: Readonly<Record<HostName, Text>>;
  /** Set while a recording is played. */
  readonly replay: ReplayView | null;
  /** Kept while the log's page is open. */
  readonly logs: Logs;
  /** The results for the open pages of jobs and nodes, by query. */
  readonly workload: Workload;
  readonly nextTicket: number;
  /** Counts requested redraws and retries, so that a pane that failed is mounted again. */
  readonly drawing: number;
};

/** The maximum age of `ConsoleState.calm`. */
export const calmSnapshotMaxAgeMs = 10_000;
export const feedLimit = 500;
export const operateModeTimeoutMs = 15 * 60 * 1000;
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
    lastLabels: {},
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
    clusterIncidents: [],
    rung: null,
    sites: [],
    notice: null,
    unheard: {},
    replay: null,
    logs: noLogs,
    workload: {},
    nextTicket: 1,
    drawing: 0,
  };
}

/** The layer that is drawn and gets the keys. */
export function topLayer(state: ConsoleState): Layer {
  return state.layers.at(-1) ?? {kind: 'overview', cursor: atStart};
}

/** One line in the list of clusters. */
export type SiteSummary = {
  readonly name: string;
  /** Null until the first probe results arrive. */
  readonly level: CellLevel | null;
  readonly tolerance: number | null;
  /** Null until the first probe results arrive. */
  readonly vip: VipLocation | null;
  /** The time of the latest judgement, or null. */
  readonly at: Instant | null;
  readonly openAlerts: number;
  /** A run in progress on that cluster that was started from this host. */
  readonly runId: string | null;
  readonly operating: boolean;
};

/** Shows one line for a few seconds or until the next key. */
export function notify(state: ConsoleState, text: UiTextId, params: Params = {}): ConsoleState {
  return {...state, notice: {text, params, until: state.now + noticeMs}};
}

/** Adds entries to the event feed, which is bounded and has the newest entry first. */
export function withFeed(state: ConsoleState, entries: readonly FeedEntry[]): ConsoleState {
  if (entries.length === 0) return state;
  return {...state, feed: [...[...entries].reverse(), ...state.feed].slice(0, feedLimit)};
}

export function pushLayer(state: ConsoleState, layer: Layer): ConsoleState {
  return {...state, layers: [...state.layers, layer]};
}

export function popLayer(state: ConsoleState): ConsoleState {
  return state.layers.length > 1 ? {...state, layers: state.layers.slice(0, -1)} : state;
}

export function replaceTop(state: ConsoleState, layer: Layer): ConsoleState {
  return {...state, layers: [...state.layers.slice(0, -1), layer]};
}

/** Closes every layer for which `drop` returns true, except the overview. */
export function dropLayers(state: ConsoleState, drop: (layer: Layer) => boolean): ConsoleState {
  return {...state, layers: state.layers.filter((layer) => layer.kind === 'overview' || !drop(layer))};
}

/** Replaces all open pages with this one, so that moving between services does not deepen the stack. */
export function openPage(state: ConsoleState, layer: Layer): ConsoleState {
  return {...state, layers: [...state.layers.slice(0, 1), layer]};
}

export type Prompt =
  | {
      readonly kind: 'command';
      readonly text: string;
      /** The position in the history. 0 is the newest line, and -1 is the line being typed. */
      readonly past: number;
      /** What was typed before the operator started to browse the history. */
      readonly draft: string;
      /** The candidates of an ambiguous Tab completion. */
      readonly candidates: readonly string[];
      /** Why the last line was rejected. */
      readonly fault: Text | null;
    }
  | {readonly kind: 'filter'; readonly text: string; readonly before: string};

export type ReplayMark = {readonly at: Instant; readonly level: CellLevel};

export type ReplayView = {
  readonly from: Instant;
  readonly until: Instant;
  /** Rounded to whole seconds, so that an otherwise still screen is drawn at most once a second. */
  readonly at: Instant;
  readonly speed: number;
  readonly playing: boolean;
  /** The times at which something changed. */
  readonly marks: readonly ReplayMark[];
};

/** After a failed query, the last result stays visible together with the error. */
export type WorkloadReading = {
  readonly last: {readonly data: WorkloadData; readonly at: Instant} | null;
  readonly error: ReadError | null;
};

export type Workload = Readonly<Record<string, WorkloadReading>>;

export type PendingAction = {
  readonly request: ActionRequest;
  /** The ticket of the dialog whose plan collects the evidence. */
  readonly ticket: number;
  /** Null until the Runner has accepted the plan. */
  readonly runId: string | null;
  readonly round: number;
};
