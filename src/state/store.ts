// Holds the state, runs the reducer, and notifies the screen at a limited rate.

import type {Judgement} from '../core/verdict.ts';
import {type ConsoleEvent, type ConsoleState, type Effect, isUrgent, topLayer} from './console-state.ts';
import {displayedAge} from './last-seen.ts';
import {reduce} from './reduce.ts';

export type Store = {
  /** The state of the last notification. It is stable between notifications, as React requires. */
  shown(): ConsoleState;
  /** The newest state, which may not have been drawn yet. */
  current(): ConsoleState;
  dispatch(event: ConsoleEvent): void;
  subscribe(listener: () => void): () => void;
  /** Cancels a pending notification. */
  close(): void;
};

export type StoreOptions = {
  readonly initial: ConsoleState;
  perform(effect: Effect): void;
  /** Receives every event before the reducer does. */
  observe?(event: ConsoleEvent): void;
  /** True while the terminal is not accepting output. Nothing is drawn during that time. */
  readonly isStalled?: () => boolean;
};

/** Updates from the cluster are drawn at most four times a second. */
export const minUpdateIntervalMs = 250;

export function createStore(options: StoreOptions): Store {
  let current = options.initial;
  let shown = options.initial;
  let timer: NodeJS.Timeout | undefined;
  let notifiedAt = Number.NEGATIVE_INFINITY;
  const listeners = new Set<() => void>();

  const notifyListeners = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (options.isStalled?.() === true) {
      scheduleNotification(minUpdateIntervalMs);
      return;
    }
    notifiedAt = performance.now();
    shown = current;
    for (const listener of listeners) listener();
  };

  const scheduleNotification = (delay: number): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (isVisibleChange(shown, current)) notifyListeners();
    }, delay);
  };

  return {
    shown: () => shown,
    current: () => current,
    dispatch(event) {
      options.observe?.(event);
      const {state, effects} = reduce(current, event);
      current = state;
      for (const effect of effects) options.perform(effect);
      if (isUrgent(event)) notifyListeners();
      else if (isVisibleChange(shown, current)) {
        scheduleNotification(Math.max(0, minUpdateIntervalMs - (performance.now() - notifiedAt)));
      }
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => clearTimeout(timer),
  };
}

/** Deep equality of JSON-like data. Keys in `ignored` are not compared, at any depth. */
export function sameValue(a: unknown, b: unknown, ignored: ReadonlySet<string>): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    return a.every((item, index) => sameValue(item, b[index], ignored));
  }
  const keys = Object.keys(a).filter((key) => !ignored.has(key));
  const other = Object.keys(b).filter((key) => !ignored.has(key));
  if (keys.length !== other.length) return false;
  const [left, right] = [new Map(Object.entries(a)), new Map(Object.entries(b))];
  return keys.every((key) => right.has(key) && sameValue(left.get(key), right.get(key), ignored));
}

/** From this width on, the overview also shows facts. */
export const wideColumns = 140;

/** The raw output changes with every probe (times, counters), so it is only redrawn along with another change. */
const invisibleKeys: ReadonlySet<string> = new Set(['evidence']);
/** A successful reading shows no age until it is stale (last-seen.ts), so its time is invisible too. */
const invisibleKeysWithFacts: ReadonlySet<string> = new Set(['evidence', 'at']);
const invisibleKeysWithoutFacts: ReadonlySet<string> = new Set(['evidence', 'at', 'facts']);

function isVisibleChange(before: ConsoleState, after: ConsoleState): boolean {
  if (!sameApartFromData(before, after)) return true;
  if (dependsOnTime(after) && before.now !== after.now) return true;
  if (before.run !== after.run && runIsShown(after)) return true;
  if (before.logs !== after.logs && isLogShown(after)) return true;
  if (!sameValue(before.runs, after.runs, invisibleKeys)) return true;
  if (before.recalled !== after.recalled) return true;
  if (before.snapshot !== after.snapshot && showsFacts(after)) return true;
  if (before.calm !== after.calm && isWideOverview(after)) return true;
  return !sameJudgement(before.judgement, after.judgement, after);
}

function sameApartFromData(before: ConsoleState, after: ConsoleState): boolean {
  return (
    before.layers === after.layers &&
    before.size === after.size &&
    before.mode.kind === after.mode.kind &&
    before.notice === after.notice &&
    before.prompt === after.prompt &&
    before.alerts === after.alerts &&
    (before.sites === after.sites || topLayer(after).kind !== 'sites') &&
    before.feed === after.feed &&
    before.unheard === after.unheard &&
    before.replay === after.replay &&
    before.language === after.language &&
    before.drawing === after.drawing
  );
}

/** Whether the screen shows an age, which changes with the clock alone. */
function dependsOnTime(state: ConsoleState): boolean {
  const {judgement} = state;
  const layer = topLayer(state);
  if (layer.kind === 'plan' && layer.status.kind === 'planning') return true;
  if (judgement === null) return false;
  const cells = Object.values(judgement.services).flatMap((service) => Object.values(service.controllers));
  return ['evidence', 'reading'].includes(layer.kind) || cells.some((cell) => displayedAge(cell, state.now) !== null);
}

/** Any change of the log counts while its page is open, because even a paused log shows disconnected controllers. */
function isLogShown(state: ConsoleState): boolean {
  return ['logs', 'log-filter'].includes(topLayer(state).kind);
}

function runIsShown(state: ConsoleState): boolean {
  return ['run', 'drill', 'step', 'quit', 'cancel'].includes(topLayer(state).kind) || state.run?.finished !== null;
}

/** These pages are drawn from the snapshot. screen-text.ts skips the frames that look the same. */
function showsFacts(state: ConsoleState): boolean {
  return ['service', 'controller', 'reading'].includes(topLayer(state).kind);
}

function isWideOverview(state: ConsoleState): boolean {
  return topLayer(state).kind === 'overview' && state.size.columns >= wideColumns;
}

function sameJudgement(before: Judgement | null, after: Judgement | null, state: ConsoleState): boolean {
  if (before === null || after === null) return before === after;
  const facts = showsFacts(state) || isWideOverview(state);
  return sameValue(before, after, facts ? invisibleKeysWithFacts : invisibleKeysWithoutFacts);
}
