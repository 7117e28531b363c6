// Runs a program concurrently with others, and prefixes each line of its output with a name.

import {spawn} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import {createInterface} from 'node:readline';
import type {Failure} from './failure-list.ts';

export type Tally = {passed: number; failed: number; readonly failures: Failure[]};

export function addFailures(total: Tally, part: Tally): void {
  total.failed += part.failed;
  total.failures.push(...part.failures);
}

const started = performance.now();

/** Seconds since the run began, in whole numbers. */
export function secondsSinceStart(): number {
  return Math.round((performance.now() - started) / 1000);
}

/** The CPU time that a hypervisor has withheld since the boot. It is the eighth number of /proc/stat, in 1/100 s. */
function stolenSeconds(): number {
  return existsSync('/proc/stat') ? Number(readFileSync('/proc/stat', 'utf8').split(/\s+/)[8]) / 100 : 0;
}

const stolenBefore = stolenSeconds();

/** Each line has the stolen time, because a run that is killed at its time limit prints no summary. */
export function say(line: string): void {
  const stolen = Math.round(stolenSeconds() - stolenBefore);
  process.stdout.write(`==> [${secondsSinceStart()}s${stolen > 0 ? `, ${stolen}s of CPU stolen` : ''}] ${line}\n`);
}

/** Returns the exit code, or 1 if the program cannot be started or is killed by a signal. */
export function run(
  name: string,
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  onLine?: (line: string) => void,
): Promise<number> {
  const child = spawn(command, args, {stdio: ['ignore', 'pipe', 'pipe'], env});
  for (const stream of [child.stdout, child.stderr]) {
    createInterface({input: stream}).on('line', (line) => {
      if (line.trim() === '') return;
      process.stdout.write(`${name.padEnd(8)} ${line}\n`);
      onLine?.(line);
    });
  }
  return new Promise((resolve) => {
    child.once('error', (error) => {
      process.stdout.write(`${name.padEnd(8)} ${error.message}\n`);
      resolve(1);
    });
    child.once('close', (code) => resolve(code ?? 1));
  });
}

/** A check that has no test cases of its own counts as one. */
export async function check(
  tally: Tally,
  name: string,
  title: string,
  command: string,
  args: readonly string[],
): Promise<boolean> {
  say(title);
  let lastLines: readonly string[] = [];
  const keepLastLines = (line: string): void => {
    lastLines = [...lastLines.slice(-4), line];
  };
  const good = (await run(name, command, args, process.env, keepLastLines)) === 0;
  tally[good ? 'passed' : 'failed'] += 1;
  if (good) return true;
  say(`FAILED: ${title}`);
  tally.failures.push({place: title, message: lastLines.join('\n')});
  return false;
}
