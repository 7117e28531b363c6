// The hosts and partitions that a text field offers. The operator picks one with the arrow keys, or types a list.

import {type ConsoleState, replaceTop, topLayer} from './console-state.ts';
import type {FieldLayer} from './layers.ts';
import {promptedField} from './reduce-action.ts';

/** Fields of the same name mean the same in all forms, except that `node add` asks for hosts that do not exist yet. */
function namesFor(state: ConsoleState, layer: FieldLayer): readonly string[] {
  const {controllers, nodes, partitions = []} = state.summary;
  const hosts = [...new Set([...nodes, ...controllers])];
  switch (promptedField(state, layer)?.name) {
    case 'hosts':
      return layer.request.action === 'node add' ? [] : hosts;
    case 'host':
    case 'like':
      return hosts;
    case 'nodes':
      return nodes;
    case 'partition':
      return partitions;
    default:
      return [];
  }
}

/** A part of a name narrows the list. A whole name does not, so that the arrow keys lead on from it. */
export function fieldOffers(state: ConsoleState, layer: FieldLayer): readonly string[] {
  const names = namesFor(state, layer);
  return names.includes(layer.text) ? names : names.filter((name) => name.includes(layer.text.trim()));
}

export function takeOffer(state: ConsoleState, direction: 1 | -1): ConsoleState {
  const layer = topLayer(state);
  if (layer.kind !== 'field') return state;
  const offers = fieldOffers(state, layer);
  const now = offers.indexOf(layer.text);
  const text = offers.at(now < 0 ? Math.min(direction, 0) : (now + direction) % offers.length);
  return text === undefined ? state : replaceTop({...state, afterCaret: 0}, {...layer, text, fault: false});
}
