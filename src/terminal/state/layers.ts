// The stack of open pages and dialogs. The top layer is drawn and receives the keys, and Esc returns to the one below.
// The overview at the bottom is never closed.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Instant, ReadError} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import type {JobFileName} from '../../base/core/workload.ts';
import type {TableTopic} from '../../base/text/table-pages.ts';
import type {LogFilter} from './log-filter.ts';
import type {ActionPlan, PhaseRange, PlanStage} from './summaries.ts';

/**
 * The cursor of a layer. In a list it is the key of an item, so that it follows the item when a refresh reorders the
 * list. In a text it is the first visible line. In a table, column 0 selects the whole row and column 1 the first
 * controller.
 */
export type Cursor = {
  readonly item: string | null;
  readonly line: number;
  readonly column: number;
  /** The filter that was typed after `/`. An empty one matches everything. */
  readonly filter: string;
  /** How often `s` was pressed, which selects the sort order. */
  readonly order: number;
};

export const atStart: Cursor = {item: null, line: 0, column: 0, filter: '', order: 0};

/** Identifies the reading of one probe, on one controller or for the whole cluster. */
export type ReadingRef = {readonly probe: ProbeId; readonly host: HostName | 'cluster'; readonly service: ServiceId};

export type PlanStatus =
  | {readonly kind: 'planning'; readonly stage: PlanStage; readonly since: Instant}
  | {readonly kind: 'planned'; readonly plan: ActionPlan; readonly since: Instant}
  | {readonly kind: 'failed'; readonly error: ReadError}
  | {readonly kind: 'starting'; readonly plan: ActionPlan};

export type PlanLayer = {
  readonly kind: 'plan';
  readonly cursor: Cursor;
  /** Matches a planning result to its dialog, so that a late result for a closed dialog is ignored. */
  readonly ticket: number;
  readonly request: ActionRequest;
  readonly status: PlanStatus;
  /** How often evidence has already been collected for this request. */
  readonly round: number;
  /** Also list the steps that would change nothing. They are hidden by default. */
  readonly showSame: boolean;
};

export type ConfirmLayer = {
  readonly kind: 'confirm';
  readonly cursor: Cursor;
  readonly field: 'name' | 'reason';
  readonly name: string;
  readonly reason: string;
  /** The field that made the last Enter fail. */
  readonly fault: 'name' | 'reason' | null;
};

/** The prompt for one text or number option of an action. */
export type FieldLayer = {
  readonly kind: 'field';
  readonly cursor: Cursor;
  readonly request: ActionRequest;
  readonly field: number;
  readonly text: string;
  /** The last Enter was rejected because the value is missing or invalid. */
  readonly fault: boolean;
};

/** The dialog that prompts for the comment of an acknowledgement. */
export type AcknowledgeLayer = {
  readonly kind: 'acknowledge';
  readonly cursor: Cursor;
  readonly alert: string;
  /** The time of the latest judgement when the dialog opened. Later alerts are not acknowledged. */
  readonly since: Instant;
  readonly text: string;
  /** The last Enter was rejected because the comment is empty. */
  readonly fault: boolean;
};

export type LogsLayer = {
  readonly kind: 'logs';
  readonly cursor: Cursor;
  /** The lines at the moment the log was paused, or null while it follows new lines. */
  readonly held: readonly LogLine[] | null;
  readonly filter: LogFilter;
  readonly wrapped: boolean;
};

export type JobsLayer = {
  readonly kind: 'jobs';
  readonly cursor: Cursor;
  /** Null shows the queue. A number shows the jobs that finished in that many days. */
  readonly days: number | null;
  /** The keys of the items that the operator has selected for an action. */
  readonly marked: ReadonlySet<string>;
};

export type NodesLayer = {
  readonly kind: 'nodes';
  readonly cursor: Cursor;
  readonly isGrid: boolean;
  readonly marked: ReadonlySet<string>;
};

export type JobLayer = {
  readonly kind: 'job';
  readonly cursor: Cursor;
  readonly id: string;
  readonly file: JobFileName;
  /** The view stays at the end of a growing file. */
  readonly follow: boolean;
};

export type WorkloadListLayer =
  | JobsLayer
  | NodesLayer
  | {readonly kind: 'slurm-table'; readonly cursor: Cursor; readonly topic: TableTopic};

export type Layer =
  | WorkloadListLayer
  | JobLayer
  | {readonly kind: 'overview'; readonly cursor: Cursor}
  | {readonly kind: 'service'; readonly cursor: Cursor; readonly service: ServiceId}
  | {readonly kind: 'controller'; readonly cursor: Cursor; readonly host: HostName}
  | {readonly kind: 'evidence'; readonly cursor: Cursor; readonly finding: Finding}
  | {readonly kind: 'reading'; readonly cursor: Cursor; readonly about: ReadingRef}
  | {readonly kind: 'runs'; readonly cursor: Cursor}
  | {readonly kind: 'events'; readonly cursor: Cursor}
  | {readonly kind: 'incidents'; readonly cursor: Cursor}
  /** One incident: its current findings and its report. */
  | {readonly kind: 'incident'; readonly cursor: Cursor; readonly id: string}
  | {readonly kind: 'sites'; readonly cursor: Cursor}
  | AcknowledgeLayer
  | {readonly kind: 'run'; readonly cursor: Cursor; readonly runId: string; readonly follow: boolean}
  /** A drill in progress, with one timeline per service. */
  | {readonly kind: 'drill'; readonly cursor: Cursor; readonly runId: string}
  | {readonly kind: 'step'; readonly cursor: Cursor; readonly runId: string; readonly step: string}
  | {readonly kind: 'help'; readonly cursor: Cursor}
  | LogsLayer
  /** The prompt for the log filter, which applies while it is typed. Esc restores `before`. */
  | {readonly kind: 'log-filter'; readonly cursor: Cursor; readonly before: string}
  | {
      readonly kind: 'actions';
      readonly cursor: Cursor;
      /** What the cursor was on when the menu was opened. */
      readonly service: ServiceId | null;
      readonly host: HostName | null;
    }
  | {readonly kind: 'choose'; readonly cursor: Cursor; readonly request: ActionRequest; readonly field: number}
  | FieldLayer
  | {readonly kind: 'phases'; readonly cursor: Cursor; readonly range: PhaseRange}
  | PlanLayer
  | {readonly kind: 'plan-step'; readonly cursor: Cursor; readonly step: string}
  | ConfirmLayer
  | {readonly kind: 'operate'; readonly cursor: Cursor}
  /** Offers to follow a run that is already in progress when the console opens. */
  | {readonly kind: 'attach'; readonly cursor: Cursor; readonly runId: string}
  /** The commands that a run executed, and which of them can be rolled back. */
  | {readonly kind: 'commands'; readonly cursor: Cursor; readonly runId: string}
  | {readonly kind: 'cancel'; readonly cursor: Cursor; readonly runId: string}
  | {readonly kind: 'quit'; readonly cursor: Cursor; readonly runId: string};

export type LayerOf<Kind extends Layer['kind']> = Extract<Layer, {kind: Kind}>;

/** The pages that can be opened by name after `:`. */
export const pageNames = [
  'overview',
  'runs',
  'events',
  'incidents',
  'sites',
  'help',
  'actions',
  'phases',
  'logs',
  'drill',
] as const;

export type PageName = (typeof pageNames)[number];
