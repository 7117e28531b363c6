// Who uses what and why jobs wait: shown beside Slurm's summaries, and never judged.

import {hasGpus} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Look} from '../../core/argv.ts';
import type {SlurmClusterFacts} from '../../core/facts/services.ts';
import {parseGpus} from '../../core/slurm-conf.ts';
import {usageOf} from '../../core/slurm-job.ts';
import type {HostReader} from '../../transport/host.ts';
import {wholeText} from '../option-files.ts';
import {slurmGpusLook, slurmQueueLook} from './commands.ts';

/** squeue makes slurmctld pack every job; and so many rows are shown. */
const mostJobs = 2000;
const shown = 15;

/** What was not answered is left out. */
export async function readUsage(
  reader: HostReader,
  {slurm, nodes}: ClusterConfig,
  before: SlurmClusterFacts | null,
  signal: AbortSignal,
): Promise<Pick<SlurmClusterFacts, 'gpus' | 'queue'>> {
  const rows = async (look: Look) =>
    wholeText((await reader.lookAll([look], signal))[0])
      ?.split('\n')
      .map((line) => line.split('|').map((word) => word.trim()));
  const jobs = Object.values(before?.jobsByState ?? {}).reduce((sum, count) => sum + count, 0);
  const [groups, queue] = await Promise.all([
    nodes.compute_nodes.some(hasGpus) ? rows(slurmGpusLook(slurm)) : undefined,
    before !== null && jobs <= mostJobs ? rows(slurmQueueLook(slurm)) : undefined,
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
          .slice(0, shown)
          .map(([id = '', user = '', , start = '', , reason = '']) => ({
            id,
            user,
            start: start.slice(5, 16).replace('T', ' '),
            reason,
          })),
        users: usageOf(inState('RUNNING').map(([, user = '', , , tres = '']) => ({user, tres}))).slice(0, shown),
      },
    }),
  };
}
