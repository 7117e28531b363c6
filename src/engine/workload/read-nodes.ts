// Reads the state and the allocated resources of every Slurm node, with one call of sinfo.

import {healthReasonPrefix} from '../../base/core/node-health.ts';
import {parseGpus} from '../../base/core/slurm-conf.ts';
import type {SlurmNode} from '../../base/core/workload.ts';
import {cleanText} from '../transport/output.ts';
import {makeMark, markedRows} from './marked-rows.ts';
import type {SlurmClient} from './slurm-client.ts';

const columns = [
  ...['NodeList', 'StateLong', 'PartitionName', 'CPUsState', 'CPUsLoad'],
  ...['Memory', 'AllocMem', 'Gres', 'GresUsed', 'Reason'],
];

export async function readNodes(slurm: SlurmClient): Promise<readonly SlurmNode[]> {
  const mark = makeMark();
  const format = columns.map((column) => `${column}:${mark}`).join(',');
  return parseNodes(await slurm.run('sinfo', ['--noheader', '--all', '--Node', `--Format=${format}`]), mark);
}

/** sinfo prints a node once for each of its partitions. */
export function parseNodes(output: string, mark: string): readonly SlurmNode[] {
  const nodes = new Map<string, SlurmNode>();
  for (const row of markedRows(output, {mark, columns: columns.length, command: 'sinfo'})) {
    const node = nodeOf(row.map((word) => cleanText(word).trim()));
    nodes.set(node.name, {...node, partitions: [...(nodes.get(node.name)?.partitions ?? []), ...node.partitions]});
  }
  return [...nodes.values()];
}

function nodeOf(row: readonly string[]): SlurmNode {
  const [name = '', state = '', partition = '', cpus = '', load = ''] = row;
  const [memory = '', allocatedMemory = '', gres = '', usedGres = '', reason = ''] = row.slice(5);
  const [allocatedCpus = 0, , , allCpus = 0] = cpus.split('/').map((word) => Number(word) || 0);
  const countGpus = (text: string): number => parseGpus(text).reduce((sum, {count}) => sum + count, 0);
  return {
    name,
    state,
    partitions: [partition],
    cpus: {used: allocatedCpus, total: allCpus},
    memoryMiB: {used: Number(allocatedMemory) || 0, total: Number(memory) || 0},
    gpus: {used: countGpus(usedGres), total: countGpus(gres)},
    load: /^\d+(\.\d+)?$/.test(load) ? Number(load) : null,
    reason: reason === 'none' || reason === '' ? null : reason,
    failedCheck: reason.startsWith(healthReasonPrefix) ? reason.slice(healthReasonPrefix.length) : null,
  };
}
