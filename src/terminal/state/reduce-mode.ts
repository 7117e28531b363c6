// Entering, leaving and expiry of operate mode. Leaving it closes the dialogs that could change the cluster.

import type {Instant} from '../../base/core/reading.ts';
import {type ConsoleState, dropLayers, notify, operateModeTimeoutMs, pushLayer, withFeed} from './console-state.ts';
import {atStart, type Layer} from './layers.ts';

/** Records a key press: advances the time, renews operate mode and clears the notice. */
export function afterKeyPress(state: ConsoleState, at: Instant): ConsoleState {
  const now = {...state, now: at, notice: null};
  if (now.mode.kind !== 'operate') return now;
  return hasOperateModeExpired(now) ? expireOperateMode(now) : {...now, mode: {kind: 'operate', lastKeyAt: at}};
}

/** Advances the time without a key press. */
export function afterTick(state: ConsoleState, at: Instant, zoneOffsetMinutes: number): ConsoleState {
  const notice = state.notice !== null && state.notice.until <= at ? null : state.notice;
  const now = {...state, now: at, zoneOffsetMinutes, notice};
  return hasOperateModeExpired(now) ? expireOperateMode(now) : now;
}

/** Handles `o`. Entering operate mode needs confirmation, and leaving it does not. */
export function toggleOperate(state: ConsoleState): ConsoleState {
  if (state.mode.kind === 'operate') return notify(enterWatchMode(state), 'notice.watch');
  if (state.mode.locked) return notifyNeedsOperateMode(state);
  return pushLayer(state, {kind: 'operate', cursor: atStart});
}

export function enterOperate(state: ConsoleState): ConsoleState {
  if (state.mode.kind !== 'watch' || state.mode.locked) return state;
  const operating: ConsoleState = {...state, mode: {kind: 'operate', lastKeyAt: state.now}};
  const entered = withFeed(operating, [{at: state.now, level: 'none', kind: 'mode', mode: 'operate'}]);
  return notify(entered, 'notice.operate');
}

/** Shows a notice that explains why nothing can be run in the current mode. */
export function notifyNeedsOperateMode(state: ConsoleState): ConsoleState {
  const locked = state.mode.kind === 'watch' && state.mode.locked;
  return notify(state, locked ? 'notice.watch-only' : 'notice.need-operate');
}

function hasOperateModeExpired(state: ConsoleState): boolean {
  return state.mode.kind === 'operate' && state.now - state.mode.lastKeyAt >= operateModeTimeoutMs;
}

function expireOperateMode(state: ConsoleState): ConsoleState {
  return notify(enterWatchMode(state), 'notice.lapsed');
}

function enterWatchMode(state: ConsoleState): ConsoleState {
  const watching: ConsoleState = {...dropLayers(state, needsOperateMode), mode: {kind: 'watch', locked: false}};
  return withFeed(watching, [{at: state.now, level: 'none', kind: 'mode', mode: 'watch'}]);
}

function needsOperateMode(layer: Layer): boolean {
  return layer.kind === 'confirm' || layer.kind === 'cancel' || layer.kind === 'operate';
}
