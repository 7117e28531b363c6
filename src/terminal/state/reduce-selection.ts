// Starts an action on the selected jobs or nodes, or on the one under the cursor. It only opens the usual plan dialog.

import type {ActionInput} from '../../base/core/action-form.ts';
import type {CommandId} from '../../base/core/command.ts';
import type {Job} from '../../base/core/job.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {type ConsoleState, notify, topLayer} from './console-state.ts';
import {indexOfItem} from './cursor.ts';
import type {JobsLayer, NodesLayer} from './layers.ts';
import {beginActionWith} from './reduce-action.ts';
import {type Reduction, withoutEffects} from './reduction.ts';
import {readingFor} from './workload.ts';
import {jobKey, listedJobs, listedNodes, nodeKey} from './workload-items.ts';

const jobModes: Partial<Readonly<Record<CommandId, string>>> = {
  'job-hold': 'hold',
  'job-release': 'release',
  'job-requeue': 'requeue',
  'job-cancel': 'cancel',
};

const nodeActions: Partial<Readonly<Record<CommandId, (nodes: string) => readonly [string, ActionInput]>>> = {
  'node-drain': (nodes) => ['slurm-node', {nodes, mode: 'drain'}],
  'node-resume': (nodes) => ['slurm-node', {nodes, mode: 'resume', why: ''}],
  'node-reboot': (nodes) => ['slurm-node', {nodes, mode: 'reboot'}],
  'node-power': (hosts) => ['power', {hosts}],
  'node-exec': (hosts) => ['exec', {hosts}],
};

/** Returns undefined if the command is no action on jobs or nodes. */
export function actOnSelection(state: ConsoleState, id: CommandId): Reduction | undefined {
  const layer = topLayer(state);
  const mode = jobModes[id];
  if (mode !== undefined) return actOnJobs(state, mode);
  const action = nodeActions[id];
  if (action === undefined || layer.kind !== 'nodes') return undefined;
  const nodes = selectedNodes(state, layer);
  return nodes === '' ? withoutEffects(state) : beginActionWith(state, ...action(nodes));
}

function selectedNodes(state: ConsoleState, layer: NodesLayer): string {
  const {all, shown, keys} = listedNodes(state, layer);
  const index = indexOfItem(layer.cursor, keys);
  const nodes =
    layer.marked.size > 0 ? all.filter((node) => layer.marked.has(nodeKey(node))) : shown.slice(index, index + 1);
  return compressHostlist(nodes.map(({name}) => name));
}

export function jobUnderCursor(state: ConsoleState): Job | undefined {
  const layer = topLayer(state);
  const data = readingFor(state, layer).last?.data;
  if (data?.kind === 'job') return data.detail.job;
  if (layer.kind !== 'jobs') return undefined;
  const {shown, keys} = listedJobs(state, layer);
  return shown[indexOfItem(layer.cursor, keys)];
}

/** The ID of the job's array, or the job's own ID. */
export function arrayIdOf({id}: Pick<Job, 'id'>): string {
  return id.split('_', 1)[0] ?? id;
}

function actOnJobs(state: ConsoleState, mode: string): Reduction {
  const layer = topLayer(state);
  const applies = ({phase}: Job): boolean => phase !== 'ended' || mode === 'requeue';
  const hasSelection = layer.kind === 'jobs' && layer.marked.size > 0;
  const job = jobUnderCursor(state);
  if (!hasSelection && job === undefined) return withoutEffects(state);
  const ids = hasSelection ? selectedJobIds(state, layer, mode, applies) : job && applies(job) ? [job.id] : [];
  if (ids.length === 0) return withoutEffects(notify(state, 'notice.jobs-finished'));
  return beginActionWith(state, 'slurm-job', {job: ids.join(','), mode});
}

/**
 * An array whose every row is selected is named as a whole, which includes the tasks that start before the plan runs.
 * A requeue names each task, because for a whole array it would affect only the running ones.
 */
function selectedJobIds(
  state: ConsoleState,
  layer: JobsLayer,
  mode: string,
  applies: (job: Job) => boolean,
): readonly string[] {
  const isMarked = (job: Job): boolean => layer.marked.has(jobKey(job));
  return [...Map.groupBy(listedJobs(state, layer).all, arrayIdOf)].flatMap(([array, rows]) => {
    const selected = rows.filter((job) => isMarked(job) && applies(job));
    const isWhole = selected.length > 0 && rows.length > 1 && mode !== 'requeue' && rows.every(isMarked);
    return isWhole ? [array] : selected.map(({id}) => id);
  });
}
