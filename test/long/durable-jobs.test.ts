// No acknowledged job is lost, no cancellation is undone and no job starts twice, while the active controller fails
// repeatedly. HPCHA_TEST_POWER_FAILURES and HPCHA_TEST_FREEZES set the number of faults.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {setFrozen} from '../../src/lab/chaos/machine-faults.ts';
import {labContext} from '../../src/lab/context.ts';
import {labRoot} from '../../src/lab/paths.ts';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {untilHolds} from '../lab/support/drills.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

const powerFailures = Number(process.env['HPCHA_TEST_POWER_FAILURES'] ?? 10);
const freezes = Number(process.env['HPCHA_TEST_FREEZES'] ?? 3);
const directory = '/tmp/hpcha-durable-jobs';

it(
  `${powerFailures} power failures and ${freezes} freezes of the active controller lose no job and repeat none`,
  async () => {
    const {lab} = await deployedLab();
    const slurm = slurmOn(lab);
    const listed = async (file: string) =>
      (await slurm.on('node001', `touch ${directory}/${file}; cat ${directory}/${file}`)).split('\n').filter(Boolean);
    const freeze = async (host: string, isFrozen: boolean) =>
      setFrozen({lab: await labContext(labRoot(process.env), lab.name)}, host, isFrozen);
    async function untilLoadProgresses(): Promise<void> {
      const before = (await listed('cancelled')).length;
      await untilHolds('ten more jobs', async () => (await listed('cancelled')).length >= before + 10, 120_000);
    }

    const input = readFileSync(join(import.meta.dirname, 'support/job-load.sh'), 'utf8');
    await lab.ssh('node001', `rm -rf ${directory}; mkdir ${directory} && cat >${directory}/load.sh`, {input});
    await slurm.on('node001', `systemd-run --collect sh ${directory}/load.sh ${directory}`);
    const stopLoad = () => slurm.untilSucceeds('node001', `touch ${directory}/stop; test -e ${directory}/stopped`);
    onTestFinished(async () => {
      await stopLoad();
      await slurm.on('node001', 'for kind in held cancelled short; do scancel --name=durable-$kind; done');
    }, 120_000);

    for (let count = 0; count < powerFailures + freezes; count++) {
      await untilLoadProgresses();
      const victim = await slurm.active();
      const isPowerFailure = count < powerFailures;
      await (isPowerFailure ? lab.poweroff(victim) : freeze(victim, true));
      try {
        await slurm.active(controllers.filter((host) => host !== victim));
        await untilLoadProgresses();
      } finally {
        await (isPowerFailure ? lab.poweron(victim) : freeze(victim, false));
      }
      await slurm.untilSucceeds(victim, `grep -q '"role":"standby","problem":null' /run/hpcha-slurm/supervisor.json`);
      await slurm.untilSucceeds(
        victim,
        'mariadb -Ne "SHOW STATUS LIKE \'wsrep_local_state_comment\'" | grep -q Synced',
      );
    }
    await stopLoad();

    // A job whose launch was cut off is requeued within a minute, and Slurm then delays it by two more.
    await untilHolds('the short jobs', async () => (await slurm.queued('durable-short')).length === 0, 300_000);
    const without = (ids: string[], others: string[]) => [...new Set(ids).difference(new Set(others))];
    const started = await listed('started');
    const [cancelled, stillQueued] = [await listed('cancelled'), await slurm.queued('durable-cancelled')];
    expect({
      lost: without(await listed('held'), await slurm.queued('durable-held')),
      back: stillQueued.filter((id) => cancelled.includes(id)),
      neverStarted: without(await listed('short'), started),
      startedTwice: started.filter((id, index) => started.indexOf(id) !== index),
    }).toEqual({lost: [], back: [], neverStarted: [], startedTwice: []});
    expect(started).not.toEqual([]);
    expect((await statusOf(lab.config)).status.findings.filter(({code}) => code.startsWith('SlurmJobs'))).toEqual([]);
    await untilCalm(lab.config, 300_000);
  },
  (powerFailures + freezes) * 180_000 + 600_000,
);
