// What a reducer returns: the next state, and the effects to perform. Effects are data, and perform-effects.ts executes
// them.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {Incident} from '../../base/core/incident.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {WorkloadQuery} from '../../base/core/workload.ts';
import type {AlertRecord} from './alert.ts';
import type {ConsoleState} from './console-state.ts';
import type {ReadingRef} from './layers.ts';
import type {LogSpan} from './logs.ts';

export type Reduction = {readonly state: ConsoleState; readonly effects: readonly Effect[]};

export function withoutEffects(state: ConsoleState): Reduction {
  return {state, effects: []};
}

export function withEffect(state: ConsoleState, ...effects: readonly Effect[]): Reduction {
  return {state, effects};
}

export type Effect =
  | {readonly type: 'refresh'}
  | {readonly type: 'plan-action'; readonly ticket: number; readonly request: ActionRequest}
  | {readonly type: 'abandon-plan'; readonly ticket: number}
  | {readonly type: 'start-run'; readonly ticket: number; readonly plan: Plan; readonly reason: string | null}
  | {readonly type: 'cancel-run'; readonly runId: string}
  | {readonly type: 'attach-run'; readonly runId: string}
  | {readonly type: 'detach-run'}
  | {readonly type: 'list-runs'}
  | {readonly type: 'read-incidents'}
  | {readonly type: 'read-line'; readonly line: string}
  | {readonly type: 'complete-line'; readonly line: string}
  | {readonly type: 'keep-line'; readonly line: string}
  | {readonly type: 'keep-alert'; readonly record: AlertRecord}
  | {readonly type: 'keep-incident'; readonly incident: Incident}
  | {readonly type: 'ring'; readonly text: string}
  | {readonly type: 'enter-site'; readonly name: string}
  /** Fetches the commands and raw output behind a reading. */
  | {readonly type: 'recall'; readonly about: ReadingRef}
  | {readonly type: 'replay'; readonly control: ReplayControl}
  | {readonly type: 'save-ticket'}
  | {readonly type: 'follow-logs'; readonly span: LogSpan}
  | {readonly type: 'close-logs'}
  /** A null query stops the polling. `isUrgent` means that the page must not wait for the pause between two queries. */
  | {readonly type: 'follow-workload'; readonly query: WorkloadQuery | null; readonly isUrgent: boolean}
  /** Hands the terminal to a command of this program, and returns to the console afterwards. */
  | {readonly type: 'run-in-terminal'; readonly words: readonly string[]}
  | {readonly type: 'redraw'}
  | {readonly type: 'quit'};

export const replayControls = ['pause', 'back', 'forward', 'earlier', 'later', 'faster', 'slower'] as const;

export type ReplayControl = (typeof replayControls)[number];
