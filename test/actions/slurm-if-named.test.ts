// The program that starts slurmctld only on the controller that the shared state names.

import {existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {expect, onTestFinished, test} from 'vitest';
import {programText} from '../../src/assets.ts';

function twoControllers() {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-if-named-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const state = join(directory, 'state');
  mkdirSync(state);
  const read = (name: string) => (existsSync(join(directory, name)) ? readFileSync(join(directory, name), 'utf8') : '');
  // The function replaces the connection to the other controller's slurmctld.
  const text = `timeout() { [ -e ${directory}/other-listens ]; }\n${programText('slurm/if-named.sh')}`;
  const run = (...args: readonly string[]) => execa('sh', ['-c', text, 'sh', ...args], {reject: false});
  return {
    directory,
    state,
    name: (host: string) => run('name', state, host),
    isNamed: async (host: string) => (await run('check', state, host)).exitCode === 0,
    hasStarted: (host: string) => existsSync(join(directory, `${host}.started`)),
    role: (host: string) => () => read(host).trim(),
    start(host: string) {
      const peers = ['first', host === 'first' ? 'second' : 'first', 'unused'];
      const path = join(directory, host);
      const unit = run('run', state, host, path, ...peers, 'true', 'touch', `${path}.started`);
      onTestFinished(() => void unit.kill('SIGKILL'));
      return unit;
    },
  };
}

test('without a name, only the first controller starts slurmctld, and it records its name', async () => {
  const cluster = twoControllers();
  void cluster.start('second');
  await expect.poll(cluster.role('second')).toBe('standby');
  await cluster.start('first');
  expect([cluster.hasStarted('first'), cluster.hasStarted('second')]).toEqual([true, false]);
  expect(await cluster.isNamed('first')).toBe(true);
});

test('a standby starts slurmctld once it is named, and the first controller then stays a standby', async () => {
  const cluster = twoControllers();
  const second = cluster.start('second');
  await expect.poll(cluster.role('second')).toBe('standby');
  await cluster.name('second');
  await second;
  void cluster.start('first');
  await expect.poll(cluster.role('first')).toBe('standby');
  expect([cluster.hasStarted('first'), cluster.hasStarted('second')]).toEqual([false, true]);
});

test('a shorter name replaces a longer one', async () => {
  const cluster = twoControllers();
  await cluster.name('second');
  await cluster.name('first');
  expect([await cluster.isNamed('first'), await cluster.isNamed('second')]).toEqual([true, false]);
});

test.each([
  ['the state is missing', ({state}) => rmSync(state, {recursive: true})],
  ['the name cannot be read', ({state}) => mkdirSync(join(state, 'active-controller'))],
  ['the other controller runs slurmctld', ({directory}) => writeFileSync(join(directory, 'other-listens'), '')],
])('the first controller does not start slurmctld while %s', async (_, arrange) => {
  const cluster = twoControllers();
  arrange(cluster);
  const unit = cluster.start('first');
  const hasPaused = async () => (await execa('pgrep', ['-P', `${unit.pid}`, '-x', 'sleep'], {reject: false})).stdout;
  await expect.poll(hasPaused).not.toBe('');
  expect([cluster.role('first')(), cluster.hasStarted('first')]).toEqual(['waiting', false]);
});
