// A user's own report, with a script in the place of sacct.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {readOwnReport} from '../../../src/portal/jobs/own-report.ts';

function reportWith(sacct: string, squeue = '') {
  const bin = mkdtempSync(join(tmpdir(), 'hpcha-own-report-'));
  onTestFinished(() => rmSync(bin, {recursive: true}));
  writeFileSync(join(bin, 'sacct'), `#!/bin/sh\n${sacct}\n`, {mode: 0o755});
  writeFileSync(join(bin, 'squeue'), `#!/bin/sh\n${squeue}\n`, {mode: 0o755});
  const run = {bin, account: {name: 'kim', home: bin, shell: '/bin/sh'}, signal: new AbortController().signal};
  return readOwnReport(run, 'lab', {from: '2025-03', to: '2025-03', language: 'en'});
}

it('is refused as unreadable, and not as a bug, if sacct prints something else than jobs', async () => {
  await expect(reportWith('echo Welcome to the cluster')).rejects.toMatchObject({refusal: 'slurm-unreadable'});
});

it('is refused, and shows no zero usage, while slurmdbd is down', async () => {
  const sacct = 'echo "sacct: error: Connection refused" >&2; exit 1';
  await expect(reportWith(sacct)).rejects.toMatchObject({refusal: 'accounting-down'});
});

const start = Date.parse('2025-03-31T23:00:00') / 1000;
const openRecords = [7, 8].map((id) => `echo '${id}|a|kim|cpu=128|${start}|${start}|Unknown|00:00:00|00:00:00|60'`);

it('charges a running job, but not a runaway job that the queue lacks', async () => {
  const report = await reportWith(openRecords.join('\n'), 'echo 7');
  expect(report.warnings).toEqual([expect.stringMatching(/1 runaway jobs are not charged.*\(8\)/)]);
  expect({...report, warnings: []}).toEqual(await reportWith(openRecords[0], 'echo 7'));
});

it('charges every job without an end, and says so, while slurmctld is down', async () => {
  const report = await reportWith(openRecords.join('\n'), 'echo "Unable to contact slurm controller" >&2; exit 1');
  expect(report.warnings).toEqual([expect.stringMatching(/2 jobs without an end count as running.*Unable to contact/)]);
  expect({...report, warnings: []}).toEqual(await reportWith(openRecords.join('\n'), 'echo 7; echo 8'));
});
