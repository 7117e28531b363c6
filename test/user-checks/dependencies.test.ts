// The test of a host name states a cause only if the lookup has failed.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished, vi} from 'vitest';
import {resolutionError} from '../../src/controller/user-checks/dependencies.ts';

it.each([
  ['succeeds', 'echo 10.0.0.102', 20_000, undefined],
  ['fails', 'exit 2', 20_000, 'the name server2 does not resolve'],
  ['does not finish', 'exec sleep 30', 1000, 'getent ahostsv4 server2: no response within 1 s'],
])('a lookup that %s is reported as that', async (_name, script, silenceMs, expected) => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-getent-'));
  writeFileSync(join(directory, 'getent'), `#!/bin/sh\n${script}\n`, {mode: 0o755});
  vi.stubEnv('PATH', `${directory}:${process.env['PATH']}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, {recursive: true});
  });
  expect(await resolutionError('server2', silenceMs)).toBe(expected);
});
