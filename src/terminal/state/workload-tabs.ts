// The tabs of the pages for jobs, nodes and tables, in the order of the Tab key.

import {isTableTopic, tablePages, tableTopics} from '../../base/text/table-pages.ts';
import {atStart, type WorkloadListLayer} from './layers.ts';

export const workloadTabs = ['queue', 'finished', 'grid', 'nodes', ...tableTopics] as const;
export type WorkloadTab = (typeof workloadTabs)[number];

/** The periods of finished jobs that `t` cycles through. */
export const finishedDays = [1, 7, 30] as const;

/** The tab that shows what this command prints. */
export function tabOfCommand(name: string): WorkloadTab | undefined {
  return workloadTabs.find((tab) => ((isTableTopic(tab) && tablePages[tab].command) || tab) === name);
}

export function layerOfTab(tab: WorkloadTab): WorkloadListLayer {
  const list = {cursor: atStart, marked: new Set<string>()};
  if (tab === 'queue' || tab === 'finished')
    return {kind: 'jobs', days: tab === 'queue' ? null : finishedDays[0], ...list};
  if (tab === 'grid' || tab === 'nodes') return {kind: 'nodes', isGrid: tab === 'grid', ...list};
  return {kind: 'slurm-table', topic: tab, cursor: atStart};
}

export function tabOf(layer: WorkloadListLayer): WorkloadTab {
  if (layer.kind === 'jobs') return layer.days === null ? 'queue' : 'finished';
  if (layer.kind === 'nodes') return layer.isGrid ? 'grid' : 'nodes';
  return layer.topic;
}

/** The filter stays while both tabs list the same kind of item. The two views of the nodes also share the selection. */
export function adjacentTab(layer: WorkloadListLayer, step: 1 | -1): WorkloadListLayer {
  const index = workloadTabs.indexOf(tabOf(layer)) + step;
  const next = layerOfTab(workloadTabs.at(index % workloadTabs.length) ?? 'queue');
  if (next.kind === 'nodes' && layer.kind === 'nodes') return {...layer, isGrid: next.isGrid};
  return next.kind === 'jobs' && layer.kind === 'jobs' ? {...next, cursor: layer.cursor} : next;
}
