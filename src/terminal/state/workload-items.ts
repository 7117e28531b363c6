// The filtered and sorted items of the pages for jobs and nodes. They are cached, so that a key press does not sort
// 100,000 jobs again.

import type {Job} from '../../base/core/job.ts';
import type {SlurmNode} from '../../base/core/workload.ts';
import {jobOrders, listJobs, listNodes, nodeOrders} from '../../base/core/workload-lists.ts';
import type {ConsoleState} from './console-state.ts';
import type {Cursor, JobsLayer, NodesLayer} from './layers.ts';
import {currentSortOrder} from './list-order.ts';
import {readingFor} from './workload.ts';

/** `keys` has the cursor's key for each of `shown`. `all` ignores the filter. */
export type Listing<Item> = {
  readonly all: readonly Item[];
  readonly shown: readonly Item[];
  readonly keys: readonly string[];
};

export const jobKey = ({id}: Pick<Job, 'id'>): string => `job:${id}`;
export const nodeKey = ({name}: Pick<SlurmNode, 'name'>): string => `node:${name}`;

function cachedListing<Item>(keyOf: (item: Item) => string) {
  const cache = new WeakMap<readonly Item[], {readonly view: string; readonly listing: Listing<Item>}>();
  return (all: readonly Item[], {filter, order}: Cursor, list: () => readonly Item[]): Listing<Item> => {
    const view = `${order} ${filter}`;
    const known = cache.get(all);
    if (known?.view === view) return known.listing;
    const shown = list();
    const listing = {all, shown, keys: shown.map(keyOf)};
    cache.set(all, {view, listing});
    return listing;
  };
}

const jobListing = cachedListing<Job>(jobKey);
const nodeListing = cachedListing<SlurmNode>(nodeKey);

export function listedJobs(state: ConsoleState, layer: JobsLayer): Listing<Job> {
  const data = readingFor(state, layer).last?.data;
  const jobs = data?.kind === 'jobs' ? data.jobs : [];
  const order = jobOrders.find((each) => each === currentSortOrder(layer)) ?? 'newest';
  return jobListing(jobs, layer.cursor, () => listJobs(jobs, layer.cursor.filter, order));
}

export function listedNodes(state: ConsoleState, layer: NodesLayer): Listing<SlurmNode> {
  const data = readingFor(state, layer).last?.data;
  const nodes = data?.kind === 'nodes' ? data.nodes : [];
  const order = nodeOrders.find((each) => each === currentSortOrder(layer)) ?? 'name';
  return nodeListing(nodes, layer.cursor, () => listNodes(nodes, layer.cursor.filter, order));
}
