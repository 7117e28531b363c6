// Runs one vitest project and reports its counts, its failed files and the duration of each test.

import {chmodSync, mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, relative} from 'node:path';
import * as z from 'zod';
import type {Failure} from './failure-list.ts';
import type {SkippedTest} from './skipped-tests.ts';
import {run, type Tally} from './step.ts';

/** The duration of a test, or of the hooks of a file (a deployment, for instance). */
export type Timed = {readonly file: string; readonly title: string; readonly tookMs: number};

export type Report = Tally & {
  readonly failedFiles: readonly string[];
  readonly skipped: readonly SkippedTest[];
  readonly times: readonly Timed[];
};

const reportSchema = z.object({
  numPassedTests: z.number(),
  numFailedTests: z.number(),
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string().optional(),
      startTime: z.number(),
      endTime: z.number(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.string(),
          duration: z.number().nullish(),
          failureMessages: z.array(z.string()).nullish(),
        }),
      ),
    }),
  ),
});

type FileResult = z.infer<typeof reportSchema>['testResults'][number];

/** The package tests have no deadlines, so they use the CPU time that the other projects leave. */
const niceness: Readonly<Record<string, number>> = {package: 19};

/** Runs a project or some of its files. A non-zero exit without a failed test counts as one failure. */
export async function vitest(
  project: string,
  files: readonly string[],
  more: readonly string[] = [],
  env: NodeJS.ProcessEnv = {},
): Promise<Report> {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-test-'));
  const path = join(directory, 'report.json');
  // Tests use this as their temporary directory, some of them as other users. It is deleted with the report.
  chmodSync(directory, 0o1777);
  const scratch = project === 'pure' || project === 'screen' ? {TMPDIR: directory} : {};
  const status = await run(
    project,
    'nice',
    [
      '-n',
      String(niceness[project] ?? 0),
      'vitest',
      'run',
      '--project',
      project,
      '--reporter=default',
      '--reporter=json',
      `--outputFile=${path}`,
      ...more,
      ...files,
    ],
    // Ink draws nothing while CI is set; the children that draw must not inherit it.
    {...process.env, ...env, ...scratch, NO_COLOR: '1', HPCHA_TEST_CI: process.env['CI'] === 'true' ? 'true' : 'false'},
  );
  const report = readReport(path);
  rmSync(directory, {recursive: true, force: true});
  if (status === 0 || report.failed > 0) return report;
  const unexplained = {place: project, message: `vitest exited with ${status}, although no test failed`};
  return {...report, failed: 1, failures: report.failures.length > 0 ? report.failures : [unexplained]};
}

/** A file that cannot be loaded, or whose hook fails, has a message of its own. */
function failuresOf({name, message, assertionResults}: FileResult): Failure[] {
  const file = relative('.', name);
  const tests = assertionResults
    .filter(({status}) => status === 'failed')
    .map(({fullName, failureMessages}) => ({place: `${file}: ${fullName}`, message: failureMessages?.[0] ?? ''}));
  return message ? [{place: file, message}, ...tests] : tests;
}

/** A failed hook also makes vitest skip the tests of its file, and that is already reported as a failure. */
function skippedOf({name, status, assertionResults}: FileResult): readonly SkippedTest[] {
  if (status === 'failed') return [];
  return assertionResults
    .filter((test) => test.status !== 'passed')
    .map(({fullName}) => ({file: relative('.', name), title: fullName}));
}

export function readReport(path: string): Report {
  try {
    const report = reportSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
    return {
      passed: report.numPassedTests,
      failed: report.numFailedTests,
      failedFiles: report.testResults.filter(({status}) => status === 'failed').map(({name}) => relative('.', name)),
      failures: report.testResults.flatMap(failuresOf),
      skipped: report.testResults.flatMap(skippedOf),
      times: report.testResults.flatMap(({name, startTime, endTime, assertionResults}) => {
        const file = relative('.', name);
        const tests = assertionResults.map(({fullName, duration}) => ({file, title: fullName, tookMs: duration ?? 0}));
        const around = endTime - startTime - tests.reduce((sum, {tookMs}) => sum + tookMs, 0);
        return [...tests, {file, title: '(setup and teardown)', tookMs: around}];
      }),
    };
  } catch (cause) {
    const failures = [{place: 'vitest wrote no report', message: String(cause)}];
    return {passed: 0, failed: 1, failedFiles: [], failures, skipped: [], times: []};
  }
}
