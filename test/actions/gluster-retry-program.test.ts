// Runs programs/members/gluster.sh against a stand-in for glusterd's handling of reset-brick.

import {spawnSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {shellProgram} from '../../src/actions/command-operations.ts';

/** The first commit fails with `firstError`, and leaves the brick running. */
function resetBrick(firstError) {
  const root = mkdtempSync(join(tmpdir(), 'hpcha-reset-'));
  onTestFinished(() => rmSync(root, {recursive: true}));
  const gluster = `cd ${root}; echo "$*" >>calls
    case "$*" in
      *' start') rm -f running ;;
      *) [ -e tried ] || { touch tried running; echo '${firstError}'; exit 1; }
        [ ! -e running ] || { echo 'Source brick must be stopped.'; exit 1; }
        touch committed ;;
    esac`;
  writeFileSync(join(root, 'gluster'), `#!/bin/sh\n${gluster}\n`, {mode: 0o755});
  writeFileSync(join(root, 'sleep'), '#!/bin/sh\n', {mode: 0o755});
  const [program, ...args] = shellProgram('members/gluster', 'volume', 'reset-brick', 'data', 'c:/b');
  const {status, stderr} = spawnSync(program, args, {env: {PATH: `${root}:/usr/bin:/bin`}, encoding: 'utf8'});
  const calls = readFileSync(join(root, 'calls'), 'utf8').trim().split('\n');
  return {status, stderr, calls, isCommitted: existsSync(join(root, 'committed'))};
}

it('stops the brick again if it was started after a commit that failed on a reconnecting peer', () => {
  const reset = '--mode=script volume reset-brick data c:/b';
  const attempt = [`${reset} start`, `${reset} c:/b commit force`];
  expect(resetBrick('c, is not connected at the moment.')).toMatchObject({
    status: 0,
    isCommitted: true,
    calls: [...attempt, ...attempt],
  });
});

it('reports a permanent error without another attempt', () => {
  expect(resetBrick('Brick not available.')).toMatchObject({
    status: 1,
    isCommitted: false,
    stderr: 'Brick not available.\n',
  });
});
