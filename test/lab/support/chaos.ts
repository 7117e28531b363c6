// Runs `lab chaos` on the shared deployed lab.

import {expect} from 'vitest';
import {openLab} from '../../../src/lab/handle.ts';
import {cli} from './cli.ts';
import {deployedLab, labName} from './deployed-lab.ts';

const HEALTHY_SAVE = 'before-chaos';
const CAMPAIGN_MS = 3_000_000;

/** Saves the healthy lab, so that a failed campaign does not also fail the ones after it. */
export async function prepareChaosLab(): Promise<void> {
  const {lab} = await deployedLab();
  await lab.save(HEALTHY_SAVE);
}

export async function expectCampaignToPass(flags: readonly string[]): Promise<void> {
  const {exitCode, stdout, stderr} = await cli(['lab', 'chaos', '--name', labName, ...flags], {timeoutMs: CAMPAIGN_MS});
  process.stdout.write(stdout + stderr);
  if (exitCode !== 0) await (await openLab(labName)).restore(HEALTHY_SAVE);
  expect({exitCode, stderr, violations: stdout.match(/^VIOLATION .*/gm) ?? []}).toEqual({
    exitCode: 0,
    stderr: '',
    violations: [],
  });
}
