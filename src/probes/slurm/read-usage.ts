// Reads GPU usage, usage per user and why jobs are pending. This is displayed, but never affects the verdict.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {splitRows} from '../../base/core/slurm/rows.ts';
import {countGpus} from '../../base/core/slurm/values.ts';
import {usageByUser} from '../../base/core/slurm-usage.ts';
import {hasGpus} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {slurmGpusCommand, slurmQueueCommand} from './cluster-commands.ts';
import {countJobs} from './obstacles.ts';

/** squeue makes slurmctld serialise every job, so it is skipped for longer queues. */
const maxJobsForQueue = 2000;
const maxQueueRows = 15;
const queueColumns = ['id', 'user', 'state', 'start', 'tres', 'reason'] as const;

/** Omits any part whose command failed. */
export async function readUsage(
  reader: HostReader,
  {slurm, nodes}: ClusterConfig,
  before: SlurmClusterFacts | null,
  signal: AbortSignal,
): Promise<Pick<SlurmClusterFacts, 'gpus' | 'queue'>> {
  const rows = async <Column extends string>(command: ReadCommand, columns: readonly Column[]) => {
    const output = completeStdout((await reader.readAll([command], signal))[0]);
    return output === null ? undefined : splitRows(output.replaceAll(/ *\| */g, '|'), columns);
  };
  const jobs = before === null ? 0 : countJobs(before);
  const [groups, queue] = await Promise.all([
    nodes.compute_nodes.some(hasGpus) ? rows(slurmGpusCommand(slurm), ['nodes', 'total', 'used']) : undefined,
    before !== null && jobs <= maxJobsForQueue ? rows(slurmQueueCommand(slurm), queueColumns) : undefined,
  ]);
  const gpus = (column: 'total' | 'used'): number =>
    (groups ?? []).reduce((sum, row) => sum + countGpus(row[column]) * (Number(row.nodes) || 0), 0);
  const inState = (state: string) => (queue ?? []).filter((row) => row.state === state);
  return {
    ...(groups && {gpus: {total: gpus('total'), used: gpus('used')}}),
    ...(queue && {
      queue: {
        waiting: inState('PENDING')
          .slice(0, maxQueueRows)
          .map(({id, user, start, reason}) => ({id, user, start: start.slice(5, 16).replace('T', ' '), reason})),
        users: usageByUser(inState('RUNNING')).slice(0, maxQueueRows),
      },
    }),
  };
}
