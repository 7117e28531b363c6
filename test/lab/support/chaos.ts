// Runs `lab chaos`, by default on the shared deployed lab.

import {randomInt} from 'node:crypto';
import {expect} from 'vitest';
import {openLab} from '../../../src/lab/handle.ts';
import {cli} from './cli.ts';
import {deployedLab, labName} from './deployed-lab.ts';

const HEALTHY_SAVE = 'before-chaos';
/** `lab restore` of this save restores the logs of the latest failed campaign. */
const FAILED_SAVE = 'failed-chaos';
const CAMPAIGN_MS = 3_000_000;

/** One new seed, or those of HPCHA_CHAOS_SEEDS=4,5,6. They are printed first, because a run may be killed. */
export function chaosSeeds(): readonly string[] {
  const seeds = process.env['HPCHA_CHAOS_SEEDS'] ?? String(randomInt(1, 1_000_000_000));
  process.stdout.write(`To repeat these campaigns, set HPCHA_CHAOS_SEEDS=${seeds}\n`);
  return seeds.split(',');
}

/** Saves the healthy lab, so that a failed campaign does not also fail the ones after it. */
export async function prepareChaosLab(): Promise<void> {
  const {lab} = await deployedLab();
  await lab.save(HEALTHY_SAVE);
}

export async function runCampaign(flags: readonly string[], name = labName) {
  const result = await cli(['lab', 'chaos', '--name', name, ...flags], {timeoutMs: CAMPAIGN_MS});
  process.stdout.write(result.stdout + result.stderr);
  return result;
}

export function expectNoViolation({exitCode, stdout, stderr}: Awaited<ReturnType<typeof runCampaign>>): void {
  expect({exitCode, stderr, violations: stdout.match(/^VIOLATION .*/gm) ?? []}).toEqual({
    exitCode: 0,
    stderr: '',
    violations: [],
  });
}

/** There is no second try, because a state that the cluster never leaves often depends on timing. */
export async function expectCampaignToPass(flags: readonly string[]): Promise<void> {
  const result = await runCampaign(flags);
  if (result.exitCode !== 0) {
    const lab = await openLab(labName);
    await lab.save(FAILED_SAVE);
    await lab.restore(HEALTHY_SAVE);
  }
  expectNoViolation(result);
}

/**
 * A campaign that was refused, or that only missed a recovery deadline, runs once more and is reported as unsteady,
 * like other tests with a deadline. Lost data and two active controllers never get a second try.
 */
export async function expectCampaignToPassOnSlowHost(flags: readonly string[]): Promise<void> {
  const first = await runCampaign(flags);
  const mayRepeat = first.exitCode !== 0 && !/^VIOLATION (?!no-recovery|not-verified)/m.test(first.stdout);
  if (mayRepeat) process.stdout.write(`\nUNSTEADY, is run a second time: lab chaos ${flags.join(' ')}\n`);
  expectNoViolation(mayRepeat ? await runCampaign(flags) : first);
}
