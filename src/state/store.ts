// Holds the state, lets the reducer make the next one, and tells the screen, but no more often than anybody can read.

import type {Judgement} from '../core/verdict.ts';
import {type ConsoleEvent, type ConsoleState, type Effect, isUrgent, topLayer} from './console-state.ts';
import {selectAge} from './last-seen.ts';
import {reduce} from './reduce.ts';

export type Store = {
  /** The state as it was last announced. Stable between announcements, as React wants it. */
  shown(): ConsoleState;
  /** The newest state, announced or not. */
  current(): ConsoleState;
  dispatch(event: ConsoleEvent): void;
  subscribe(listener: () => void): () => void;
  /** Ends the timer that may be pending. */
  close(): void;
};

export type StoreOptions = {
  readonly initial: ConsoleState;
  perform(effect: Effect): void;
  /** Told of every event before it is reduced. */
  observe?(event: ConsoleEvent): void;
  /** true while the terminal does not take what was written: then nothing more is drawn. */
  readonly isStalled?: () => boolean;
};

/** Data is announced at most four times a second. */
export const dataGapMs = 250;

export function createStore(options: StoreOptions): Store {
  let current = options.initial;
  let shown = options.initial;
  let timer: NodeJS.Timeout | undefined;
  let announcedAt = Number.NEGATIVE_INFINITY;
  const listeners = new Set<() => void>();

  const announce = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (options.isStalled?.() === true) {
      announceLater(dataGapMs);
      return;
    }
    announcedAt = performance.now();
    shown = current;
    for (const listener of listeners) listener();
  };

  const announceLater = (delay: number): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (isVisibleChange(shown, current)) announce();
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
      if (isUrgent(event)) announce();
      else if (isVisibleChange(shown, current)) {
        announceLater(Math.max(0, dataGapMs - (performance.now() - announcedAt)));
      }
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => clearTimeout(timer),
  };
}

// Would the operator see a difference between two states? What nobody sees is not drawn: an idle console costs nothing.

// Are two plain values equal, apart from keys that no eye can see?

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

/** Facts are in the overview's cells only where a wide screen has room for them. */
export const wideColumns = 140;

/** The evidence's raw output changes with every look (times, counters); it is drawn along when something else changes. */
const unseen: ReadonlySet<string> = new Set(['evidence']);
/** A reading that was answered shows no age until it is stale (last-seen.ts), so its moment is not seen either. */
const unseenIfFresh: ReadonlySet<string> = new Set(['evidence', 'at']);
const factsToo: ReadonlySet<string> = new Set(['evidence', 'at', 'facts']);

function isVisibleChange(before: ConsoleState, after: ConsoleState): boolean {
  if (!sameApartFromData(before, after)) return true;
  if (dependsOnTime(after) && before.now !== after.now) return true;
  if (before.run !== after.run && runIsShown(after)) return true;
  if (before.logs !== after.logs && logIsMoving(after)) return true;
  if (!sameValue(before.runs, after.runs, unseen)) return true;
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

/** Ages of what got lost or old move with the clock; everything else that was answered stands still. */
function dependsOnTime(state: ConsoleState): boolean {
  const {judgement} = state;
  const layer = topLayer(state);
  if (layer.kind === 'plan' && layer.status.kind === 'planning') return true;
  if (judgement === null) return false;
  const cells = Object.values(judgement.services).flatMap((service) => Object.values(service.controllers));
  return ['evidence', 'reading'].includes(layer.kind) || cells.some((cell) => selectAge(cell, state.now) !== null);
}

/** Lines that come while they are held are not seen; a controller that falls silent is. */
function logIsMoving(state: ConsoleState): boolean {
  return ['logs', 'log-filter'].includes(topLayer(state).kind);
}

function runIsShown(state: ConsoleState): boolean {
  return ['run', 'drill', 'step', 'quit', 'cancel'].includes(topLayer(state).kind) || state.run?.finished !== null;
}

/** Pages drawn from the facts themselves; screen-text.ts keeps those that look the same from being drawn. */
function showsFacts(state: ConsoleState): boolean {
  return ['service', 'controller', 'reading'].includes(topLayer(state).kind);
}

function isWideOverview(state: ConsoleState): boolean {
  return topLayer(state).kind === 'overview' && state.size.columns >= wideColumns;
}

function sameJudgement(before: Judgement | null, after: Judgement | null, state: ConsoleState): boolean {
  if (before === null || after === null) return before === after;
  const facts = showsFacts(state) || isWideOverview(state);
  return sameValue(before, after, facts ? unseenIfFresh : factsToo);
}
