// Every event that the console can receive, as data. A recorded list of them replays what an operator saw.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {CommandId} from '../../base/core/command.ts';
import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {Incident} from '../../base/core/incident.ts';
import type {Text} from '../../base/core/message.ts';
import type {CommandExchange} from '../../base/core/read-command.ts';
import type {Instant, ReadError} from '../../base/core/reading.ts';
import type {RunEvent} from '../../base/core/run-event.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import type {ReplayView, SiteSummary} from './console-state.ts';
import type {PageName, ReadingRef} from './layers.ts';
import type {ReplayWorld} from './replay.ts';
import type {ActionPlan, PlanStage, RunSummary} from './summaries.ts';
import type {WorkloadTab} from './workload-tabs.ts';

/** The range in which the cursor of the top layer can move. Only the view knows it, so it comes with the command. */
export type Extent = {
  /** The keys of the selectable items, in order. Null for a text that is scrolled by lines. */
  readonly items: readonly string[] | null;
  /** The largest scroll offset of a text. */
  readonly last: number;
  /** The number of lines that Page Up and Page Down move. */
  readonly page: number;
  /** In a grid, the number of items that Up and Down move. */
  readonly perRow?: number;
};

export type ConsoleEvent =
  /** The snapshot holds 64-bit seqnos as bigint. A recording may omit it, and the pages then show less detail. */
  | {readonly type: 'judged'; readonly judgement: Judgement; readonly snapshot?: Snapshot}
  | {readonly type: 'recalled'; readonly about: ReadingRef; readonly exchanges: readonly CommandExchange[]}
  /** A controller's event streams opened or closed. While they are closed, it is only polled. */
  | {
      readonly type: 'heard';
      readonly at: Instant;
      readonly host: HostName;
      readonly open: boolean;
      readonly why: Text | null;
    }
  /** The replay moved to another time. `rewound` means an earlier one. */
  | {
      readonly type: 'replayed';
      readonly view: ReplayView;
      readonly world: ReplayWorld;
      readonly rewound: boolean;
    }
  | {readonly type: 'logged'; readonly lines: readonly LogLine[]}
  | {readonly type: 'log-source'; readonly host: HostName; readonly open: boolean; readonly why: Text | null}
  | {readonly type: 'workload-read'; readonly query: WorkloadQuery; readonly data: WorkloadData; readonly at: Instant}
  | {readonly type: 'workload-failed'; readonly query: WorkloadQuery; readonly error: ReadError}
  | {readonly type: 'incidents-read'; readonly incidents: readonly Incident[]; readonly problems: readonly Text[]}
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

/** The operator's input is drawn immediately. Updates from the cluster may be batched. */
export function isUrgent(event: ConsoleEvent): boolean {
  if (event.type === 'replayed') return !event.view.playing;
  return !['judged', 'heard', 'logged', 'log-source', 'tick', 'run-event', 'runs-listed', 'sites-seen'].includes(
    event.type,
  );
}

export type LineMeaning =
  | {readonly kind: 'page'; readonly page: PageName}
  | {readonly kind: 'service'; readonly service: ServiceId}
  | {readonly kind: 'controller'; readonly host: HostName}
  /** An action with the options that the line gives. */
  | {readonly kind: 'plan'; readonly request: ActionRequest}
  | {readonly kind: 'begin'; readonly action: string}
  | {readonly kind: 'run'; readonly runId: string}
  | {readonly kind: 'mode'; readonly mode: 'watch' | 'operate'}
  | {readonly kind: 'refresh'}
  | {readonly kind: 'quit'}
  /** A page of jobs or nodes, with the filter that the options describe. */
  | {readonly kind: 'workload'; readonly tab: WorkloadTab; readonly filter: string; readonly days?: number}
  | {readonly kind: 'job'; readonly id: string}
  /** A command that has neither a page nor a dialog in the console. */
  | {readonly kind: 'terminal'; readonly words: readonly string[]; readonly isReadOnly: boolean}
  | {readonly kind: 'wrong'; readonly what: Text};
