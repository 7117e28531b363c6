// The sockets, cores and threads of a compute node, from its keys and its `options`, as Slurm reads them (read_config.c,
// _parse_nodename).

import {sameKey} from './slurm-conf.ts';

type Node = {
  readonly cpus: number;
  readonly sockets?: number | undefined;
  readonly threads_per_core?: number | undefined;
  readonly options?: Readonly<Record<string, string | number>> | undefined;
};

export type Topology = Readonly<Record<'cpus' | 'sockets' | 'cores' | 'threads', number>> & {
  /** What the NodeName line needs, before the options are applied to it. */
  readonly settings: readonly string[];
};

export function topologyOf(node: Node): Topology {
  const option = (name: string): number | undefined =>
    Number(Object.entries(node.options ?? {}).find(([key]) => sameKey(key, name))?.[1]) || undefined;
  const hasKeys = node.sockets !== undefined || node.threads_per_core !== undefined;
  const cpus = option('CPUs') ?? node.cpus;
  const threads = option('ThreadsPerCore') ?? node.threads_per_core ?? 1;
  const [boards = 1, perBoard, givenCores] = ['Boards', 'SocketsPerBoard', 'CoresPerSocket'].map(option);
  const givenSockets = perBoard === undefined ? (option('Sockets') ?? node.sockets) : boards * perBoard;
  const leavesSocketsOpen = givenCores !== undefined || !hasKeys;
  const fitting = cpus / ((givenCores ?? 1) * threads);
  const sockets = givenSockets ?? (leavesSocketsOpen && Number.isInteger(fitting) ? fitting : boards);
  // Without keys, slurmd reports what it finds. But Slurm would give each of a stated number of sockets a single core.
  const statesCores = hasKeys || (givenSockets !== undefined && givenSockets !== cpus);
  const cores = givenCores ?? (statesCores ? Math.max(1, Math.floor(cpus / (sockets * threads))) : 1);
  const settings = [
    ...(hasKeys && perBoard === undefined ? [`Sockets=${sockets}`] : []),
    ...(statesCores ? [`CoresPerSocket=${cores}`] : []),
    ...(hasKeys ? [`ThreadsPerCore=${threads}`] : []),
  ];
  return {cpus, sockets, cores, threads, settings};
}

/** Slurm counts sockets, cores or threads as CPUs. It replaces any other number with that of the threads. */
export function keepsCpuCount({cpus, sockets, cores, threads}: Topology): boolean {
  return [sockets, sockets * cores, sockets * cores * threads].includes(cpus);
}
