// Key handling of the pages for jobs and nodes: opening them, changing tabs, selecting items and scrolling a job's files.

import type {CommandId} from '../../base/core/command.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {jobFiles} from '../../base/core/workload.ts';
import type {Extent} from './console-event.ts';
import {type ConsoleState, openPage, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {indexOfItem, moveCursor} from './cursor.ts';
import {atStart, type JobLayer, type JobsLayer, type Layer, type NodesLayer} from './layers.ts';
import {actOnSelection, arrayIdOf, jobUnderCursor} from './reduce-selection.ts';
import {type Reduction, withoutEffects} from './reduction.ts';
import {jobKey, listedJobs, nodeKey} from './workload-items.ts';
import {adjacentTab, finishedDays, layerOfTab} from './workload-tabs.ts';

export function jobLayer(id: string): JobLayer {
  return {kind: 'job', cursor: atStart, id, file: 'stdout', follow: true};
}

/** Returns undefined for a command that these pages do not handle. */
export function reduceWorkload(state: ConsoleState, id: CommandId, extent: Extent): Reduction | undefined {
  const next = navigate(state, topLayer(state), id, extent);
  return next === undefined ? actOnSelection(state, id) : withoutEffects(next);
}

function navigate(state: ConsoleState, layer: Layer, id: CommandId, extent: Extent): ConsoleState | undefined {
  if (id === 'jobs') return openPage(state, layerOfTab('queue'));
  if (id === 'nodes') return openNodes(state);
  if (layer.kind === 'job') return navigateJob(state, layer, id, extent);
  if (layer.kind !== 'jobs' && layer.kind !== 'nodes' && layer.kind !== 'slurm-table') return undefined;
  if (id === 'next' || id === 'previous') return replaceTop(state, adjacentTab(layer, id === 'next' ? 1 : -1));
  if (layer.kind === 'slurm-table') return undefined;
  if (id === 'open') return openDetails(state, layer, extent.items ?? []);
  if (id === 'period' && layer.kind === 'jobs') return replaceTop(state, {...layer, days: nextPeriod(layer.days)});
  if (id === 'column-left' || id === 'column-right')
    return moveCursor(state, id === 'column-left' ? 'up' : 'down', {...extent, perRow: 1});
  return select(state, layer, id, extent);
}

function nextPeriod(days: number | null): number {
  return finishedDays.find((each) => each > (days ?? 0)) ?? finishedDays[0];
}

/** From a job, the cursor starts on its first node, and Esc returns to the job. */
function openNodes(state: ConsoleState): ConsoleState {
  const [name] = expandHostlist(jobUnderCursor(state)?.nodeList ?? '');
  const grid = layerOfTab('grid');
  return name === undefined
    ? openPage(state, grid)
    : pushLayer(state, {...grid, cursor: {...atStart, item: nodeKey({name})}});
}

/** A job opens its details, and a node opens its jobs. */
function openDetails(state: ConsoleState, layer: JobsLayer | NodesLayer, items: readonly string[]): ConsoleState {
  const item = items[indexOfItem(layer.cursor, items)];
  if (item === undefined) return state;
  const name = item.slice(item.indexOf(':') + 1);
  // The cursor is pinned, so that it is on the same item after the list has been refreshed.
  const pinned = replaceTop(state, {...layer, cursor: {...layer.cursor, item}});
  if (layer.kind === 'jobs') return pushLayer(pinned, jobLayer(name));
  return pushLayer(pinned, {...layerOfTab('queue'), cursor: {...atStart, filter: `node=${name}`}});
}

function select(
  state: ConsoleState,
  layer: JobsLayer | NodesLayer,
  id: CommandId,
  extent: Extent,
): ConsoleState | undefined {
  const items = extent.items ?? [];
  const index = indexOfItem(layer.cursor, items);
  const toggle = (keys: readonly string[]): ConsoleState => {
    const isSelected = keys.every((key) => layer.marked.has(key));
    const marked = new Set(layer.marked);
    for (const key of keys) {
      if (isSelected) marked.delete(key);
      else marked.add(key);
    }
    return replaceTop(state, {...layer, marked});
  };
  if (id === 'select') return moveCursor(toggle(items.slice(index, index + 1)), 'down', {...extent, perRow: 1});
  if (id === 'select-all') return toggle(items);
  if (id === 'back' && layer.marked.size > 0) return replaceTop(state, {...layer, marked: new Set()});
  const job = jobUnderCursor(state);
  if (id !== 'select-array' || layer.kind !== 'jobs' || job === undefined) return undefined;
  return toggle(
    listedJobs(state, layer)
      .all.filter((each) => arrayIdOf(each) === arrayIdOf(job))
      .map(jobKey),
  );
}

function navigateJob(state: ConsoleState, layer: JobLayer, id: CommandId, extent: Extent): ConsoleState | undefined {
  if (id === 'next' || id === 'previous') {
    const file = jobFiles.at((jobFiles.indexOf(layer.file) + (id === 'next' ? 1 : -1)) % jobFiles.length) ?? 'stdout';
    return replaceTop(state, {...layer, cursor: atStart, file, follow: file !== 'script'});
  }
  const from = {...layer, cursor: {...layer.cursor, line: layer.follow ? extent.last : layer.cursor.line}};
  const moved = moveCursor(replaceTop(state, from), id, extent);
  if (moved === undefined) return undefined;
  const {cursor} = topLayer(moved);
  return replaceTop(state, {...layer, cursor, follow: cursor.line >= extent.last && layer.file !== 'script'});
}
