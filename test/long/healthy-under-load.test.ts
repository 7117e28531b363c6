// A healthy cluster raises no warning while a user works and makes mistakes. HPCHA_HEALTHY_MINUTES sets the length.

import {setTimeout as pause} from 'node:timers/promises';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {acted} from '../lab/support/acts.ts';
import {statusOf} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';
import {casesOfThisPart} from './support/parts.ts';

const minutes = Number(process.env['HPCHA_HEALTHY_MINUTES'] ?? 30) / 2;
const pollIntervalMs = 15_000;
let lab: Awaited<ReturnType<typeof deployedLab>>['lab'];

const asLee = (script: string) => lab.ssh('server2', 'runuser -l lee', {input: script});
const sbatch = 'sbatch --quiet --time=5 --mem=10M --output=last.out';
/** It writes to the volume, and one in ten fails. */
const job = 'sleep 15; head -c 1M /dev/urandom >data-$((SLURM_JOB_ID % 50)); [ $((SLURM_JOB_ID % 10)) != 0 ]';
const mistakes = [
  `${sbatch} --partition=nosuch --wrap true`,
  `${sbatch} --mem=9T --wrap true`,
  `${sbatch} --wrap ./nosuch`,
  `${sbatch} --output=missing/job.out --wrap true`,
  `${sbatch} --chdir=/root --wrap true`,
  `${sbatch} --dependency=afterok:99999999 --wrap true`,
  `${sbatch} --account=nosuch --wrap 'exit 3'`,
  'ssh -o BatchMode=yes -o StrictHostKeyChecking=no server1 true',
];

beforeAll(async () => {
  ({lab} = await deployedLab());
  await acted(lab.config, lab.name, 'user', 'add', 'lee', '--account', 'physics');
});
afterAll(() => on(lab, 'server1', 'scancel --user=lee'));

const loads = [
  {load: 'few jobs', queueLength: 1, isFull: false},
  {load: 'every CPU allocated and a long queue', queueLength: 500, isFull: true},
];

it.each(casesOfThisPart(loads))(
  `status stays ok for ${minutes} minutes with $load`,
  async ({load, queueLength, isFull}) => {
    const name = `load${queueLength}`;
    const refill = `for n in $(seq $(squeue -h -n ${name} | wc -l) ${queueLength - 1}); do
      ${sbatch} --job-name=${name} --nice --wrap '${job}' || exit; done`;
    const problems: string[] = [];
    const deadline = Date.now() + minutes * 60_000;
    let [polls, fullPolls] = [0, 0];
    for (; Date.now() < deadline; polls += 1) {
      expect(await asLee(refill)).toMatchObject({exitCode: 0});
      await asLee(mistakes[polls % mistakes.length]);
      const {verdict, findings} = (await statusOf(lab.config)).status;
      const lines = findings.filter(({level}) => level !== 'info').map(({code, what}) => `${code}: ${what}`);
      if (verdict !== 'ok') {
        problems.push(`${new Date().toISOString()} ${verdict} ${lines.join('; ')}`);
        // The run is long, so a problem is printed when it occurs.
        process.stdout.write(`${problems.at(-1)}\n`);
      }
      if (/^\d+\/0\//.test(await on(lab, 'server1', 'sinfo -h -n node001 -o %C'))) fullPolls += 1;
      await pause(pollIntervalMs);
    }
    const completed = Number(
      await on(lab, 'server1', `sacct -anX -S now-1day --name ${name} -o state | grep -c COMPLETED`),
    );
    const counts = `${polls} polls, ${fullPolls} without an idle CPU, ${problems.length} not ok`;
    process.stdout.write(`${load}: ${counts}; ${completed} jobs completed\n`);
    expect(problems).toEqual([]);
    expect(completed).toBeGreaterThan(minutes);
    expect(fullPolls > polls / 2).toBe(isFull);
  },
  (minutes + 10) * 60_000,
);
