// Removes the shared lab of a test project after its tests, and also before them, in case an earlier run was killed.

import {existsSync, rmSync} from 'node:fs';
import type {TestProject} from 'vitest/node';
import {labPaths, labRoot} from '../../../src/lab/paths.ts';
import {takeDown} from '../../../src/lab/take-down.ts';
import {cachePath, labName} from './deployed-lab.ts';
import {saveJournals} from './journals.ts';
import {machinesName} from './machines.ts';

/** HPCHA_KEEP_LAB keeps the shared lab between runs. A lab that HPCHA_TEST_LAB names belongs to the developer. */
const keeps = (name: string): boolean =>
  (process.env['HPCHA_KEEP_LAB'] === '1' && name === labName) || process.env['HPCHA_TEST_LAB'] !== undefined;

export async function wipe(name: string): Promise<void> {
  if (keeps(name)) return;
  if (name === labName) rmSync(cachePath, {recursive: true, force: true});
  await saveJournals(name);
  const root = labRoot(process.env);
  if (existsSync(labPaths(root, name).dir)) await takeDown(root, name, true, () => undefined);
}

export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const shared = project.name === 'machines' ? machinesName : labName;
  await wipe(shared);
  return () => wipe(shared);
}
