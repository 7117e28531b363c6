// The gluster commands of a plan wait for the lock of the pool.

import {expect, it} from 'vitest';
import {execKind} from '../../src/engine/runner/operations/exec.ts';

const {signal} = new AbortController();
const busy = 'Another transaction is in progress for data_volume. Please try again after some time.';
const output = (exitCode: number, stdout: string) => ({exitCode, stdout, stderr: '', truncated: false});
const startOf = (program: string) => ({
  kind: 'exec',
  argv: [program, 'volume', 'start', 'data_volume', 'force'],
  unless: {argv: [program, '--xml', 'volume', 'status'], expect: {kind: 'stdout-matches', pattern: '<status>1'}},
});

/** The last output is repeated. */
function hostWith(...outputs) {
  const next = async () => (outputs.length > 1 ? outputs.shift() : outputs[0]);
  return {inspector: {inspect: next}, writer: {host: 'server1', run: next}, timeoutMs: 60_000};
}

it('a status that met the lock is read again, and does not cause a forced start', async () => {
  const host = hostWith(output(0, `<opErrstr>${busy}</opErrstr>`), output(0, '<status>1</status>'));
  expect(await execKind.inspect(startOf('gluster'), host, signal)).toEqual({needed: false});
});

it('a change that met the lock is repeated', async () => {
  const host = hostWith(output(1, busy), output(1, 'Locking failed on server3.'), output(0, 'success'));
  expect(await execKind.apply(startOf('gluster'), host, signal)).toEqual({saw: 'success'});
});

it("a lock that lasts fails the step with Gluster's message", async () => {
  const host = {...hostWith(output(1, busy)), timeoutMs: 1000};
  await expect(execKind.apply(startOf('gluster'), host, signal)).rejects.toThrow(busy);
});

it.each([
  ['gluster', 'Commit failed on server3.'],
  ['mariadb', busy],
])('%s is not repeated after: %s', async (program, message) => {
  const host = hostWith(output(1, message), output(0, 'success'));
  await expect(execKind.apply(startOf(program), host, signal)).rejects.toThrow(message);
});
