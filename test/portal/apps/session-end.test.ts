// How programs/apps/session.py stops its app and reports its end.

import {spawnSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {createSessionCertificate} from '../../../src/portal/apps/session-certificate.ts';
import {debianProgram} from '../../browser/chromium/open-browser.ts';

const pem = await createSessionCertificate();

/** Returns when every process that shares the session's output has exited. */
function runSession(serve: string, script: string) {
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-session-'));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  const files = {'session.json': JSON.stringify({serve, idleSeconds: 0}), secret: 'a sample', 'tls.pem': pem, script};
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const python = debianProgram('/usr/bin/python3', ['python3']) ?? 'python3';
  const {status, stderr} = spawnSync(python, ['-c', programText('apps/session.py'), folder], {
    env: {PATH: '/usr/bin:/bin', HOME: folder, TMPDIR: folder, SLURMD_NODENAME: 'server1'},
    encoding: 'utf8',
  });
  return {status, stderr, read: (name: string) => readFileSync(join(folder, name), 'utf8')};
}

it.each([
  ['http', 'exit 0', 'ended', ''],
  ['http', 'exit 3', 'failed', 'exit 3'],
  ['http', 'kill -KILL $$', 'failed', 'SIGKILL'],
  ['vnc', 'ulimit -c 0; kill -SEGV $$', 'failed', 'SIGSEGV'],
  ['http', 'kill -TERM $$', 'failed', 'SIGTERM'],
  // The script does not use `exec`, so bash reports the signal as its exit status.
  ['http', "sh -c 'kill -KILL $$'; exit", 'failed', 'exit 137'],
  // Slurm signals every process of a cancelled job.
  ['http', 'kill -TERM $PPID $$', 'ended', ''],
  // The app has died of the signal, and one of its processes needs longer to exit.
  ['http', `(trap '' HUP TERM; kill -TERM $PPID; sleep 3) & wait`, 'ended', ''],
  // A shell exits with the status of its last command.
  ['terminal', 'exit 130', 'ended', ''],
  ['terminal', 'kill -KILL $$', 'failed', 'SIGKILL'],
])('reports the %s app `%s` as %s', (serve, script, ended, cause) => {
  const {read, status, stderr} = runSession(serve, script);
  expect(JSON.parse(read('state.json'))).toEqual({ended});
  expect(status).toBe(ended === 'failed' ? 1 : 0);
  expect(/^hpcha-tui: .*: (.*)$/m.exec(stderr)?.[1] ?? '').toBe(cause);
});

it('deletes the private directory only after an app that writes to it on shutdown has exited', () => {
  const {read} = runSession(
    'http',
    `printf %s "$PRIVATE" >~/private
trap '' HUP
trap 'sleep 0.5; mkdir -p "$PRIVATE/cache"; exit' TERM
kill -TERM $PPID
while :; do sleep 0.1; done`,
  );
  expect(existsSync(read('private'))).toBe(false);
});

it('ends although its app ignores the signals', () => {
  const {read} = runSession(
    'http',
    `trap '' HUP TERM; kill -TERM $PPID; until [ -e ~/state.json ]; do sleep 0.1; done`,
  );
  expect(JSON.parse(read('state.json'))).toEqual({ended: 'ended'});
});
