// systemctl only says that a unit has failed, so the error of a step includes the cause from the unit's journal.

import {expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {applyOperation} from '../../src/engine/runner/operations/registry.ts';
import {makePermit} from '../../src/engine/runner/permit.ts';
import {FakeCluster, never} from './fake-cluster.ts';

const start = {kind: 'unit', unit: 'x', state: 'started'} as const;
const restart = {kind: 'restart', unit: 'x', mark: 'm', how: 'restart'} as const;

/** The error of the operation on a host whose systemctl fails with `code`. */
function failureOf(operation, journal, code = 'command') {
  const cluster = new FakeCluster('a');
  const host = cluster.host('a');
  host.commands.set('journalctl', journal);
  host.beforeWrite = () => {
    throw new HpchaError({code, where: 'a', what: 'Job for x failed.'});
  };
  const context = {...host.connection(), secrets: cluster.secrets, permit: makePermit('t', 'h'), timeoutMs: 5000};
  return applyOperation(operation, {...context, progress: () => undefined}, never).catch((thrown) => thrown);
}

const printing = (lines) => () => ({exitCode: 0, stdout: `${lines.join('\n')}\n`});
const notes = (count) => Array.from({length: count}, (_, index) => `[Note] step ${index}`);

it.each([start, restart])('a failed $kind operation shows the error that preceded a long shutdown', async (each) => {
  const {code, what} = await failureOf(each, printing([...notes(50), '[ERROR] port 3306 is in use', ...notes(80)]));

  expect(code).toBe('command');
  expect(String(what).split('\n')).toEqual([
    'Job for x failed.',
    'from the systemd journal of x:',
    '[ERROR] port 3306 is in use',
    ...notes(80).slice(-4),
  ]);
});

it('shows only the first errors of a flood, because the later ones follow from them', async () => {
  const errors = Array.from({length: 100}, (_, index) => `fatal: ${index}`);

  const {what} = await failureOf(start, printing(errors));

  expect(String(what).split('\n').slice(2)).toEqual([...errors.slice(0, 6), ...errors.slice(-4)]);
});

it('adds nothing if the unit has logged nothing', async () => {
  expect(String((await failureOf(start, printing([]))).what)).toBe('Job for x failed.');
});

it('remains a definite failure if the journal cannot be read, and says why', async () => {
  const {code, what} = await failureOf(start, () => {
    throw new HpchaError({code: 'timeout', where: 'a', what: 'timed out'});
  });

  expect(code).toBe('command');
  expect(String(what)).toBe('Job for x failed.\nthe systemd journal of x could not be read: timed out');
});

it('leaves a broken connection as it is, because the outcome is then unknown', async () => {
  const {code, what} = await failureOf(start, printing(['[ERROR] old']), 'unreachable');

  expect([code, String(what)]).toEqual(['unreachable', 'Job for x failed.']);
});

it("does not take MariaDB's notes for errors, although they contain such words", async () => {
  const harmless = Array.from({length: 6}, () => '[Note] WSREP: Failed to open gvwstate.dat');

  const {what} = await failureOf(start, printing([...harmless, '[ERROR] unknown option', ...notes(4)]));

  expect(String(what).split('\n').slice(2)).toEqual(['[ERROR] unknown option', ...notes(4)]);
});
