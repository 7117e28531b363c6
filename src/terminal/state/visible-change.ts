// Decides whether two states would look different. Invisible changes are not drawn, so an idle console uses no CPU for
// drawing.

import type {Judgement} from '../../base/core/verdict.ts';
import {type ConsoleState, topLayer} from './console-state.ts';
import {displayedAge} from './last-seen.ts';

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

export function isVisibleChange(before: ConsoleState, after: ConsoleState): boolean {
  if (!sameApartFromData(before, after)) return true;
  if (dependsOnTime(after) && before.now !== after.now) return true;
  if (before.run !== after.run && runIsShown(after)) return true;
  if (before.logs !== after.logs && isLogShown(after)) return true;
  if (!sameValue(before.runs, after.runs, invisibleKeys)) return true;
  if (before.recalled !== after.recalled) return true;
  if (before.snapshot !== after.snapshot && showsFacts(after)) return true;
  if (before.calm !== after.calm && isLargeOverview(after)) return true;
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
    before.workload === after.workload &&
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

/** From this height on, the overview also shows the workload. */
const tallRows = 30;

export function isLargeOverview(state: ConsoleState): boolean {
  return isWideOverview(state) || (topLayer(state).kind === 'overview' && state.size.rows >= tallRows);
}

function isWideOverview(state: ConsoleState): boolean {
  return topLayer(state).kind === 'overview' && state.size.columns >= wideColumns;
}

function sameJudgement(before: Judgement | null, after: Judgement | null, state: ConsoleState): boolean {
  if (before === null || after === null) return before === after;
  const facts = showsFacts(state) || isWideOverview(state);
  return sameValue(before, after, facts ? invisibleKeysWithFacts : invisibleKeysWithoutFacts);
}
