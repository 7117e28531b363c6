// How programs/apps/session.py reports the end of its app.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {debianProgram} from '../../web-ui/browser/open-browser.ts';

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
  // A shell exits with the status of its last command.
  ['terminal', 'exit 130', 'ended', ''],
  ['terminal', 'kill -KILL $$', 'failed', 'SIGKILL'],
])('reports the %s app `%s` as %s', (serve, script, ended, cause) => {
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-session-'));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  const files = {'session.json': JSON.stringify({serve, idleSeconds: 0}), secret: 'a sample', script};
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const python = debianProgram('/usr/bin/python3', ['python3']) ?? 'python3';
  const {status, stderr} = spawnSync(python, ['-c', programText('apps/session.py'), folder], {
    env: {PATH: '/usr/bin:/bin', HOME: folder, SLURMD_NODENAME: 'server1'},
    encoding: 'utf8',
  });
  expect(JSON.parse(readFileSync(join(folder, 'state.json'), 'utf8'))).toEqual({ended});
  expect(status).toBe(ended === 'failed' ? 1 : 0);
  expect(/^hpcha-tui: .*: (.*)$/m.exec(stderr)?.[1] ?? '').toBe(cause);
});
