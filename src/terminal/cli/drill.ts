// `drill list` and `drill run`.

import {drillIds, drills} from '../../actions/drills/catalogue.ts';
import type {DrillContext} from '../../actions/drills/definition.ts';
import type {Predictions} from '../../base/core/drill/drill.ts';
import type {DrillReport} from '../../base/core/drill/report.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import type {RunProgress} from '../../base/core/run-progress.ts';
import {emptySnapshot} from '../../base/core/snapshot.ts';
import {drillName, drillText} from '../../base/text/drills.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {loadConfig} from '../../engine/config/load.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {readReport} from '../../engine/runner/drill/drill-store.ts';
import {reportMarkdown} from '../../engine/runner/drill/report-markdown.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import {planAndRun} from './run/plan-and-run.ts';
import {padTo} from './run/plan-text.ts';
import {runFlags} from './run/run-flags.ts';

export async function runDrillList(io: CliIo, options: CommandOptions): Promise<number> {
  const {config} = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const language = languageOf(options, io.env);
  const rows = drills.map((drill) => {
    const predictedMs = drill.predict(worstCaseContext(config));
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

/** Assumes that the first controller has every role, which gives the cost of the worst case. */
function worstCaseContext(config: ClusterConfig): DrillContext {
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
