// `report`: usage, availability, incidents, drills and verified backups of a period, as text, CSV, HTML or JSON.

import {writeFile} from 'node:fs/promises';
import {extname, resolve} from 'node:path';
import {inputError} from '../actions/input-validation.ts';
import {type Language, translate} from '../core/message.ts';
import {incidentJson} from '../incidents/report.ts';
import {reportCsv} from '../report/csv.ts';
import {documentOf} from '../report/document.ts';
import {reportHtml} from '../report/html.ts';
import {readReport} from '../report/read-report.ts';
import type {Report} from '../report/report.ts';
import {formatCell, type ReportDocument, type Section} from '../report/tables.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {t} from '../text/phrases.ts';
import {reportText} from '../text/report.ts';
import {messageOf} from '../transport/errors.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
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
  const wanted = {from: given('from'), to: given('to'), user: given('user'), account: given('account')};
  const report = await withSession(io, options, ({loaded: {config}, transport}) =>
    readReport({config, transport, maySudo: !options.watch, state: stateDirectory(io.env)}, wanted, io.signal),
  );
  const language = languageOf(options, io.env);
  const content = render(report, format, language);
  if (path === undefined) io.stdout(content);
  else {
    await writeFile(resolve(io.cwd, path), content).catch((thrown: unknown) => {
      throw inputError('report', t('cannot write {path}: {why}', {path, why: messageOf(thrown)}));
    });
    for (const what of report.problems) io.stderr(`${t('warning: {what}', {what})[language]}\n`);
  }
  return report.problems.length === 0 ? 0 : 3;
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
