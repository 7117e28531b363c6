// Fills the queue of a lab with the jobs of three projects, so that pictures show a cluster in use.

import type {Lab} from '../../src/lab/handle.ts';
import {runOnHost} from '../run-on-host.ts';

const users = ['chem01', 'bio02', 'ml03'] as const;

/** The user, the options of sbatch, and the command. */
const jobs = [
  ['bio02', '-J index-genome -t 30', 'true'],
  ['chem01', '-J md-280K -t 2:00:00', 'false'],
  ['ml03', '-J prepare-data -t 1:00:00', 'true'],
  ['chem01', '-J md-300K -t 12:00:00', 'sleep 900'],
  ['ml03', '-J train-unet -t 2-00:00:00', 'sleep 900'],
  ['bio02', '-J align-reads -t 4:00:00 --array=1-200%2', 'sleep 900'],
  ['chem01', '-J relax-bulk -t 8:00:00 -c 2', 'sleep 900'],
  ['ml03', '-J train-unet -t 2-00:00:00 --dependency=singleton', 'sleep 900'],
  ['ml03', '-J sweep-rate -t 6:00:00 --array=1-48', 'sleep 900'],
  ['chem01', '-J phonons -t 1-00:00:00 --hold', 'sleep 900'],
  ['bio02', '-J call-variants -t 3:00:00 --begin=now+8hours', 'sleep 900'],
] as const;

export async function withSampleJobs(lab: Lab, use: () => Promise<void>): Promise<void> {
  const nodes = (await runOnHost(lab, 'server1', 'sinfo -hN -o %N')).split('\n');
  const addUsers = users.map((user, index) => `id ${user} || useradd -u ${2501 + index} ${user}`).join('\n');
  for (const host of new Set(['server1', 'server2', 'server3', ...nodes])) await runOnHost(lab, host, addUsers);
  try {
    for (const [user, options, command] of jobs)
      await runOnHost(
        lab,
        'server1',
        `runuser -u ${user} -- sbatch -D /tmp -o /dev/null ${options} --wrap '${command}'`,
      );
    await use();
  } finally {
    for (const user of users) await runOnHost(lab, 'server1', `scancel -u ${user}`);
  }
}
