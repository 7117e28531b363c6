// The commands `runs list|show|attach|cancel|release`: what was run, watching it, asking it to stop, letting go of its lock.

import {findConfig} from '../config/find-config.ts';
import {loadConfig} from '../config/load.ts';
import {HpchaError} from '../core/error.ts';
import {joinTexts, type Language, translate} from '../core/message.ts';
import type {Plan} from '../core/plan.ts';
import {foldRunEvent, noProgress, type RunProgress, runJson} from '../core/run-event.ts';
import {systemClock} from '../runner/clock.ts';
import {recordOrphan, releaseOrphan} from '../runner/lock/cluster-lock.ts';
import {type Holder, holders, holderText, seeLocks} from '../runner/lock/see-locks.ts';
import {followJournal} from '../runner/record/journal.ts';
import {
  damagedRuns,
  findRun,
  listMetas,
  type RunMeta,
  readMeta,
  requestCancel,
  runState,
  stateDirectory,
} from '../runner/record/run-directory.ts';
import {actorText, currentActor} from '../runner/run-request.ts';
import {runText} from '../text/commands.ts';
import {t} from '../text/phrases.ts';
import {openTransport} from '../transport/open-transport.ts';
import type {CliIo} from './io.ts';
import {sudoAnswer} from './loaded-config.ts';
import {type CommandOptions, languageOf, oneConfig} from './options.ts';
import {attachRun, linesOf} from './run/follow-run.ts';
import {runFlags} from './run/run-flags.ts';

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
    row.state === 'gone' ? t('unknown (the Runner exited unexpectedly)') : (row.result ?? 'running'),
    language,
  );
  const took = row.endedAt === undefined ? '' : ` ${((row.endedAt - row.startedAt) / 1000).toFixed(0)} s`;
  const reason = row.reason === undefined ? '' : `  ${row.reason}`;
  return `${row.runId}  ${new Date(row.startedAt).toISOString().slice(0, 19)}Z  ${row.cluster}  ${row.action.padEnd(8)} ${row.user}@${row.console}  ${how}${took}${reason}`;
}

/** Prints everything that the journal holds, with diffs, and does not wait. */
export async function runRunsShow(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const state = stateDirectory(io.env);
  const meta = await findRun(state, given);
  const gone = (await runState(meta)) === 'gone';
  const language = languageOf(options, io.env);
  let progress: RunProgress = noProgress;
  let plan: Plan | null = null;
  // Aborted from the start: it yields what is there and does not wait for more.
  for await (const followed of followJournal(state, meta.runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'gone') break;
    progress = foldRunEvent(progress, followed.event);
    plan = progress.started?.plan ?? null;
    if (!options.json)
      for (const line of linesOf(followed.event, plan, {verbose: true, language})) io.stdout(`${line}\n`);
  }
  if (options.json) io.stdout(`${JSON.stringify(runJson(meta.runId, progress, gone))}\n`);
  else if (gone) io.stdout(`${runText(language, 'noEnd')}\n`);
  else if (progress.finished === null) io.stdout(`${runText(language, 'goesOn', {run: meta.runId})}\n`);
  return 0;
}

/** The same as live, from the beginning. Ctrl-C leaves; the run goes on. */
export async function runRunsAttach(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const meta = await findRun(stateDirectory(io.env), given);
  const {json, verbose} = options;
  return attachRun(io, meta.runId, {json, verbose, language: languageOf(options, io.env), cancelOnInterrupt: false});
}

/** Asks; the run itself decides where it can stop, and its journal says that it was asked and by whom. */
export async function runRunsCancel(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const state = stateDirectory(io.env);
  const meta = await findRun(state, given);
  const now = await runState(meta);
  if (now !== 'running') {
    const what =
      now === 'ended'
        ? t('run {run} has already finished ({result})', {run: meta.runId, result: meta.result ?? ''})
        : t('the Runner of run {run} is no longer running', {run: meta.runId});
    throw new HpchaError({code: 'refused', where: 'runs', what, hint: `hpcha-tui runs show ${meta.runId}`});
  }
  await requestCancel(state, meta.runId, actorText(currentActor(io.env)));
  const asked = t('run {run} will stop after its current steps; follow it with: {command}', {
    run: meta.runId,
    command: `hpcha-tui runs attach ${meta.runId}`,
  });
  io.stdout(`${translate(asked, languageOf(options, io.env))}\n`);
  return 0;
}

// The command `runs release`: shows who held the lock and how far it came, and lets go of it on purpose.

export async function runRunsRelease(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const {config, secrets} = loaded;
  const language = languageOf(options, io.env);
  const askPassword = sudoAnswer(io, language, loaded);
  const transport = openTransport(config, {secrets, signal: io.signal, askPassword});
  try {
    const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
    const sights = await seeLocks(
      connections.map(({inspector}) => inspector),
      io.signal,
    );
    for (const {host, seen} of sights) {
      if (seen.kind === 'lost')
        io.stderr(`${runText(language, 'lock.unseen', {host, why: translate(seen.error.what, language)})}\n`);
    }
    const found = holders(sights);
    if (found.length === 0) {
      io.stdout(`${runText(language, 'lock.none')}\n`);
      return 0;
    }
    const holder = chosen(found, given);
    await refuseRunning(io, holder);
    await confirm(io, options, holder);
    const hosts = await releaseOrphan(holder, connections, io.signal);
    await recordOrphan(holder, {cluster: config.cluster.name, state: stateDirectory(io.env), env: io.env}, connections);
    io.stdout(`${runText(language, 'lock.released', {hosts: hosts.join(', ')})}\n`);
    return 0;
  } finally {
    await transport.close();
  }
}

function chosen(found: readonly Holder[], given: string | undefined): Holder {
  const matching = given === undefined ? found : found.filter(({lock}) => lock.record?.opId.startsWith(given) ?? false);
  const [only, ...others] = matching;
  if (only !== undefined && others.length === 0) return only;
  throw new HpchaError({
    code: 'usage',
    where: 'runs release',
    what: t('the lock is held by {who}', {who: joinTexts(found.map(holderText), '; and by ')}),
    hint: `hpcha-tui runs release ${found[0]?.lock.record?.opId ?? ''}`.trim(),
  });
}

/** On the machine that started it the process itself can be asked for, which is better than any clock. */
async function refuseRunning(io: CliIo, holder: Holder): Promise<void> {
  const id = holder.lock.record?.opId;
  const meta = id === undefined ? null : await readMeta(stateDirectory(io.env), id);
  if (meta === null || (await runState(meta)) !== 'running') return;
  throw new HpchaError({
    code: 'refused',
    where: 'runs release',
    what: t('run {run} is still running on this host (pid {pid})', {run: meta.runId, pid: meta.pid}),
    hint: `hpcha-tui runs attach ${meta.runId}, or: hpcha-tui runs cancel ${meta.runId}`,
  });
}

async function confirm(io: CliIo, options: CommandOptions, holder: Holder): Promise<void> {
  const language = languageOf(options, io.env);
  io.stderr(
    `${runText(language, holder.orphaned ? 'lock.orphaned' : 'lock.held', {holder: translate(holderText(holder), language)})}\n`,
  );
  if (runFlags(options).yes || !holder.orphaned) return;
  const answer = await io.ask(runText(language, 'lock.ask'));
  if (/^y(es)?$/i.test(answer.trim())) return;
  throw new HpchaError({code: 'refused', where: 'runs release', what: t('not confirmed; the lock was not released')});
}
