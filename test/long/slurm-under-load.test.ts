// The Slurm lease must not expire only because the controllers are busy. HPCHA_TEST_LOAD_MINUTES=30 makes the load
// last longer than a shard may.

import {expect, it, onTestFinished} from 'vitest';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

const minutes = Number(process.env['HPCHA_TEST_LOAD_MINUTES'] ?? 20);
const loadMs = minutes * 60_000;
const unit = 'hpcha-test-load';
/** One busy loop per CPU, and a writer that keeps the disk of etcd and of Slurm's state full of unsynced data. */
const load = `for cpu in $(seq $(nproc)); do while :; do :; done & done
while dd if=/dev/zero of=/var/lib/${unit} bs=1M count=256 conv=fsync status=none; do :; done`;

it(
  `${minutes} minutes of full CPU and disk load on every controller cause no failover of Slurm`,
  async () => {
    const {lab} = await deployedLab();
    const slurm = slurmOn(lab);
    const onAll = (command: string) => Promise.all(controllers.map((host) => slurm.on(host, command)));
    const daemons = () => onAll('pgrep -x slurmctld || true');
    const before = await daemons();
    expect(before.filter(Boolean)).toHaveLength(1);
    const expectLongJobRuns = await slurm.startLongJob('loaded');

    await onAll(`cat >/run/${unit}.sh <<'END'\n${load}\nEND\nsystemd-run --collect --unit=${unit} sh /run/${unit}.sh`);
    onTestFinished(async () => {
      await onAll(`systemctl stop ${unit}; rm -f /var/lib/${unit}`);
      await slurm.on('node001', 'scancel --name=loaded');
    }, 120_000);
    const ids: string[] = [];
    const start = performance.now();
    while (performance.now() - start < loadMs) {
      ids.push(...(await slurm.submitHeld('loaded', 1)));
      await slurm.untilSaved(ids.at(-1));
      expect(await daemons(), `after ${Math.round((performance.now() - start) / 1000)} s`).toEqual(before);
    }

    await onAll(`systemctl is-active ${unit}`);
    expect(await slurm.queued('loaded')).toEqual(expect.arrayContaining(ids));
    await expectLongJobRuns();
    process.stdout.write(`${ids.length} jobs were submitted and saved under load\n`);
  },
  loadMs + 900_000,
);
