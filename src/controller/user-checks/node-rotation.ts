// Chooses the compute node for the next job of the probe user, so that every node gets one in turn.

import {expandHostlist} from '../../base/core/slurm-hostlist.ts';

export type JobKind = 'run' | 'srun';

export type Candidate = {
  readonly node: string;
  readonly isIdle: boolean;
  /** It is absent if a job gets to the node without naming a partition. */
  readonly partition?: string;
};

export type NodeStates = {
  /** The nodes that may have room for a job. */
  readonly candidates: readonly Candidate[];
  /** The nodes to which Slurm sends jobs, including the full ones. */
  readonly inService: ReadonlySet<string>;
  readonly isAnyBusy: boolean;
};

export const nodeStatesFormat = '%P|%a|%T|%N';

/** A state with a suffix, such as `idle~` or `idle*`, means that the node is powered down or in trouble. */
export function parseNodeStates(text: string, chosenPartition: string | undefined): NodeStates {
  const candidates = new Map<string, Candidate>();
  const inService = new Set<string>();
  let isAnyBusy = false;
  for (const [name = '', availability, state = '', list = ''] of text.split('\n').map((line) => line.split('|'))) {
    isAnyBusy ||= /^(mixed|allocated|completing|draining)/.test(state);
    if (availability !== 'up' || !/^(idle|mixed|allocated|completing|planned)[+-]?$/.test(state)) continue;
    const partition = name.replace(/\*$/, '');
    const isDefault = chosenPartition === undefined ? name.endsWith('*') : partition === chosenPartition;
    for (const node of expandHostlist(list)) {
      inService.add(node);
      if ((state === 'idle' || state === 'mixed') && (isDefault || !candidates.has(node)))
        candidates.set(node, {node, isIdle: state === 'idle', ...(!isDefault && {partition})});
    }
  }
  return {candidates: [...candidates.values()], inService, isAnyBusy};
}

const doubted = new Set<string>();

/** The node gets the next job for which it has room. */
export function doubtNode(node: string): void {
  doubted.add(node);
}

export type Turn = Candidate & {readonly kind: JobKind};

/** More would make the load on slurmctld depend on the number of nodes. */
const maxTurns = 3;

export class NodeRotation {
  readonly #kinds: readonly JobKind[];
  readonly #last = new Map<string, {readonly number: number; readonly kind: JobKind}>();
  #inService: ReadonlySet<string> | undefined;
  #count = 0;

  constructor(kinds: readonly JobKind[]) {
    this.#kinds = kinds;
  }

  /** A node that has returned to service may have been rebooted or reinstalled. */
  observe({inService}: NodeStates): void {
    for (const node of inService) if (this.#inService?.has(node) === false) doubtNode(node);
    this.#inService = inService;
  }

  /** The nodes to ask for, in order. The last is one on which a job most likely starts. */
  next(candidates: readonly Candidate[]): readonly Turn[] {
    const rank = ({node}: Candidate): number => (doubted.has(node) ? -1 : (this.#last.get(node)?.number ?? 0));
    const ordered = candidates.toSorted((a, b) => rank(a) - rank(b));
    const rest = ordered.slice(maxTurns - 1);
    const likely = rest.find(({isIdle, partition}) => isIdle && partition === undefined) ?? rest[0];
    return [...ordered.slice(0, maxTurns - 1), ...(likely === undefined ? [] : [likely])].map((each) => {
      const lastKind = this.#last.get(each.node)?.kind;
      const index = lastKind === undefined ? this.#count : this.#kinds.indexOf(lastKind) + 1;
      return {...each, kind: this.#kinds[index % this.#kinds.length] ?? 'run'};
    });
  }

  /** A node also loses its turn if it had no room. */
  take({node, kind}: Turn): void {
    doubted.delete(node);
    this.#count += 1;
    this.#last.set(node, {number: this.#count, kind});
  }
}
