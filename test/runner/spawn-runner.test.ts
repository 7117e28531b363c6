// A Runner either starts and writes its log, or is dead. One that was reported as not started never executes the plan.

import {existsSync} from 'node:fs';
import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {spawnRunner} from '../../src/engine/runner/spawn-runner.ts';

let state: string;
const [program, main] = process.argv;

beforeEach(async () => {
  state = await mkdtemp(join(tmpdir(), 'hpcha-spawn-'));
});

afterEach(async () => {
  process.argv[1] = main ?? '';
  await rm(state, {recursive: true, force: true});
});

/** Stands for this program: `body` is what it does when it is started as a Runner; `state` is known to it. */
async function asRunner(body: string): Promise<void> {
  const path = join(state, 'program.mjs');
  const head = `import {writeFileSync} from 'node:fs';\nconst state = ${JSON.stringify(state)};\n`;
  await writeFile(path, `${head}${body}\n`);
  process.argv = [program ?? '', path, ...process.argv.slice(2)];
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

it('a Runner that writes no log in time is killed before it is reported as not started', async () => {
  await asRunner("setTimeout(() => writeFileSync(`${state}/changed`, ''), 1_200);");
  const asked = spawnRunner(state, 'abc123', 'input', process.env, 600);
  await expect(asked).rejects.toMatchObject({what: expect.stringContaining('it wrote no run log within 0.6 s')});
  await pause(1_500);
  expect(existsSync(join(state, 'changed'))).toBe(false);
});

it('a Runner that exits immediately is reported with its exit code', async () => {
  await asRunner('process.exit(70);');
  const asked = spawnRunner(state, 'abc123', 'input'.repeat(100_000), process.env);
  await expect(asked).rejects.toMatchObject({what: 'the Runner did not start: it exited with code 70'});
});

it('a Runner that has started its log keeps running', async () => {
  await asRunner("writeFileSync(`${state}/runs/abc123/journal.jsonl`, '{}'); setTimeout(() => undefined, 300);");
  const {pid} = await spawnRunner(state, 'abc123', 'input', process.env);
  expect(pid).toBeGreaterThan(0);
});
