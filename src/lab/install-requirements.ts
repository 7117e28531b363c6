// Installs the lab's requirements on the local machine without starting any service.

import {chmod, readFile, rm, writeFile} from 'node:fs/promises';
import {fileExists} from './missing.ts';
import type {Progress} from './progress.ts';
import {assertNothingMissing, assertRootOnLinux, type MissingRequirement, missingRequirements} from './requirements.ts';
import {run} from './run-program.ts';

const POLICY = '/usr/sbin/policy-rc.d';
const MARK = '# hpcha-tui lab: no service starts while the lab installs its tools; removed afterwards';

export type PrepareOptions = {
  readonly installHostPackages?: boolean;
  readonly vm?: readonly string[] | undefined;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

/** Throws `refused` without root or Linux, and `missing` if requirements are unmet after the optional installation. */
export async function prepareLocalMachine(options: PrepareOptions): Promise<void> {
  assertRootOnLinux();
  let missing = await missingRequirements(process.env, options.vm !== undefined);
  if (options.installHostPackages === true && missing.length > 0) {
    await installHostPackages(missing, options.progress, options.signal);
    missing = await missingRequirements(process.env, options.vm !== undefined);
  }
  assertNothingMissing(missing);
}

/** Installs the missing packages and returns their names. policy-rc.d exits 101, so that no service is started. */
async function installHostPackages(
  missing: readonly MissingRequirement[],
  progress: Progress,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const packages = [...new Set(missing.flatMap((requirement) => requirement.package ?? []))];
  if (packages.length === 0) return [];
  progress(`this machine: apt-get install ${packages.join(' ')}`);
  const ours = await forbidServiceStarts();
  try {
    await run(['apt-get', '-q', 'update'], {timeoutMs: 300_000, signal});
    await run(['apt-get', '-q', 'install', '--yes', '--no-install-recommends', ...packages], {
      timeoutMs: 900_000,
      signal,
    });
  } finally {
    if (ours) await rm(POLICY, {force: true});
  }
  return packages;
}

/** Returns false if the system has its own policy, which is kept. A policy left by a killed run counts as ours. */
async function forbidServiceStarts(): Promise<boolean> {
  if ((await fileExists(POLICY)) && !(await readFile(POLICY, 'utf8')).includes(MARK)) return false;
  await writeFile(POLICY, `#!/bin/sh\n${MARK}\nexit 101\n`);
  await chmod(POLICY, 0o755);
  return true;
}
