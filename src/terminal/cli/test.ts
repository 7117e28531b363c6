// `test`: runs the end-to-end tests as a plan, and summarises the result of each.

import {access, constants, writeFile} from 'node:fs/promises';
import {dirname, resolve} from 'node:path';
import * as z from 'zod';
import {type TestName, testOfStage} from '../../actions/test/scenario.ts';
import {HpchaError} from '../../base/core/error.ts';
import {type Language, type Text, translate} from '../../base/core/message.ts';
import type {RunProgress} from '../../base/core/run-progress.ts';
import {testNames} from '../../base/text/actions/testing.ts';
import {t} from '../../base/text/phrases.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {planAndRun} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';

export async function runTest(io: CliIo, options: CommandOptions): Promise<number> {
  const flags = runFlags(options);
  const test = chosenTest(options);
  const skip = skippedTests(options, test);
  const webUser = options['webUser'];
  if (webUser !== undefined && test !== 'web' && test !== 'all')
    throw usageError(t('--web-user applies only to the web test'));
  const input = {test, ...(typeof webUser === 'string' ? {webUser} : {}), ...(skip === '' ? {} : {skip})};
  const request = {action: 'test', input, overrides: flags.overrides} as const;
  const report = typeof options['report'] === 'string' ? resolve(io.cwd, options['report']) : null;
  if (report !== null && !flags.dryRun) await refuseUnwritable(report);
  const language = languageOf(options, io.env);
  const summary = {
    async json(progress: RunProgress): Promise<object> {
      if (report !== null) await writeReport(report, progress, language);
      return testsJson(progress);
    },
    async text(progress: RunProgress): Promise<string> {
      if (report !== null) await writeReport(report, progress, language);
      return testsText(progress, language);
    },
  };
  return planAndRun(io, {request, options, flags, rolling: true, summary});
}

function chosenTest(options: CommandOptions): 'all' | TestName {
  const given = options['test'];
  if (given === undefined) return 'all';
  if (options['all'] === true) throw usageError(t('--all and --test cannot be used together'));
  return parseTestName(String(given));
}

function parseTestName(given: string): TestName {
  const found = testNames.find((name) => name === given);
  if (found === undefined) throw usageError(t('unknown test {test}', {test: given}));
  return found;
}

/** Returns the names separated by spaces, as the action expects them. */
function skippedTests(options: CommandOptions, test: 'all' | TestName): string {
  const given = z.array(z.string()).parse(options['skipTest'] ?? []);
  const names = [...new Set(given.map(parseTestName))];
  if (names.length > 0 && test !== 'all') throw usageError(t('--test and --skip-test cannot be used together'));
  if (names.length === testNames.length) throw usageError(t('--skip-test excludes every test'));
  return names.join(' ');
}

/** Checks the report path before the tests run rather than after. */
async function refuseUnwritable(path: string): Promise<void> {
  const exists = await access(path).then(
    () => true,
    () => false,
  );
  await access(exists ? path : dirname(path), constants.W_OK).catch((cause: unknown) => {
    throw new HpchaError({code: 'usage', where: '--report', what: t('cannot write to {path}', {path}), cause});
  });
}

async function writeReport(path: string, progress: RunProgress, language: Language): Promise<void> {
  const {started, finished} = progress;
  const at = new Date().toISOString();
  const head = {title: started?.plan.title ?? '', at, result: finished?.result ?? 'unknown'};
  const text = path.endsWith('.json')
    ? `${JSON.stringify({schema: 1, ...head, ...testsJson(progress)}, null, 2)}\n`
    : `${translate(head.title ?? '', language)}\n${head.at}\n\n${testsText(progress, language)}`;
  await writeFile(path, text);
}

function usageError(what: Text): HpchaError {
  return new HpchaError({
    code: 'usage',
    where: 'test',
    what,
    hint: t('use --all, or --test with one of: {names}', {names: testNames.join(', ')}),
  });
}

type TestResult = {
  readonly test: string;
  readonly result: 'passed' | 'failed' | 'unknown' | 'not run';
  readonly steps: number;
  /** The code of a finding that says why the test, or a part of it, was not run. */
  readonly note: string | null;
};

/** The result of each test in plan order, followed by the tests of disabled services. */
export function resultsOf({started, steps}: RunProgress): readonly TestResult[] {
  const notes = started?.plan.notes ?? [];
  const byTest = Map.groupBy(started?.plan.steps ?? [], ({stage}) => testOfStage(stage) ?? '');
  const run = [...byTest].map(([test, list]): TestResult => {
    const states = list.map(({id}) => steps[id]?.state ?? 'waiting');
    const note = notes.find(({params}) => params['test'] === test)?.code ?? null;
    const of = {test, steps: list.length, note};
    if (states.includes('failed')) return {...of, result: 'failed'};
    if (states.includes('unknown')) return {...of, result: 'unknown'};
    const ended = states.every((state) => state === 'changed' || state === 'unchanged');
    return {...of, result: ended ? 'passed' : 'not run'};
  });
  const disabled = notes.flatMap(({code, params}) =>
    code === 'TestNotEnabled' ? [{test: String(params['test']), result: 'not run' as const, steps: 0, note: code}] : [],
  );
  return [...run, ...disabled];
}

function testsJson(progress: RunProgress): object {
  return {tests: resultsOf(progress)};
}

/** One line per test. A part that was not tested is noted below it, because the tick alone would promise too much. */
export function testsText(progress: RunProgress, language: Language): string {
  const glyphs = {passed: '✔', failed: '✖', unknown: '?', 'not run': '-'} as const;
  const lines = resultsOf(progress).map(({test, result, note}) => {
    const finding = progress.started?.plan.notes.find(({code, params}) => code === note && params['test'] === test);
    const why = finding === undefined ? '' : `  ${findingText(finding, language)}\n`;
    return `${glyphs[result]} ${test.padEnd(11)} ${result}\n${why}`;
  });
  return lines.join('');
}
