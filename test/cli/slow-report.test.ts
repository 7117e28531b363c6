// A report over many jobs takes minutes, so it shows its progress and checks its output path first.

import {tmpdir} from 'node:os';
import {expect, it} from 'vitest';
import {readUsage} from '../../src/engine/report/read-usage.ts';
import {progressLineOn} from '../../src/terminal/cli/progress-line.ts';
import {runReport} from '../../src/terminal/cli/report.ts';

it.each([
  ['in a missing directory', 'no-such-directory/usage.csv', /ENOENT/],
  ['that is a directory', '.', /EISDIR/],
])('an output path %s is refused before the cluster is read', async (_, output, cause) => {
  const error = await runReport({cwd: tmpdir(), env: {}}, {output, config: []}).catch((thrown) => thrown);
  expect([error.code, String(error.what)]).toEqual(['usage', expect.stringMatching(cause)]);
});

it('each month is announced before it is read', async () => {
  const events = [];
  const onMonth = ({month, number, count}) => events.push(`${month} ${number}/${count}`);
  await readUsage(async () => events.push('sacct'), [{name: '2026-01'}, {name: '2026-02'}], {onMonth});
  expect(events).toEqual(['2026-01 1/2', 'sacct', '2026-02 2/2', 'sacct']);
});

it.each([
  [true, ['\r\x1b[Kreading', '\r\x1b[K']],
  [false, []],
])('the progress is drawn and erased only on a terminal (%s)', (stdoutIsTty, expected) => {
  const written = [];
  const show = progressLineOn({stdoutIsTty, stderr: (text) => written.push(text)});
  for (const line of ['reading', 'reading', '']) show(line);
  expect(written).toEqual(expected);
});
