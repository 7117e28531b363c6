// Reads the state and the allocated resources of every Slurm node, with one call of sinfo.

import {healthReasonPrefix} from '../node-health.ts';
import type {SlurmNode} from '../workload.ts';
import {queryRows, type Row} from './rows.ts';
import type {SlurmRunner} from './runner.ts';
import {allocationOf, countGpus} from './values.ts';

/** Slurm 20.11 to 25.11 have all of these. */
const columns = [
  ...(['NodeList', 'StateLong', 'PartitionName', 'CPUsState', 'CPUsLoad'] as const),
  ...(['Memory', 'AllocMem', 'Gres', 'GresUsed', 'Reason'] as const),
];

export async function readNodes(slurm: SlurmRunner): Promise<readonly SlurmNode[]> {
  const {rows} = await queryRows(slurm, {program: 'sinfo', args: ['--all', '--Node'], columns, map: nodeOf});
  const nodes = new Map<string, SlurmNode>();
  // sinfo prints a node once for each of its partitions.
  for (const node of rows) {
    if (Number.isNaN(node.cpus.total)) throw slurm.unreadable('sinfo');
    nodes.set(node.name, {...node, partitions: [...(nodes.get(node.name)?.partitions ?? []), ...node.partitions]});
  }
  return [...nodes.values()];
}

function nodeOf(row: Row<(typeof columns)[number]>): SlurmNode {
  const {allocated, total} = allocationOf(row.CPUsState);
  return {
    name: row.NodeList,
    state: row.StateLong,
    partitions: [row.PartitionName],
    cpus: {used: allocated, total},
    memoryMiB: {used: Number(row.AllocMem) || 0, total: Number(row.Memory) || 0},
    gpus: {used: countGpus(row.GresUsed), total: countGpus(row.Gres)},
    load: /^\d+(\.\d+)?$/.test(row.CPUsLoad) ? Number(row.CPUsLoad) : null,
    reason: row.Reason === 'none' || row.Reason === '' ? null : row.Reason,
    failedCheck: row.Reason.startsWith(healthReasonPrefix) ? row.Reason.slice(healthReasonPrefix.length) : null,
  };
}
