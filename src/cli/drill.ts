// `drill list`: the catalogue with what the configuration predicts; it asks nobody.

import {drillIds, drills} from '../actions/drills/catalogue.ts';
import type {DrillContext} from '../actions/drills/faults.ts';
import {findConfig} from '../config/find-config.ts';
import {loadConfig} from '../config/load.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Predictions} from '../core/drill/drill.ts';
import {type DrillReport, worstRto} from '../core/drill/report.ts';
import {HpchaError} from '../core/error.ts';
import type {Language} from '../core/message.ts';
import type {RunProgress} from '../core/run-event.ts';
import {emptySnapshot} from '../core/snapshot.ts';
import {readReport, readReports} from '../runner/drill/drill-store.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {drillName, drillText, reportMarkdown} from '../text/drills.ts';
import {t} from '../text/phrases.ts';
import type {CliIo} from './io.ts';
import {type CommandOptions, languageOf, oneConfig} from './options.ts';
import {planAndRun} from './run/plan-and-run.ts';
import {padTo} from './run/plan-text.ts';
import {runFlags} from './run/run-flags.ts';

export async function runDrillList(io: CliIo, options: CommandOptions): Promise<number> {
  const {config} = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const language = languageOf(options, io.env);
  const rows = drills.map((drill) => {
    const predictedMs = drill.predict(contextOf(config));
    const {id, class: kind, title, target} = drill;
    return {id, class: kind, title, target, predictedMs, allowed: kind !== 'L' || config.lab};
  });
  if (options.json) {
    io.stdout(`${JSON.stringify({schema: 1, drills: rows})}\n`);
    return 0;
  }
  for (const row of rows) {
    const mark = row.allowed ? row.class : `${row.class} (${drillText(language, 'labOnly')})`;
    io.stdout(
      `${row.id}  ${padTo(mark, 12)} ${row.title[language]}\n     ${drillText(language, 'target', {target: drillName(language, row.target), predicted: predictedText(row.predictedMs, language)})}\n`,
    );
  }
  io.stdout(`\n${drillText(language, 'classes')}\n`);
  return 0;
}

/** As if the first controller had every role: what its loss would cost. */
function contextOf(config: ClusterConfig): DrillContext {
  const target = config.nodes.controllers[0]?.hostname ?? '';
  const roles = {vipOwner: target, redisMaster: target, slurmControl: target, slurmdbd: target};
  return {config, snapshot: emptySnapshot(config.cluster.name, 0), roles, target};
}

function predictedText(predicted: Predictions, language: Language): string {
  const parts = Object.entries(predicted).filter(([, ms]) => ms !== null && ms !== 0);
  if (Object.keys(predicted).length === 0) return drillText(language, 'allAway');
  return parts.length === 0
    ? drillText(language, 'noInterruption')
    : parts.map(([name, ms]) => `${name} ${(Number(ms) / 1000).toFixed(1)} s`).join(', ');
}

// `drill run ID`: plan, confirmation by class, run, and the report when it has ended.

export async function runDrillRun(io: CliIo, options: CommandOptions, given: string): Promise<number> {
  const flags = runFlags(options);
  const drill = given.toUpperCase();
  if (!drillIds.includes(drill)) {
    const hint = t('valid drills: {names} (see hpcha-tui drill list)', {names: drillIds.join(', ')});
    throw new HpchaError({code: 'usage', where: 'drill', what: t('unknown drill {drill}', {drill: given}), hint});
  }
  const target = options['target'];
  const input = {drill, ...(typeof target === 'string' ? {target} : {})};
  const report = async ({started}: RunProgress): Promise<DrillReport | null> =>
    started === null ? null : readReport(stateDirectory(io.env), started.runId);
  return planAndRun(io, {
    request: {action: 'drill', input, overrides: flags.overrides},
    ...{options, flags, rolling: false},
    summary: {
      json: async (progress) => ({report: await report(progress)}),
      text: async (progress) => {
        const found = await report(progress);
        return found === null ? '' : `\n${reportMarkdown(found, languageOf(options, io.env))}`;
      },
    },
  });
}

// `drill report` and `drill history`: what drills measured, and how their figures went over time.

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

/** Newest first; below, for each drill that was run more than once, the figures of every service from old to new. */
export async function runDrillHistory(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const all = await readReports(stateDirectory(io.env));
  const reports = given === undefined ? all : all.filter(({drill}) => drill === given.toUpperCase());
  if (options.json) {
    const rows = reports.map(({timeline: _timeline, streams: _streams, ...rest}) => rest);
    io.stdout(`${JSON.stringify({schema: 1, drills: rows, trends: trendsOf(reports)})}\n`);
    return 0;
  }
  const language = languageOf(options, io.env);
  if (reports.length === 0) io.stdout(`${drillText(language, 'noDrills')}\n`);
  for (const report of reports) io.stdout(`${rowText(report, language)}\n`);
  for (const trend of trendsOf(reports)) io.stdout(`${trendText(trend, language)}\n`);
  return 0;
}

function rowText(report: DrillReport, language: Language): string {
  const {runId, startedAt, cluster, drill, target, by, result, services, healMs, reason} = report;
  const figures = services.map((service) => `${service.service} ${seconds(worstRto(service), language)}`).join('  ');
  const lost = services.reduce((sum, {loss}) => sum + (loss?.lost ?? 0), 0);
  const why = reason === null ? '' : `  ${reason}`;
  const ended = padTo(drillText(language, `result.${result}`), 7);
  return `${runId}  ${startedAt.slice(0, 19)}Z  ${cluster}  ${drill} ${target}  ${by}  ${ended} ${figures}  ${drillText(language, 'row', {lost, healed: seconds(healMs, language)})}${why}`;
}

type Trend = {
  readonly cluster: string;
  readonly drill: string;
  readonly service: string;
  readonly values: readonly (number | null)[];
  readonly medianMs: number | null;
};

function trendsOf(reports: readonly DrillReport[]): readonly Trend[] {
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

/** null where any of them did not come back: a median would hide it. */
function median(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null).sort((a, b) => a - b);
  return known.length === values.length ? (known[Math.floor((known.length - 1) / 2)] ?? null) : null;
}

const bars = '▁▂▃▄▅▆▇█';

function trendText({cluster, drill, service, values, medianMs}: Trend, language: Language): string {
  const most = Math.max(1, ...values.map((value) => value ?? 0));
  const bar = values.map((value) => (value === null ? '!' : (bars[Math.round((value / most) * 7)] ?? '▁'))).join('');
  const last = seconds(values.at(-1) ?? null, language);
  return `${cluster} ${drill} ${service.padEnd(10)} ${bar}  ${drillText(language, 'trend', {median: seconds(medianMs, language), last, runs: values.length})}`;
}

function seconds(ms: number | null, language: Language): string {
  return ms === null ? drillText(language, 'never') : `${(ms / 1000).toFixed(2)} s`;
}
