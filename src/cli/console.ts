// The console's composition: configuration, connections, probes, judges and runs, tied to the deps that the console is handed.

import {chmod, mkdir, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import type {LoadedConfig} from '../config/load.ts';
import {withHistory} from '../core/drill/report.ts';
import {HpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import type {Plan, PlanResult} from '../core/plan.ts';
import type {Secret} from '../core/secret.ts';
import {IncidentTracker} from '../incidents/tracker.ts';
import {ExchangeLog} from '../monitor/exchange-log.ts';
import {judge} from '../monitor/judge.ts';
import {initialSnapshot, pollTasks, watchChanges} from '../monitor/poll-tasks.ts';
import {type Poller, startPoller} from '../monitor/poller.ts';
import type {ActionRequest} from '../operate/plan-action.ts';
import {EarlierDrills, readEarlierDrills} from '../runner/drill/drill-store.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import {actorText, currentActor} from '../runner/run-request.ts';
import type {ActionPlan, ConsoleDeps, Operator, PlanStage, StepPreview} from '../state/console-deps.ts';
import type {ConsoleState} from '../state/console-state.ts';
import {t} from '../text/phrases.ts';
import type {Transport} from '../transport/host.ts';
import {completeLine, readLine} from './console/command-line.ts';
import {type ConsoleMemory, openMemory} from './console/console-memory.ts';
import {
  attachRun,
  type ConsoleRecorder,
  cancelRun,
  listRuns,
  type OpenCluster,
  openCluster,
  refuseSameName,
  summaryOf,
  wallClock,
} from './console/open-cluster.ts';
import {runPlainConsole} from './console/plain-console.ts';
import {type ConsoleSite, runConsole} from './console/run-console.ts';
import {chooseScreen, mayRing, screenFlags} from './console/terminal.ts';
import type {CliIo} from './io.ts';
import {followLogs} from './logs.ts';
import {type CommandOptions, languageOf} from './options.ts';
import {freshProgram} from './own-program.ts';
import {ShownOnce} from './run/first-password.ts';

// Keeps a screen for a ticket: its text, and beside it what was known at that moment as JSON, both for their owner alone.

type Environment = Readonly<Record<string, string | undefined>>;

/** Resolves to the path of the text; the JSON has the same name. Rejects where it cannot be written. */
export async function saveTicket(
  screen: string,
  state: ConsoleState,
  world: {readonly env: Environment; readonly at: number},
): Promise<string> {
  const directory = join(stateDirectory(world.env), 'tickets');
  await mkdir(directory, {recursive: true, mode: 0o700});
  await chmod(directory, 0o700);
  const name = join(directory, new Date(world.at).toISOString().replaceAll(':', '-'));
  const {summary, judgement, snapshot, feed, runs} = state;
  // 64-bit seqnos are no JSON numbers: they are written as text.
  const known = JSON.stringify(
    {schema: 1, at: new Date(world.at).toISOString(), summary, judgement, snapshot, feed, runs},
    (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
    2,
  );
  await writeFile(`${name}.txt`, screen, {mode: 0o600, flag: 'wx'});
  await writeFile(`${name}.json`, `${known}\n`, {mode: 0o600, flag: 'wx'});
  return `${name}.txt`;
}

/** Opens the console on this process's terminal. Resolves to its exit code. */
export async function runConsoleCommand(io: CliIo, options: CommandOptions): Promise<number> {
  if (options.watch && options.operate) {
    throw new HpchaError({
      code: 'usage',
      where: 'console',
      what: t('--watch and --operate cannot be used together'),
      hint: t('--watch is permanently read-only; omit both options, then press o to enter operate mode'),
    });
  }
  const paths = options.config.length > 1 ? options.config : [options.config[0]];
  const language = languageOf(options, io.env);
  const opened: OpenCluster[] = [];
  const shownOnce = new ShownOnce();
  try {
    for (const path of paths) opened.push(await openCluster(path, io, language));
    refuseSameName(opened);
    for (const cluster of opened) await cluster.askForPasswords(options.watch);
    const [first, ...others] = await Promise.all(
      opened.map((cluster) => siteOf(cluster, io, options.watch, shownOnce)),
    );
    if (first === undefined) return 0;
    const mode = options.watch ? 'watch-only' : options.operate ? 'operate' : 'watch';
    const choice = chooseScreen(io.env, screenFlags(options));
    const sites = [first, ...others] as const;
    if (options['plain'] === true) {
      return await runPlainConsole({sites, mode, choice, input: process.stdin, print: io.stdout});
    }
    const bell = mayRing(options['bell'] !== false, io.env);
    const terminal = {stdin: process.stdin, stdout: process.stdout, stderr: process.stderr};
    return await runConsole({sites, mode, bell, choice, terminal});
  } finally {
    await Promise.all(opened.map(({recorder}) => recorder.close()));
    await Promise.all(opened.map(({transport}) => transport.close()));
    await shownOnce.tell(io, language);
  }
}

async function siteOf(
  {loaded, transport, answers, recorder}: OpenCluster,
  io: CliIo,
  watchOnly: boolean,
  reported: ShownOnce,
): Promise<ConsoleSite> {
  const memory = await openMemory(loaded.config.cluster.name, io.env);
  const deps = composeDeps({loaded, transport, answers, io, watchOnly, memory, recorder, told: reported});
  return {deps, history: memory.history, alerts: memory.alerts, incidents: memory.incidents};
}

type Composition = {
  readonly loaded: LoadedConfig;
  readonly transport: Transport;
  readonly answers: ReadonlyMap<string, Secret>;
  readonly io: CliIo;
  readonly watchOnly: boolean;
  readonly recorder: ConsoleRecorder;
  readonly memory: ConsoleMemory;
  readonly told: ShownOnce;
};

function composeDeps(composition: Composition): ConsoleDeps {
  const {loaded, io} = composition;
  const {config} = loaded;
  let poller: Poller | undefined;
  const exchanges = new ExchangeLog();
  const requests = new WeakMap<Plan, ActionRequest>();
  const summary = summaryOf(loaded, actorText(currentActor(io.env)));
  const runsHere = {cluster: config.cluster.name, env: io.env};
  return {
    summary,
    commandLine: {
      read: (line) => readLine(line, summary),
      complete: (line) => completeLine(line, summary),
    },
    memory: composition.memory,
    watch(listener, failed, received) {
      composition.recorder.complainTo(failed);
      const poke = (keys: readonly string[] | undefined): void => poller?.poke(keys);
      const status = new EarlierDrills(() => readEarlierDrills(config.cluster.name, io.env), failed);
      const changes = watchChanges({config, transport: composition.transport, poke, reported: received});
      const tracker = new IncidentTracker(config);
      poller = startPoller({
        tasks: pollTasks({config, transport: composition.transport, now: Date.now, exchanges}),
        isWatched: changes.covers,
        initial: initialSnapshot({config, now: Date.now}),
        judge: (snapshot, history) => withHistory(judge({snapshot, config, history}), status.at(Date.now())),
        now: Date.now,
        listener: (judgement, snapshot) => listener(tracker.follow(judgement, snapshot), snapshot),
        failed,
      });
      const {stop} = poller;
      return () => {
        changes.stop();
        stop();
      };
    },
    followLogs: (span, onLines, onSource) =>
      followLogs(
        composition.transport,
        config.nodes.controllers.map(({hostname}) => hostname),
        span,
        {onLines, onSource},
      ),
    record: (event) => composition.recorder.record(event),
    saveTicket: (screen, state) => saveTicket(screen, state, {env: io.env, at: Date.now()}),
    recall: (probe, host) => exchanges.recall(probe, host),
    refresh: () => poller?.refresh(),
    planAction: (request, progress, signal) => planAction(request, {...composition, signal}, requests, progress),
    listRuns: () => listRuns(runsHere),
    attachRun: (runId, listener, failed) => attachRun(runId, runsHere, listener, failed),
    operator: composition.watchOnly ? null : operatorOf(composition, requests),
    now: wallClock,
  };
}

/** Fresh evidence, the plan, and what each of its steps would do now: the same as the command with --dry-run. */
async function planAction(
  request: ActionRequest,
  {loaded, transport, io, watchOnly, signal: closed}: Composition & {readonly signal: AbortSignal},
  requests: WeakMap<Plan, ActionRequest>,
  progress: (stage: PlanStage) => void,
): Promise<ActionPlan> {
  const signal = AbortSignal.any([io.signal, closed]);
  progress('reading');
  const {config, secrets} = loaded;
  const {askAction} = await import('../operate/plan-action.ts');
  const result: PlanResult = await askAction(request, {config, transport, state: stateDirectory(io.env)}, signal);
  if (result.kind === 'refusal') return {result, preview: []};
  requests.set(result.plan, request);
  // A preview looks with root's eyes at every file that a step would write. A console that can only watch may run under an
  // account that may do nothing but the catalogue of looks: it shows the plan, not the difference.
  if (watchOnly) return {result, preview: []};
  progress('previewing');
  const controllers = config.nodes.controllers.map(({hostname}) => hostname);
  const inspector = (host: string) => transport.connection(host).inspector;
  const {previewPlan} = await import('../runner/preview.ts');
  const previews = await previewPlan(
    result.plan,
    {secrets, controllers, inspector, program: () => freshProgram()},
    signal,
  );
  return {result, preview: previews.map(({step, would, diff, why}) => previewOf(step.id, would, diff ?? why ?? ''))};
}

function previewOf(step: string, would: 'change' | 'later' | 'nothing' | 'fail', diff: Text): StepPreview {
  const verdicts = {change: 'change', later: 'unknown', nothing: 'same', fail: 'fail'} as const;
  return {step, verdict: verdicts[would], diff};
}

/** The only hands that the console has; without them (--watch) nothing in it can start anything. */
function operatorOf({loaded, answers, io, told}: Composition, requests: WeakMap<Plan, ActionRequest>): Operator {
  return {
    async startRun(plan, reason) {
      const request = requests.get(plan);
      if (request === undefined) {
        throw new HpchaError({code: 'bug', where: 'console', what: 'this plan was not made by this console'});
      }
      const {startRun} = await import('../operate/start-run.ts');
      const started = await startRun({
        ...{loaded, answers, request, plan, env: io.env},
        ...(reason === null ? {} : {reason}),
      });
      told.note(started);
      return started.runId;
    },
    cancelRun: (runId) => cancelRun(runId, {cluster: loaded.config.cluster.name, env: io.env}),
  };
}
