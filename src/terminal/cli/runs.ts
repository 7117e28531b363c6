// `runs list`, `runs show`, `runs attach` and `runs cancel`.

import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {translate} from '../../base/core/message.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {RunProgress} from '../../base/core/run-progress.ts';
import {foldRunEvent, noProgress, runJson} from '../../base/core/run-progress.ts';
import {systemClock} from '../../base/system/clock.ts';
import {runText} from '../../base/text/commands.ts';
import {phraseOf, t} from '../../base/text/phrases.ts';
import {actorText, currentActor} from '../../engine/runner/actor.ts';
import {requestCancel} from '../../engine/runner/record/cancel-request.ts';
import {followJournal} from '../../engine/runner/record/follow-journal.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {RunMeta} from '../../engine/runner/record/run-meta.ts';
import {damagedRuns, findRun, listMetas, runState} from '../../engine/runner/record/run-meta.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {eventLines} from './run/event-lines.ts';
import {attachRun} from './run/follow-run.ts';

export async function runRunsList(io: CliIo, options: CommandOptions): Promise<number> {
  const metas = await listMetas(stateDirectory(io.env));
  for (const path of await damagedRuns(stateDirectory(io.env)))
    io.stderr(
      `${translate(t('skipped a run whose meta.json is corrupt: {path}', {path}), languageOf(options, io.env))}\n`,
    );
  const rows = await Promise.all(metas.map(async (meta) => ({...meta, state: await runState(meta)})));
  if (options.json) {
    io.stdout(`${JSON.stringify({schema: 1, runs: rows})}\n`);
    return 0;
  }
  const language = languageOf(options, io.env);
  if (rows.length === 0)
    io.stdout(`${translate(t('no runs yet (run logs are stored on the host that started the run)'), language)}\n`);
  for (const row of rows) io.stdout(`${rowText(row, language)}\n`);
  return 0;
}

function rowText(row: RunMeta & {readonly state: 'running' | 'ended' | 'gone'}, language: Language): string {
  const how = translate(
    row.state === 'gone' ? t('unknown (the Runner exited unexpectedly)') : phraseOf(row.result ?? 'running'),
    language,
  );
  const took = row.endedAt === undefined ? '' : ` ${((row.endedAt - row.startedAt) / 1000).toFixed(0)} s`;
  const reason = row.reason === undefined ? '' : `  ${row.reason}`;
  return `${row.runId}  ${new Date(row.startedAt).toISOString().slice(0, 19)}Z  ${row.cluster}  ${row.action.padEnd(8)} ${row.user}@${row.console}  ${how}${took}${reason}`;
}

/** Prints the run log as it is now, with diffs. */
export async function runRunsShow(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const state = stateDirectory(io.env);
  const meta = await findRun(state, given);
  const gone = (await runState(meta)) === 'gone';
  const language = languageOf(options, io.env);
  let progress: RunProgress = noProgress;
  let plan: Plan | null = null;
  // With a signal that is already aborted, this reads the existing events and does not wait for more.
  for await (const followed of followJournal(state, meta.runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'gone') break;
    progress = foldRunEvent(progress, followed.event);
    plan = progress.started?.plan ?? null;
    if (!options.json)
      for (const line of eventLines(followed.event, plan, {verbose: true, language})) io.stdout(`${line}\n`);
  }
  if (options.json) io.stdout(`${JSON.stringify(runJson(meta.runId, progress, gone))}\n`);
  else if (gone) io.stdout(`${runText(language, 'noEnd')}\n`);
  else if (progress.finished === null) io.stdout(`${runText(language, 'goesOn', {run: meta.runId})}\n`);
  return 0;
}

/** Prints the run from its beginning and follows it. Ctrl-C detaches, and the run continues. */
export async function runRunsAttach(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const meta = await findRun(stateDirectory(io.env), given);
  const {json, verbose} = options;
  return attachRun(io, meta.runId, {json, verbose, language: languageOf(options, io.env), cancelOnInterrupt: false});
}

/** Requests cancellation. The run stops at its next safe point, and its log records who made the request. */
export async function runRunsCancel(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const state = stateDirectory(io.env);
  const meta = await findRun(state, given);
  const now = await runState(meta);
  if (now !== 'running') {
    const what =
      now === 'ended'
        ? t('run {run} has already finished ({result})', {run: meta.runId, result: phraseOf(meta.result ?? 'unknown')})
        : t('the Runner of run {run} is no longer running', {run: meta.runId});
    throw new HpchaError({code: 'refused', where: 'runs', what, hint: `hpcha-tui runs show ${meta.runId}`});
  }
  await requestCancel(state, meta.runId, actorText(currentActor(io.env)));
  const message = t('run {run} will stop after its current steps; follow it with: {command}', {
    run: meta.runId,
    command: `hpcha-tui runs attach ${meta.runId}`,
  });
  io.stdout(`${translate(message, languageOf(options, io.env))}\n`);
  return 0;
}
