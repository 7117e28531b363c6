// The units' CPU priorities, on a virtual machine. A container of the lab may have no CPU controller.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {cpuPrioritySettings} from '../../src/actions/cpu-priority.ts';
import {galeraNice} from '../../src/base/core/galera-recovery.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('vm-priority', '--controllers', '1', '--compute', '0', '--traits', 'quick', '--vm', 'server1');
  // This unit stands in for the services of the Slurm lease.
  await site.on('server1', 'systemd-run --quiet --property=CPUWeight=1000 sleep infinity');
});
afterAll(() => site.end());

/** The CPU time of a busy unit with these settings, relative to an ordinary busy unit on the same CPU. */
async function relativeShare(settings: readonly string[]) {
  const start = (unit, properties) =>
    `systemd-run --quiet --collect --unit=${unit} -p Type=exec -p CPUAffinity=0 ${properties} sh -c 'while :; do :; done'`;
  const usage = "awk '/^usage_usec/ {print $2}' /sys/fs/cgroup/system.slice/busy-*.service/cpu.stat";
  const output = await site.on(
    'server1',
    `set -e; ${start('busy-1', settings.map((each) => `-p ${each}`).join(' '))}; ${start('busy-2', '')}
    ${usage}; sleep 5; ${usage}; systemctl stop busy-1 busy-2`,
  );
  const [ownBefore, otherBefore, ownAfter, otherAfter] = output.split('\n').map(Number);
  const share = (ownAfter - ownBefore) / (otherAfter - otherBefore);
  process.stdout.write(`${settings.join(' ')}: ${share.toFixed(2)} times the CPU time of an ordinary unit\n`);
  return share;
}

it('a nice value alone has no effect between units', async () => {
  expect(await relativeShare([`Nice=${galeraNice}`])).toBeCloseTo(1, 0);
});

it("MariaDB's priority runs ahead of an ordinary unit", async () => {
  expect(await relativeShare(cpuPrioritySettings(galeraNice))).toBeGreaterThan(2);
});

it('a low priority gives way to an ordinary unit', async () => {
  expect(await relativeShare(cpuPrioritySettings(10))).toBeLessThan(0.2);
});
