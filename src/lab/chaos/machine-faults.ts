// Faults inside a machine: a freeze, a killed daemon, a full disk or volume.

import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {programText} from '../../assets.ts';
import {HpchaError} from '../../base/core/error.ts';
import {hostOf} from '../context.ts';
import {fileExists} from '../missing.ts';
import {asUser, attemptOn, type Campaign, failureOf, holdsWithin, LOCAL_DIRECTORY, runOn} from './campaign-context.ts';
import {DAEMONS, type Daemon} from './schedule.ts';

const EXIT_NO_PROCESS = 3;
const DISK_FILL = `${LOCAL_DIRECTORY}/fill`;

/** Uses the cgroup v2 freezer: unlike SIGSTOP it is invisible to the processes, and they can still be killed. */
export async function setFrozen({lab}: Campaign, host: string, frozen: boolean): Promise<void> {
  for (const group of hostOf(lab, host).groups) {
    const control = join(group, 'cgroup.freeze');
    if (await fileExists(control)) return writeFile(control, frozen ? '1' : '0');
  }
  if (frozen) throw new HpchaError({code: 'missing', where: host, what: 'cannot be frozen: cgroup v2 is not mounted'});
}

/** Returns false if the host does not run that daemon. */
export async function killDaemon(campaign: Campaign, host: string, daemon: Daemon): Promise<boolean> {
  const {unit, command} = DAEMONS[daemon];
  const outcome = await attemptOn(campaign, host, ['sh', '-c', programText('lab/chaos-kill.sh'), 'sh', unit, command]);
  if (outcome.exitCode === 0 || outcome.exitCode === EXIT_NO_PROCESS) return outcome.exitCode === 0;
  throw new HpchaError({code: 'command', where: host, what: `cannot kill ${daemon}: ${failureOf(outcome)}`});
}

const fill = (directory: string): readonly string[] => ['sh', '-c', programText('lab/chaos-fill.sh'), 'sh', directory];

export async function fillDisk(campaign: Campaign, host: string): Promise<void> {
  await runOn(campaign, host, fill(DISK_FILL), 120);
}

export async function freeDisk(campaign: Campaign, host: string): Promise<void> {
  await runOn(campaign, host, ['rm', '-rf', DISK_FILL], 120);
}

/** The volume may still be recovering from the episode before, so both directions try again. */
async function onVolume(campaign: Campaign, what: string, argv: readonly string[]): Promise<void> {
  if (!campaign.hasGluster) {
    campaign.log(`skipped: there is no Gluster volume to ${what}`);
    return;
  }
  const [node] = campaign.nodes;
  let failure = '';
  const succeeds = async (): Promise<boolean> => {
    const outcome = await attemptOn(campaign, node, asUser(argv), 120);
    failure = failureOf(outcome);
    return outcome.exitCode === 0;
  };
  if (!(await holdsWithin(campaign, 120_000, succeeds, 2000)))
    throw new HpchaError({code: 'command', where: node, what: `cannot ${what} the volume: ${failure}`});
}

export function fillVolume(campaign: Campaign): Promise<void> {
  return onVolume(campaign, 'fill', fill(`${campaign.sharedDirectory}/fill`));
}

export function freeVolume(campaign: Campaign): Promise<void> {
  // `rm -f` alone would also succeed while the volume is not mounted.
  const script = 'cd "$1" && rm -rf fill';
  return onVolume(campaign, 'free', ['sh', '-c', script, 'sh', campaign.sharedDirectory]);
}
