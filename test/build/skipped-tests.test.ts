// A test that a machine cannot run is named, and never counts as passed.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {basename, join, resolve} from 'node:path';
import {expect, onTestFinished, test} from 'vitest';
import {skippedList, skipsAsFailures} from '../../scripts/test/skipped-tests.ts';
import {readReport} from '../../scripts/test/vitest.ts';

test("the tests of a group whose condition is false are found in vitest's report", () => {
  const root = mkdtempSync(join(tmpdir(), 'hpcha-skipped-'));
  onTestFinished(() => rmSync(root, {recursive: true}));
  const source = "it('runs', () => {}); describe.runIf(false)('as root', () => { it('links', () => {}); });";
  writeFileSync(join(root, 'a.test.js'), source);
  const flags = ['--globals', '--reporter=json', '--outputFile=report.json'];
  execFileSync(process.execPath, [resolve('node_modules/vitest/vitest.mjs'), 'run', ...flags], {cwd: root});
  const {passed, skipped} = readReport(join(root, 'report.json'));
  expect(passed).toBe(1);
  expect(skipped.map(({file, title}) => [basename(file), title])).toEqual([['a.test.js', 'as root links']]);
});

test('each file with skipped tests has one line for a user, and is one failure in CI', () => {
  const skipped = [
    {file: 'a', title: 'first'},
    {file: 'b', title: 'only'},
    {file: 'a', title: 'second'},
  ];
  expect(skippedList(skipped, false)).toMatch(/need root\.\n {4}a: first \(and 1 more\)\n {4}b: only\n$/);
  expect(skipsAsFailures(skipped).map(({place}) => place)).toEqual(['a', 'b']);
  expect([skippedList([], false), skipsAsFailures([])]).toEqual(['', []]);
});
