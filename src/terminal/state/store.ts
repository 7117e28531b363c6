// Holds the state, runs the reducer, and notifies the screen at a limited rate.

import {type ConsoleEvent, isUrgent} from './console-event.ts';
import type {ConsoleState} from './console-state.ts';
import {reduce} from './reduce.ts';
import type {Effect} from './reduction.ts';
import {isVisibleChange} from './visible-change.ts';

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
