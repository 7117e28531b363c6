// `drill report` and `drill history`: the measurements of past drills and their trends.

import type {DrillReport} from '../../base/core/drill/report.ts';
import {worstRto} from '../../base/core/drill/report.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {drillText} from '../../base/text/drills.ts';
import {t} from '../../base/text/phrases.ts';
import {readReports} from '../../engine/runner/drill/drill-store.ts';
import {reportMarkdown} from '../../engine/runner/drill/report-markdown.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {padTo} from './run/plan-text.ts';

export async function runDrillReport(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const reports = await readReports(stateDirectory(io.env));
  const report = given === undefined ? reports[0] : reports.find(({runId}) => runId.startsWith(given));
  if (report === undefined) {
    const isEmpty = given === undefined || reports.length === 0;
    const what = isEmpty
      ? t('no drill has been run from this host yet')
      : t('this host has no drill report for run {run}', {run: given});
    throw new HpchaError({
      code: 'usage',
      where: 'drill',
      what,
      hint: `hpcha-tui drill ${isEmpty ? 'list' : 'history'}`,
    });
  }
  io.stdout(options.json ? `${JSON.stringify(report)}\n` : reportMarkdown(report, languageOf(options, io.env)));
  return 0;
}

/**
 * Lists the drills, newest first. For each drill that ran more than once, the trend of each service's downtime follows.
 */
export async function runDrillHistory(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const all = await readReports(stateDirectory(io.env));
  const reports = given === undefined ? all : all.filter(({drill}) => drill === given.toUpperCase());
  if (options.json) {
    const rows = reports.map(({timeline: _timeline, streams: _streams, ...rest}) => rest);
    io.stdout(`${JSON.stringify({schema: 1, drills: rows, trends: computeTrends(reports)})}\n`);
    return 0;
  }
  const language = languageOf(options, io.env);
  if (reports.length === 0) io.stdout(`${drillText(language, 'noDrills')}\n`);
  for (const report of reports) io.stdout(`${rowText(report, language)}\n`);
  for (const trend of computeTrends(reports)) io.stdout(`${trendText(trend, language)}\n`);
  return 0;
}

function rowText(report: DrillReport, language: Language): string {
  const {runId, startedAt, cluster, drill, target, by, result, services, healMs, reason} = report;
  const downtimes = services.map((service) => `${service.service} ${seconds(worstRto(service), language)}`).join('  ');
  const lost = services.reduce((sum, {loss}) => sum + (loss?.lost ?? 0), 0);
  const why = reason === null ? '' : `  ${reason}`;
  const ended = padTo(drillText(language, `result.${result}`), 7);
  return `${runId}  ${startedAt.slice(0, 19)}Z  ${cluster}  ${drill} ${target}  ${by}  ${ended} ${downtimes}  ${drillText(language, 'row', {lost, healed: seconds(healMs, language)})}${why}`;
}

type Trend = {
  readonly cluster: string;
  readonly drill: string;
  readonly service: string;
  readonly values: readonly (number | null)[];
  readonly medianMs: number | null;
};

function computeTrends(reports: readonly DrillReport[]): readonly Trend[] {
  const byDrill = Map.groupBy(reports.toReversed(), ({cluster, drill}) => `${cluster} ${drill}`);
  return [...byDrill.values()].flatMap((list) => {
    const [first] = list;
    if (first === undefined || list.length < 2) return [];
    const names = [...new Set(list.flatMap(({services}) => services.map(({service}) => service)))];
    return names.map((service): Trend => {
      const values = list.flatMap(({services}) => services.filter((each) => each.service === service).map(worstRto));
      return {cluster: first.cluster, drill: first.drill, service, values, medianMs: median(values)};
    });
  });
}

/** Null if the service failed to recover in any run, because a median would hide that. */
function median(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null).sort((a, b) => a - b);
  return known.length === values.length ? (known[Math.floor((known.length - 1) / 2)] ?? null) : null;
}

const bars = '▁▂▃▄▅▆▇█';

function trendText({cluster, drill, service, values, medianMs}: Trend, language: Language): string {
  const maximum = Math.max(1, ...values.map((value) => value ?? 0));
  const bar = values.map((value) => (value === null ? '!' : (bars[Math.round((value / maximum) * 7)] ?? '▁'))).join('');
  const last = seconds(values.at(-1) ?? null, language);
  return `${cluster} ${drill} ${service.padEnd(10)} ${bar}  ${drillText(language, 'trend', {median: seconds(medianMs, language), last, runs: values.length})}`;
}

function seconds(ms: number | null, language: Language): string {
  return ms === null ? drillText(language, 'never') : `${(ms / 1000).toFixed(2)} s`;
}
