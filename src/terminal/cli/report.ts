// `report`: usage, availability, incidents, drills and verified backups of a period, as text, CSV, HTML or JSON.

import {statSync} from 'node:fs';
import {access, constants, writeFile} from 'node:fs/promises';
import {dirname, extname, resolve} from 'node:path';
import {inputError} from '../../actions/input-validation.ts';
import {type Language, translate} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {reportText} from '../../base/text/report.ts';
import {incidentJson} from '../../engine/incidents/report.ts';
import {reportCsv} from '../../engine/report/csv.ts';
import {documentOf} from '../../engine/report/document.ts';
import {reportHtml} from '../../engine/report/html.ts';
import {type ReportOptions, readReport} from '../../engine/report/read-report.ts';
import type {Report} from '../../engine/report/report.ts';
import {formatCell, type ReportDocument, type Section} from '../../engine/report/tables.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import {messageOf} from '../../engine/transport/errors.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {progressLineOn} from './progress-line.ts';
import {withSession} from './run/session.ts';
import {textTable} from './text-table.ts';

function render(report: Report, format: string, language: Language): string {
  if (format === 'json') return reportAsJson(report, language);
  const document = documentOf(report, language);
  if (format === 'csv') return reportCsv(document);
  return format === 'html' ? reportHtml(document) : reportAsText(document);
}

/** The exit code is 3 if a part of the report could not be read. */
export async function runReport(io: CliIo, options: CommandOptions): Promise<number> {
  const given = (name: string): string | undefined => (typeof options[name] === 'string' ? options[name] : undefined);
  const path = given('output');
  if (options.json && given('format') !== undefined) throw inputError('report', t('give either --format or --json'));
  const format = options.json
    ? 'json'
    : (given('format') ??
      extname(path ?? '')
        .slice(1)
        .toLowerCase());
  const cannotWrite = (thrown: unknown): never => {
    throw inputError('report', t('cannot write {path}: {why}', {path: path ?? '', why: messageOf(thrown)}));
  };
  if (path !== undefined) await checkWritable(resolve(io.cwd, path)).catch(cannotWrite);
  const language = languageOf(options, io.env);
  const showProgress = progressLineOn(io);
  const wanted: ReportOptions = {
    from: given('from'),
    to: given('to'),
    user: given('user'),
    account: given('account'),
    isUsageOnly: options['usage'] === true,
    onMonth: (progress) => showProgress(t('reading the jobs of {month} ({number} of {count})', progress)[language]),
  };
  const report = await withSession(io, options, ({loaded: {config}, transport}) =>
    readReport({config, transport, maySudo: !options.watch, state: stateDirectory(io.env)}, wanted, io.signal),
  ).finally(() => showProgress(''));
  const content = render(report, format, language);
  if (path === undefined) io.stdout(content);
  else {
    await writeFile(resolve(io.cwd, path), content).catch(cannotWrite);
    for (const what of report.problems) io.stderr(`${t('warning: {what}', {what})[language]}\n`);
  }
  return report.problems.length === 0 ? 0 : 3;
}

/** Finds a wrong path before the report has taken minutes. It opens no file, because that would end a named pipe. */
async function checkWritable(path: string): Promise<void> {
  const existing = statSync(path, {throwIfNoEntry: false});
  if (existing?.isDirectory()) throw new Error('EISDIR: it is a directory');
  await access(existing === undefined ? dirname(path) : path, constants.W_OK);
}

function reportAsJson(report: Report, language: Language): string {
  const withDate = <Event extends {readonly at: number}>(event: Event) => ({
    ...event,
    at: new Date(event.at).toISOString(),
  });
  const json = {
    schema: 1,
    ...report,
    incidents: report.incidents?.map(incidentJson) ?? null,
    verifications: report.verifications?.map(withDate) ?? null,
    drills: report.drills?.map(withDate) ?? null,
    problems: report.problems.map((what) => translate(what, language)),
  };
  return `${JSON.stringify(json)}\n`;
}

function reportAsText({language, title, subtitle, warnings, sections}: ReportDocument): string {
  const tables = sections
    .filter(({isCsvOnly}) => isCsvOnly !== true)
    .map(
      (section) =>
        `\n${section.title}\n${section.rows.length === 0 ? `${reportText(language, 'none')}\n` : sectionTable(section)}`,
    );
  return [title, subtitle, ...warnings, tables.join('')].join('\n');
}

function sectionTable({columns, rows, total}: Section): string {
  const cells = [...rows, ...(total === undefined ? [] : [total])].map((row) =>
    columns.map((column, index) => formatCell(row[index] ?? null, column)),
  );
  return textTable(
    [columns.map(({title}) => title), ...cells],
    columns.map(({decimals}) => decimals !== undefined),
  );
}
