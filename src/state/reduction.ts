// What the reducer returns: the next state, and what is to be done in the world.

import type {ActionRequest} from '../core/action-offer.ts';
import type {FindingParams} from '../core/finding.ts';
import type {Incident} from '../core/incident.ts';
import type {Plan} from '../core/plan.ts';
import type {UiTextId} from '../text/console.ts';
import type {AlertRecord} from './alerts.ts';
import {type ConsoleState, feedLimit, noticeMs} from './console-state.ts';
import type {FeedEntry} from './feed.ts';
import type {ReadingRef} from './layers.ts';
import type {LogSpan} from './logs.ts';
import type {ReplayControl} from './replay.ts';

export type Reduction = {readonly state: ConsoleState; readonly effects: readonly Effect[]};

export function settled(state: ConsoleState): Reduction {
  return {state, effects: []};
}

export function withEffect(state: ConsoleState, ...effects: readonly Effect[]): Reduction {
  return {state, effects};
}

/** Shows one line for a few seconds or until the next key. */
export function notify(state: ConsoleState, text: UiTextId, params: FindingParams = {}): ConsoleState {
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
