// `exec`: runs one command on many hosts through the Runner, and prints equal outputs once, under a host range.

import {selectHosts} from '../../actions/exec.ts';
import {type Language, type Text, translate} from '../../base/core/message.ts';
import type {RunProgress} from '../../base/core/run-progress.ts';
import {foldShellResults, type ShellResult} from '../../base/core/shell-output.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {makePaint, type Paint} from './paint.ts';
import {progressLineOn} from './progress-line.ts';
import type {RunSummary} from './run/follow-run.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {withSession} from './run/session.ts';

/** As with ssh, the words are joined with spaces and interpreted by a shell on each host. */
export function runExec(
  io: CliIo,
  options: CommandOptions,
  [hosts = '', ...words]: readonly string[],
): Promise<number> {
  const {user, timeout} = options;
  const flags = runFlags(options);
  const input = {
    hosts,
    command: words.join(' '),
    ...(typeof user === 'string' && {user}),
    ...(timeout !== undefined && {seconds: timeout}),
  };
  const request = {action: 'exec', input, overrides: flags.overrides};
  return withSession(io, options, (session) => {
    const {config} = session.loaded;
    // A command on compute nodes is daily work and needs only --yes. One on a controller can stop the whole cluster.
    const rolling = selectHosts(config, hosts).every((host) => controllerNamed(config, host) === undefined);
    return planInSession(session, {request, options, flags, rolling, summary: summaryFor(io, options)}, runPlan);
  });
}

function summaryFor(io: CliIo, options: CommandOptions): RunSummary {
  const language = languageOf(options, io.env);
  const paint = makePaint({tty: io.stdoutIsTty, color: options.color, noColor: io.env['NO_COLOR']});
  const show = progressLineOn(io);
  return {
    json: (progress) => ({results: foldShellResults(progress, language)}),
    text: (progress) =>
      foldShellResults(progress, language)
        .map((group) => groupText(group, language, paint))
        .join(''),
    showProgress: (progress) => show(progressLine(progress, language)),
  };
}

function progressLine({started, counts, finished}: RunProgress, language: Language): string {
  if (started === null || finished !== null) return '';
  const done = Object.values(counts).reduce((sum, count) => sum + count);
  return translate(t('{done} of {total} hosts have finished', {done, total: started.plan.steps.length}), language);
}

function outcomeText({result, exitCode}: ShellResult): Text {
  if (exitCode !== null) return t('exit code {code}', {code: exitCode});
  return result === 'unknown' ? t('no result') : t('not run');
}

function groupText(group: ShellResult, language: Language, paint: Paint): string {
  const {hosts, result, output} = group;
  const title = `── ${compressHostlist(hosts)} (${hosts.length})`;
  const head =
    result === 'done'
      ? paint.bold(title)
      : paint.level('critical', `${title}: ${translate(outcomeText(group), language)}`);
  return `${head}\n${output === '' ? '' : `${output}\n`}`;
}
