// Takes down what the lab tests of one project share, before them (what a run that was killed has left) and after them.

import {existsSync, rmSync} from 'node:fs';
import type {TestProject} from 'vitest/node';
import {labPaths, labRoot} from '../../../src/lab/paths.ts';
import {takeDown} from '../../../src/lab/take-down.ts';
import {cachePath, labName} from './deployed-lab.ts';
import {machinesName} from './machines.ts';

/** A lab that was named is whose it is. HPCHA_KEEP_LAB is set to keep the labs from one run of a test file to the next while working on it. */
const keeps = process.env['HPCHA_KEEP_LAB'] === '1' || process.env['HPCHA_TEST_LAB'] !== undefined;

export async function wipe(name: string): Promise<void> {
  if (keeps) return;
  if (name === labName) rmSync(cachePath, {recursive: true, force: true});
  const root = labRoot(process.env);
  if (existsSync(labPaths(root, name).dir)) await takeDown(root, name, true, () => undefined);
}

export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const shared = project.name === 'machines' ? machinesName : labName;
  await wipe(shared);
  return () => wipe(shared);
}
