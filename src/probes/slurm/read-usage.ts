// Reads GPU usage, usage per user and why jobs are pending. This is displayed, but never affects the verdict.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {parseGpus} from '../../base/core/slurm-conf.ts';
import {usageByUser} from '../../base/core/slurm-usage.ts';
import {hasGpus} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {slurmGpusCommand, slurmQueueCommand} from './commands.ts';
import {countJobs} from './obstacles.ts';

/** squeue makes slurmctld serialise every job, so it is skipped for longer queues. */
const maxJobsForQueue = 2000;
const maxQueueRows = 15;

/** Omits any part whose command failed. */
export async function readUsage(
  reader: HostReader,
  {slurm, nodes}: ClusterConfig,
  before: SlurmClusterFacts | null,
  signal: AbortSignal,
): Promise<Pick<SlurmClusterFacts, 'gpus' | 'queue'>> {
  const rows = async (command: ReadCommand) =>
    completeStdout((await reader.readAll([command], signal))[0])
      ?.split('\n')
      .map((line) => line.split('|').map((word) => word.trim()));
  const jobs = before === null ? 0 : countJobs(before);
  const [groups, queue] = await Promise.all([
    nodes.compute_nodes.some(hasGpus) ? rows(slurmGpusCommand(slurm)) : undefined,
    before !== null && jobs <= maxJobsForQueue ? rows(slurmQueueCommand(slurm)) : undefined,
  ]);
  const gpus = (column: number): number =>
    (groups ?? [])
      .flatMap((row) => parseGpus(row[column] ?? '').map(({count}) => count * Number(row[0])))
      .reduce((sum, count) => sum + count, 0);
  const inState = (state: string) => (queue ?? []).filter((row) => row[2] === state);
  return {
    ...(groups && {gpus: {total: gpus(1), used: gpus(2)}}),
    ...(queue && {
      queue: {
        waiting: inState('PENDING')
          .slice(0, maxQueueRows)
          .map(([id = '', user = '', , start = '', , reason = '']) => ({
            id,
            user,
            start: start.slice(5, 16).replace('T', ' '),
            reason,
          })),
        users: usageByUser(inState('RUNNING').map(([, user = '', , , tres = '']) => ({user, tres}))).slice(
          0,
          maxQueueRows,
        ),
      },
    }),
  };
}
