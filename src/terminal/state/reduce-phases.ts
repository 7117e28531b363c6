// The dialog for choosing a range of setup phases.

import {type ConsoleState, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {atStart} from './layers.ts';
import type {PhaseRange} from './summaries.ts';

/** Opens with all phases selected, which is safe because setup is idempotent. Does nothing while a plan is open. */
export function openPhases(state: ConsoleState): ConsoleState {
  const busy = state.layers.some((layer) => layer.kind === 'phases' || layer.kind === 'plan');
  if (busy) return state;
  return pushLayer(state, {kind: 'phases', cursor: atStart, range: allPhases(state)});
}

function allPhases(state: ConsoleState): PhaseRange {
  const numbers = state.summary.phases.map((phase) => phase.number);
  return {from: Math.min(...numbers), to: Math.max(...numbers)};
}

/** `item` is `phase:N`. Moving one end past the other moves both, so that the range is never empty. */
export function chooseRange(
  state: ConsoleState,
  how: 'range-first' | 'range-last' | 'range-only' | 'range-all',
  item: string | null,
): ConsoleState {
  const layer = topLayer(state);
  const phase = Number(item?.replace('phase:', ''));
  if (layer.kind !== 'phases' || !Number.isInteger(phase)) return state;
  const ranges: Record<typeof how, PhaseRange> = {
    'range-first': {from: phase, to: Math.max(phase, layer.range.to)},
    'range-last': {from: Math.min(phase, layer.range.from), to: phase},
    'range-only': {from: phase, to: phase},
    'range-all': allPhases(state),
  };
  return replaceTop(state, {...layer, range: ranges[how]});
}
