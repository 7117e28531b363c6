// The sort orders and the text filter of lists.

import {type JobOrder, jobOrders, type NodeOrder, nodeOrders} from '../../base/core/workload-lists.ts';
import type {UiTextId} from '../../base/text/console.ts';
import type {Layer} from './layers.ts';

export type ListOrder = 'worst' | 'place' | 'service' | 'result' | 'actor' | JobOrder | NodeOrder;

/** The sort orders that `s` cycles through. The first is the default. */
const ordersByList: Partial<Readonly<Record<Layer['kind'], readonly ListOrder[]>>> = {
  overview: ['worst', 'place', 'service'],
  service: ['worst', 'place'],
  controller: ['worst', 'service'],
  runs: ['newest', 'result', 'actor'],
  events: ['newest', 'worst', 'place'],
  sites: ['worst', 'name'],
  jobs: jobOrders,
  nodes: nodeOrders,
};

/** The current sort order of the layer, or undefined if its list cannot be sorted. */
export function currentSortOrder(layer: Layer): ListOrder | undefined {
  const orders = ordersByList[layer.kind] ?? [];
  return orders[layer.cursor.order % Math.max(1, orders.length)];
}

export function orderText(order: ListOrder): UiTextId {
  return `order.${order}`;
}

/**
 * A case-insensitive substring match, which a leading `!` inverts. An empty filter or a lone `!` matches everything,
 * because it is still being typed.
 */
export function matchesFilter(filter: string, text: string): boolean {
  const inverse = filter.startsWith('!');
  const matching = (inverse ? filter.slice(1) : filter).trim().toLowerCase();
  if (matching === '') return true;
  return text.toLowerCase().includes(matching) !== inverse;
}
