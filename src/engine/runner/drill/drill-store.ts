// Stores the latest 200 drill reports on the console's host, in $XDG_STATE_HOME/hpcha/drills/RUNID.

import {mkdir, readdir, readFile, rm} from 'node:fs/promises';
import {join} from 'node:path';
import type {DrillReport} from '../../../base/core/drill/report.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {storedJson} from '../../../base/core/json.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {t} from '../../../base/text/phrases.ts';
import {parseAnyStored} from '../../../base/text/stored.ts';
import {storeLastDrill} from './last-drills.ts';
import {reportMarkdown} from './report-markdown.ts';

const retainedReports = 200;

export async function makeDrillDirectory(state: string, runId: string): Promise<string> {
  const directory = join(state, 'drills', runId);
  await mkdir(directory, {recursive: true, mode: 0o700});
  return directory;
}

export function attemptsPath(directory: string): string {
  return join(directory, 'attempts.jsonl');
}

/** Writes the report as JSON and as Markdown. */
export async function writeReport(state: string, report: DrillReport): Promise<string> {
  const directory = await makeDrillDirectory(state, report.runId);
  await writeDurably(join(directory, 'report.json'), `${storedJson(report, 1)}\n`);
  await writeDurably(join(directory, 'report.md'), reportMarkdown(report));
  await storeLastDrill(state, report);
  await prune(state);
  return directory;
}

/** The result is newest first. A drill whose Runner was killed has no report and is not listed. */
export async function readReports(state: string): Promise<readonly DrillReport[]> {
  const names = await drillNames(state);
  const reports = await Promise.all(names.map((name) => readReport(state, name)));
  return reports.filter((report) => report !== null).toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
}

/** Returns null if the drill has no report. A file that cannot be parsed causes an error that names it. */
export async function readReport(state: string, runId: string): Promise<DrillReport | null> {
  const path = join(state, 'drills', runId, 'report.json');
  try {
    return parseAnyStored(await readFile(path, 'utf8')) as DrillReport;
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw new HpchaError({code: 'bad-data', where: path, what: t('cannot read this drill report'), cause: thrown});
  }
}

async function drillNames(state: string): Promise<readonly string[]> {
  try {
    return (await readdir(join(state, 'drills'))).filter((name) => /^[0-9a-f]{4,16}$/.test(name));
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return [];
    throw thrown;
  }
}

async function prune(state: string): Promise<void> {
  const reports = await readReports(state);
  for (const {runId} of reports.slice(retainedReports))
    await rm(join(state, 'drills', runId), {recursive: true, force: true});
}
