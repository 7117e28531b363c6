// `jobs`, `nodes` and the tables, such as `partitions`: the command-line twins of the console's pages.

import {inputError} from '../../actions/input-validation.ts';
import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError} from '../../base/core/error.ts';
import {type Language, translate} from '../../base/core/message.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import {type JobDetail, jobFiles, type Part, problemsOf} from '../../base/core/workload.ts';
import {jobOrders, listJobs, listNodes, nodeOrders} from '../../base/core/workload-lists.ts';
import {uiText} from '../../base/text/console.ts';
import {jobFacts} from '../../base/text/job-facts.ts';
import {t} from '../../base/text/phrases.ts';
import {tableCells, tableRecords} from '../../base/text/table-cells.ts';
import type {TableTopic} from '../../base/text/table-pages.ts';
import {
  jobColumns,
  type ListColumn,
  type Locale,
  type Measured,
  nodeColumns,
  noValue,
  shownColumns,
} from '../../base/text/workload-columns.ts';
import {readWorkload} from '../../engine/workload/read-workload.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {withSession} from './run/session.ts';
import {textTable} from './text-table.ts';
import {filterOf} from './workload-commands.ts';

function query<Query extends WorkloadQuery>(
  io: CliIo,
  options: CommandOptions,
  wanted: Query,
): Promise<WorkloadData<Query>> {
  return withSession(io, options, ({loaded: {config}, transport}) =>
    readWorkload({config, transport, maySudo: !options.watch}, wanted, io.signal),
  );
}

function localeOf(io: CliIo, options: CommandOptions): Locale {
  return {language: languageOf(options, io.env), now: Date.now(), zoneOffsetMinutes: -new Date().getTimezoneOffset()};
}

function printJson(io: CliIo, content: object): void {
  io.stdout(`${JSON.stringify({schema: 1, ...content})}\n`);
}

/** Prints the JSON or the text. The exit code is 1 if the result may be incomplete. */
function print(io: CliIo, options: CommandOptions, data: WorkloadData, json: () => object, text: () => string): number {
  const problems = problemsOf(data);
  if (options.json) printJson(io, {...json(), ...(problems.length > 0 && {problems})});
  else {
    io.stdout(text());
    for (const problem of problems) io.stderr(`${cleanText(translate(problem, languageOf(options, io.env)))}\n`);
  }
  return problems.length > 0 ? 1 : 0;
}

function listText<Item extends Measured>(
  items: readonly Item[],
  all: readonly ListColumn<Item>[],
  locale: Locale,
): string {
  const columns = shownColumns(all, items);
  const head = columns.map(({title}) => uiText(locale.language, title));
  const rows = items.map((item) => columns.map((column) => column.text(item, locale)));
  return textTable(
    [head, ...rows],
    columns.map(({align}) => align === 'right'),
  );
}

export async function runJobs(io: CliIo, options: CommandOptions, id: string | undefined): Promise<number> {
  if (id !== undefined) return runJob(io, options, id);
  if (options['print'] !== undefined) throw inputError('jobs', t('{given} requires a job ID', {given: '--print'}));
  const {finished, user} = options;
  const days = typeof finished === 'number' ? finished : null;
  const measures = options['use'] === true || options['sort'] === 'waste';
  if (measures && days !== null) throw inputError('jobs', t('--use and --sort waste apply only to running jobs'));
  const wanted = {kind: 'jobs', days, ...(typeof user === 'string' && {user})} as const;
  const all = await query(io, options, {...wanted, ...(measures && {use: 'now' as const})});
  const jobs = listJobs(all.jobs, filterOf(options), jobOrders.find((order) => order === options['sort']) ?? 'newest');
  return print(
    io,
    options,
    all,
    () => ({jobs}),
    () => listText(jobs, jobColumns, localeOf(io, options)),
  );
}

async function runJob(io: CliIo, options: CommandOptions, id: string): Promise<number> {
  const listOption = ['user', 'account', 'partition', 'state', 'node', 'filter', 'finished', 'sort', 'use'].find(
    (name) => options[name] !== undefined,
  );
  if (listOption !== undefined)
    throw inputError('jobs', t('{given} cannot be used with a job ID', {given: `--${listOption}`}));
  const {detail} = await query(io, options, {kind: 'job', id});
  const locale = localeOf(io, options);
  const name = jobFiles.find((file) => file === options['print']);
  if (options.json) printJson(io, detailJson(detail, locale.language));
  else if (name === undefined) io.stdout(detailText(detail, locale));
  else {
    const file = detail[name];
    if (!file.isRead) throw new HpchaError({code: 'missing', where: `job ${id}`, what: file.why});
    io.stdout(file.text);
    if (file.isCut) io.stderr(`${uiText(locale.language, 'detail.cut')}\n`);
  }
  return 0;
}

function detailJson({job, usage, script, stdout, stderr}: JobDetail, language: Language): object {
  const json = (part: Part<object>): object => (part.isRead ? part : {...part, why: translate(part.why, language)});
  return {job, usage: json(usage), script: json(script), stdout: json(stdout), stderr: json(stderr)};
}

function detailText(detail: JobDetail, locale: Locale): string {
  const {id, name, stdout, stderr} = detail.job;
  const facts = [
    {title: 'column.job', text: `${id}  ${name}`} as const,
    ...jobFacts(detail, locale),
    {title: 'detail.stdout', text: stdout ?? noValue} as const,
    {title: 'detail.stderr', text: stderr ?? noValue} as const,
  ];
  return textTable(facts.map(({title, text}) => [uiText(locale.language, title), text]));
}

export async function runNodes(io: CliIo, options: CommandOptions): Promise<number> {
  const all = await query(io, options, {kind: 'nodes', ...(options['use'] === true && {use: 'now' as const})});
  const nodes = listNodes(
    all.nodes,
    filterOf(options),
    nodeOrders.find((order) => order === options['sort']) ?? 'name',
  );
  return print(
    io,
    options,
    all,
    () => ({nodes}),
    () => listText(nodes, nodeColumns, localeOf(io, options)),
  );
}

export async function runTable(io: CliIo, options: CommandOptions, topic: TableTopic): Promise<number> {
  const data = await query(io, options, {kind: 'table', topic});
  const text = (): string => {
    const {titles, rows, isRightAligned} = tableCells(data.table, localeOf(io, options));
    return textTable([titles, ...rows], isRightAligned);
  };
  return print(io, options, data, () => ({[topic]: tableRecords(data.table)}), text);
}
