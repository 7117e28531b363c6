// The supervisor's programs start in another process, so that a slow start does not stop the renewals of the lease.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, describe, expect, test} from 'vitest';
import {runHere, runThroughLauncher} from '../../src/controller/supervisor/system/launcher.ts';
import {temporaryDirectory} from './support.ts';

const main = join(import.meta.dirname, '../../src/controller/supervisor/main.ts');
const launched = runThroughLauncher([process.execPath, main, 'slurm-ha', 'launcher']);
const launcherId = async () => Number((await launched('sh', ['-c', 'echo $PPID'])).stdout);

afterAll(async () => process.kill(await launcherId()));

/** While a process has a write lease on a file, the kernel delays each exec of it and sends SIGIO. */
const delayExec = `$| = 1; open(my $file, '<', $ARGV[0]) or die $!;
  $SIG{IO} = sub { print "exec waits\\n"; alarm $ARGV[1] }; $SIG{ALRM} = sub { exit 3 };
  fcntl($file, 1024, 1) or die $!; print "leased\\n"; <STDIN>`;

test.each([
  ['runs on while the launcher waits', launched, 30, 0],
  ['would stand still if it waited itself', runHere, 1, 3],
])('the event loop %s for an exec', async (_name, run, patienceSeconds, exitCode) => {
  await run('true', []);
  const program = join(temporaryDirectory(), 'program');
  writeFileSync(program, '#!/bin/sh\necho done\n', {mode: 0o755});
  const holder = spawn('perl', ['-e', delayExec, program, `${patienceSeconds}`], {stdio: ['pipe', 'pipe', 'inherit']});
  await once(holder.stdout, 'data');
  holder.stdout.once('data', () => holder.stdin.destroy());
  const [{stdout}, [code]] = await Promise.all([run(program, []), once(holder, 'exit')]);
  expect({stdout, code}).toEqual({stdout: 'done', code: exitCode});
});

describe.each([
  ['through the launcher', launched],
  ['directly', runHere],
])('a program that runs %s', (_name, run) => {
  test('gets its input and environment', async () => {
    const result = await run('sh', ['-c', 'cat; echo "$A" >&2'], {input: '한글\n"', env: {A: 'b'}});
    expect(result).toMatchObject({stdout: '한글\n"', stderr: 'b', failed: false});
  });

  test('reports a failure with its message', async () => {
    const failing = ['-c', 'echo "no $((1 + 1))" >&2; exit 1'];
    await expect(run('sh', failing)).rejects.toThrow(/exit code 1.*no 2/s);
    expect(await run('sh', failing, {reject: false})).toMatchObject({stderr: 'no 2', failed: true});
    await expect(run('/no/such/program', [])).rejects.toThrow('ENOENT');
  });

  test('is ended by its timeout and by its signal', async () => {
    await expect(run('sleep', ['100'], {timeout: 50})).rejects.toThrow('timed out');
    const cancellation = new AbortController();
    const running = run('sleep', ['100'], {cancelSignal: cancellation.signal});
    cancellation.abort();
    await expect(running).rejects.toThrow('canceled');
  });
});

test('a launcher that dies fails its programs, and is replaced', async () => {
  const first = await launcherId();
  const killLauncher = ['-c', 'kill -KILL $PPID'];
  await expect(launched('sh', killLauncher)).rejects.toThrow('the launcher of programs has failed: SIGKILL');
  expect(await launched('sh', killLauncher, {reject: false})).toMatchObject({failed: true});
  expect(await launcherId()).not.toBe(first);
});

test('the launcher ends with its supervisor', async () => {
  const launcher = spawn(process.execPath, [main, 'slurm-ha', 'launcher'], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  launcher.disconnect();
  expect(await once(launcher, 'exit')).toEqual([0, null]);
});
