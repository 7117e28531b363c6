// Protects the clock of the local machine from time zone changes in lab hosts.

import {fileExists} from './missing.ts';
import type {Progress} from './progress.ts';
import {attempt} from './run-program.ts';

/**
 * Lab hosts share the kernel of the local machine. The first settimeofday(2) call with a time zone after a boot shifts
 * the clock by that zone's offset, so `timedatectl set-timezone Asia/Seoul` in a host would shift it by nine hours.
 * systemd prevents this at boot. Without systemd, this function makes that first call with UTC.
 */
export async function protectSystemClock(progress: Progress): Promise<void> {
  if (await fileExists('/run/systemd/system')) return;
  const sealed = await attempt(['hwclock', '--systz', '--utc']);
  if (sealed.exitCode !== 0)
    progress(`this machine: setting a time zone in a lab host may shift the system clock (${sealed.stderr.trim()})`);
}
