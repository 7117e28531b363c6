// Filters and sorts the lists of jobs and nodes, for the console and the command line alike.

import type {Job} from './job.ts';
import {expandHostlist} from './slurm-hostlist.ts';
import {conditionOf, type ListedJob, nodeConditions, type SlurmNode} from './workload.ts';

type Fields<Item> = Readonly<Record<string, (item: Item) => readonly (string | null)[]>>;

const jobFields: Fields<Job> = {
  user: ({user}) => [user],
  account: ({account}) => [account],
  partition: ({partition}) => partition?.split(',') ?? [],
  state: ({state}) => [state],
  node: ({nodeList}) => (nodeList === null ? [] : expandHostlist(nodeList)),
};

const nodeFields: Fields<SlurmNode> = {
  partition: ({partitions}) => partitions,
  state: ({state}) => [state, conditionOf(state)],
};

/**
 * An item must match every term of the filter. `FIELD=A,B` matches whole values, any other term is searched for in the
 * item's text, and a leading `!` inverts a term. Case is ignored. An incomplete term matches everything.
 */
function filterItems<Item>(
  items: readonly Item[],
  filter: string,
  fields: Fields<Item>,
  textOf: (item: Item) => string,
): readonly Item[] {
  return filter
    .toLowerCase()
    .split(/\s+/)
    .reduce((remaining, term) => {
      const isInverted = term.startsWith('!');
      const word = isInverted ? term.slice(1) : term;
      const [, name = '', values = ''] = /^(\w+)=(.*)$/.exec(word) ?? [];
      const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
      if ((field === undefined ? word : values) === '') return remaining;
      const wanted = new Set(field === undefined ? [] : expandHostlist(values));
      const matches = (item: Item): boolean =>
        field === undefined
          ? textOf(item).toLowerCase().includes(word)
          : field(item).some((value) => value !== null && wanted.has(value.toLowerCase()));
      return remaining.filter((item) => matches(item) !== isInverted);
    }, items);
}

export const jobOrders = ['newest', 'state', 'user', 'elapsed', 'cpus', 'waste'] as const;
export type JobOrder = (typeof jobOrders)[number];

const phaseRank = {running: 0, waiting: 1, ended: 2} as const;
const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const jobComparators: Readonly<Record<JobOrder, (a: ListedJob, b: ListedJob) => number>> = {
  newest: () => 0,
  state: (a, b) => phaseRank[a.phase] - phaseRank[b.phase] || compareText(a.state, b.state),
  user: (a, b) => compareText(a.user, b.user),
  elapsed: (a, b) => (b.elapsedSeconds ?? 0) - (a.elapsedSeconds ?? 0),
  cpus: (a, b) => (b.cpus ?? 0) - (a.cpus ?? 0),
  waste: (a, b) => (b.use?.wastePercent ?? -1) - (a.use?.wastePercent ?? -1),
};

/** `jobs` must be in the order `newest`, which also breaks ties in the other orders. */
export function listJobs(jobs: readonly ListedJob[], filter: string, order: JobOrder): readonly ListedJob[] {
  const textOf = ({id, user, account, partition, state, name, nodeList, reason}: Job): string =>
    [id, user, account, partition, state, name, nodeList, reason].join(' ');
  return filterItems(jobs, filter, jobFields, textOf).toSorted(jobComparators[order]);
}

export const nodeOrders = ['name', 'state', 'cpus'] as const;
export type NodeOrder = (typeof nodeOrders)[number];

const conditionRank = ({state}: SlurmNode): number => nodeConditions.indexOf(conditionOf(state));

const nodeComparators: Readonly<Record<NodeOrder, (a: SlurmNode, b: SlurmNode) => number>> = {
  name: () => 0,
  state: (a, b) => conditionRank(b) - conditionRank(a),
  cpus: (a, b) => b.cpus.used - a.cpus.used,
};

/** `nodes` must be in the order `name`. */
export function listNodes(nodes: readonly SlurmNode[], filter: string, order: NodeOrder): readonly SlurmNode[] {
  const textOf = ({name, state, partitions, reason}: SlurmNode): string =>
    [name, state, ...partitions, reason].join(' ');
  return filterItems(nodes, filter, nodeFields, textOf).toSorted(nodeComparators[order]);
}
