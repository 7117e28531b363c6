// Large or fast submissions may become slower, but must not pause Slurm, fail a call or use much memory.

import {expect, it, onTestFinished} from 'vitest';
import {untilGreen} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

const submit = 'sbatch --quiet --hold --job-name=load --output=/dev/null --chdir=/tmp';
const random = (bytes: number) => `head -c ${(bytes * 3) / 4} /dev/urandom | base64`;

it.each([
  ['one loop of 300 scripts of 3.5 MB', 1, 300, `{ printf '#!/bin/sh\\nexit\\n'; ${random(3_500_000)}; } | ${submit}`],
  ['two loops of 4,500 environments of 100 kB', 2, 4500, `LARGE=$(${random(100_000)}) ${submit} --wrap true`],
])(
  '%s cause no pause, no failed call and no failover',
  async (name, loops, count, command) => {
    const {lab} = await deployedLab();
    const slurm = slurmOn(lab);
    onTestFinished(async () => {
      await lab.ssh('node001', 'scancel --name=load', {timeoutMs: 800_000});
      // The accounting stores every script, which keeps the database busy for minutes.
      await untilGreen(lab.config, 600_000);
    }, 1_500_000);
    const active = await slurm.active();
    const daemon = await slurm.on(active, 'pgrep -x slurmctld');
    const before = (await slurm.queued('load')).length;
    const since = Math.floor(Date.now() / 1000);

    const loop = `for n in $(seq ${count}); do SECONDS=0; ${command} || echo failed; echo $SECONDS >&3; done &\n`;
    const input = `exec 3>/run/call-seconds\n${loop.repeat(loops)}wait`;
    const {stdout, stderr} = await lab.ssh('node001', 'bash', {input, timeoutMs: 3_300_000});
    const seconds = Math.round(Date.now() / 1000 - since);

    expect({stdout, stderr}).toEqual({stdout: '', stderr: ''});
    expect(await slurm.queued('load')).toHaveLength(before + loops * count);
    expect(await slurm.on(active, 'pgrep -x slurmctld')).toBe(daemon);
    expect(await slurm.on(active, `journalctl -u slurmctld -o cat --since @${since}`)).not.toMatch(/paus/i);
    const peakMiB = async (host: string, unit: string) =>
      Number(
        await slurm.on(host, `awk '/^VmHWM/ {print int($2 / 1024)}' /proc/$(systemctl show -P MainPID ${unit})/status`),
      );
    const peaks = await Promise.all(
      controllers.flatMap((host) => [peakMiB(host, 'slurmctld'), peakMiB(host, 'hpcha-slurm-store')]),
    );
    const slowest = Number(await slurm.on('node001', 'sort -n /run/call-seconds | tail -n 1'));
    process.stdout.write(
      `${name}: ${seconds} s, at most ${slowest} s for a call. Peak MiB of each supervisor and store: ${peaks.join(' ')}\n`,
    );
    expect(Math.max(...peaks)).toBeLessThan(300);
  },
  3_600_000,
);
