// A user's own report, with a script in the place of sacct.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {readOwnReport} from '../../../src/web/jobs/own-report.ts';

function reportWith(sacct: string) {
  const bin = mkdtempSync(join(tmpdir(), 'hpcha-own-report-'));
  onTestFinished(() => rmSync(bin, {recursive: true}));
  writeFileSync(join(bin, 'sacct'), `#!/bin/sh\n${sacct}\n`, {mode: 0o755});
  const run = {bin, account: {name: 'kim', home: bin, shell: '/bin/sh'}, signal: new AbortController().signal};
  return readOwnReport(run, 'lab', {from: '2025-03', to: '2025-03', language: 'en'});
}

it('is refused as unreadable, and not as a bug, if sacct prints something else than jobs', async () => {
  await expect(reportWith('echo Welcome to the cluster')).rejects.toMatchObject({refusal: 'slurm-unreadable'});
});

it('is refused, and shows no zero usage, while slurmdbd is down', async () => {
  const sacct = 'echo "sacct: error: Connection refused" >&2; exit 1';
  await expect(reportWith(sacct)).rejects.toMatchObject({refusal: 'slurm-down'});
});
