// A healthy cluster that runs jobs raises no warning. HPCHA_HEALTHY_MINUTES=120 gives the full length.

import {setTimeout as pause} from 'node:timers/promises';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {asUser, outageSite} from './support/outage-site.ts';

const minutes = Number(process.env['HPCHA_HEALTHY_MINUTES'] ?? 20);
const pollIntervalMs = 10_000;
const queueLength = 20;
let site: Awaited<ReturnType<typeof outageSite>>;

beforeAll(async () => {
  site = await outageSite('healthy');
});
afterAll(() => site.end());

it(
  `status stays ok for ${minutes} minutes while jobs run, fail and write to the volume`,
  async () => {
    await site.on('server1', 'install -d -o nobody /mnt/glusterfs/load');
    const job = 'sleep 15; head -c 1M /dev/urandom >data-$((SLURM_JOB_ID % 50)); [ $((SLURM_JOB_ID % 10)) != 0 ]';
    const refill = `for n in $(seq $(squeue -h | wc -l) ${queueLength - 1}); do
      ${asUser} sbatch -Q -J load -D /mnt/glusterfs/load -t 5 --mem=10M -o last.out --wrap '${job}'; done`;
    const problems: string[] = [];
    const deadline = Date.now() + minutes * 60_000;
    let polls = 0;
    for (; Date.now() < deadline; polls += 1) {
      await site.on('server2', refill);
      const {verdict, findings} = (await statusOf(site.config)).status;
      const lines = findings.filter(({level}) => level !== 'info').map(({code, what}) => `${code}: ${what}`);
      if (verdict !== 'ok') {
        problems.push(`${new Date().toISOString()} ${verdict} ${lines.join('; ')}`);
        // The full run takes two hours, so a problem is printed when it occurs.
        process.stdout.write(`${problems.at(-1)}\n`);
      }
      await pause(pollIntervalMs);
    }
    const completed = Number(
      await site.on('server1', 'sacct -anX -S now-1day --name load -o state | grep -c COMPLETED'),
    );
    process.stdout.write(`${polls} polls of status, ${problems.length} not ok; ${completed} jobs completed\n`);
    expect(problems).toEqual([]);
    expect(completed).toBeGreaterThan(minutes);
  },
  (minutes + 10) * 60_000,
);
