// Builds the console's dependencies for one cluster: polling, planning, logs and runs.

import {withEarlierDrillFindings} from '../../../base/core/drill/last-drill.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {Plan, PlanResult} from '../../../base/core/plan.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {type LoadedConfig, loadConfig} from '../../../engine/config/load.ts';
import {clusterIncidents} from '../../../engine/incidents/merge-history.ts';
import {IncidentTracker} from '../../../engine/incidents/tracker.ts';
import {ExchangeLog} from '../../../engine/monitor/exchange-log.ts';
import {judge} from '../../../engine/monitor/judge.ts';
import {initialSnapshot, pollTasks} from '../../../engine/monitor/poll-tasks.ts';
import type {Poller} from '../../../engine/monitor/poller.ts';
import {startPoller} from '../../../engine/monitor/poller.ts';
import {watchChanges} from '../../../engine/monitor/watch-changes.ts';
import type {ActionRequest} from '../../../engine/operate/plan-action.ts';
import {actorText, currentActor} from '../../../engine/runner/actor.ts';
import {EarlierDrills, readEarlierDrills} from '../../../engine/runner/drill/last-drills.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {Transport} from '../../../engine/transport/host.ts';
import type {ConsoleDeps, Operator} from '../../state/console-deps.ts';
import type {ActionPlan, PlanStage, StepPreview} from '../../state/summaries.ts';
import {followLogs} from '../follow-logs.ts';
import type {CliIo} from '../io.ts';
import {freshProgram} from '../own-program.ts';
import type {OneTimePasswords} from '../run/first-password.ts';
import {attachRun, cancelRun, listRuns} from './cluster-runs.ts';
import {readLine} from './command-line.ts';
import {completeLine} from './complete-line.ts';
import type {ConsoleMemory} from './console-memory.ts';
import type {ConsoleRecorder} from './open-cluster.ts';
import {consoleSummary, wallClock} from './open-cluster.ts';
import {saveTicket} from './save-ticket.ts';

type Composition = {
  readonly loaded: LoadedConfig;
  readonly transport: Transport;
  readonly answers: ReadonlyMap<string, Secret>;
  readonly io: CliIo;
  readonly watchOnly: boolean;
  readonly recorder: ConsoleRecorder;
  readonly memory: ConsoleMemory;
  readonly oneTimePasswords: OneTimePasswords;
};

export function composeDeps(composition: Composition): ConsoleDeps {
  const {loaded, io} = composition;
  const {config} = loaded;
  let poller: Poller | undefined;
  const exchanges = new ExchangeLog();
  const requests = new WeakMap<Plan, ActionRequest>();
  const summary = consoleSummary(loaded, actorText(currentActor(io.env)));
  const runsHere = {cluster: config.cluster.name, env: io.env};
  return {
    summary,
    commandLine: {
      read: (line) => readLine(line, summary),
      complete: (line) => completeLine(line, summary),
    },
    memory: composition.memory,
    watch(listener, failed, received) {
      composition.recorder.reportFailureTo(failed);
      const poke = (keys: readonly string[] | undefined): void => poller?.poke(keys);
      const earlierDrills = new EarlierDrills(() => readEarlierDrills(config.cluster.name, io.env), failed);
      const changes = watchChanges({config, transport: composition.transport, poke, reported: received});
      const tracker = new IncidentTracker(config);
      poller = startPoller({
        tasks: pollTasks({config, transport: composition.transport, now: Date.now, exchanges}),
        isWatched: changes.covers,
        initial: initialSnapshot({config, now: Date.now}),
        judge: (snapshot, history) =>
          withEarlierDrillFindings(judge({snapshot, config, history}), earlierDrills.at(Date.now())),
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
    async readWorkload(query, signal) {
      const {readWorkload} = await import('../../../engine/workload/read-workload.ts');
      return readWorkload({config, transport: composition.transport, maySudo: !composition.watchOnly}, query, signal);
    },
    async readIncidents() {
      const {readHistories} = await import('../../../engine/report/read-history.ts');
      const {histories, problems} = await readHistories(config, composition.transport, io.signal);
      return {incidents: clusterIncidents(histories), problems};
    },
    terminalCommands: {
      options: ['--config', loaded.path, ...(composition.watchOnly ? ['--watch'] : [])],
      hasConfigChanged: () => hasConfigChanged(loaded, io),
    },
    record: (event) => composition.recorder.record(event),
    saveTicket: (screen, state) => saveTicket(screen, state, {env: io.env, at: Date.now()}),
    recall: (probe, host) => exchanges.recall(probe, host),
    refresh: () => poller?.refresh(),
    planAction: (request, progress, signal) => planAction(request, {...composition, signal}, requests, progress),
    listRuns: () => listRuns(runsHere),
    attachRun: (runId, listener, failed) => attachRun(runId, runsHere, listener, failed),
    operator: composition.watchOnly ? null : createOperator(composition, requests),
    now: wallClock,
  };
}

/** Rejects if the file is no longer valid. The console then keeps the configuration that it has. */
async function hasConfigChanged(before: LoadedConfig, io: CliIo): Promise<boolean> {
  const now = await loadConfig(before.path, io.env);
  const hasNewSecret = [...now.secrets].some(([key, secret]) => before.secrets.get(key)?.reveal() !== secret.reveal());
  return hasNewSecret || JSON.stringify(now.config) !== JSON.stringify(before.config);
}

/** Collects fresh evidence, makes the plan and previews its steps, like a command with --dry-run. */
async function planAction(
  request: ActionRequest,
  {loaded, transport, io, watchOnly, signal: closed}: Composition & {readonly signal: AbortSignal},
  requests: WeakMap<Plan, ActionRequest>,
  progress: (stage: PlanStage) => void,
): Promise<ActionPlan> {
  const signal = AbortSignal.any([io.signal, closed]);
  progress('reading');
  const {config, secrets, source} = loaded;
  const {probeAndPlan: askAction} = await import('../../../engine/operate/plan-action.ts');
  const result: PlanResult = await askAction(
    request,
    {config, source, transport, state: stateDirectory(io.env)},
    signal,
  );
  if (result.kind === 'refusal') return {result, preview: []};
  requests.set(result.plan, request);
  // A preview reads, as root, every file that a step would write. A read-only console may use an account that is
  // allowed only the probe commands, so it shows the plan without diffs.
  if (watchOnly) return {result, preview: []};
  progress('previewing');
  const controllers = config.nodes.controllers.map(({hostname}) => hostname);
  const inspector = (host: string) => transport.connection(host).inspector;
  const {previewPlan} = await import('../../../engine/runner/preview.ts');
  const previews = await previewPlan(
    result.plan,
    {secrets, controllers, inspector, program: () => freshProgram()},
    signal,
  );
  return {result, preview: previews.map(({step, would, diff, why}) => stepPreview(step.id, would, diff ?? why ?? ''))};
}

function stepPreview(step: string, would: 'change' | 'later' | 'nothing' | 'fail', diff: Text): StepPreview {
  const verdicts = {change: 'change', later: 'unknown', nothing: 'same', fail: 'fail'} as const;
  return {step, verdict: verdicts[would], diff};
}

/** The console's only way to change anything. With --watch, it is not created. */
function createOperator(
  {loaded, answers, io, oneTimePasswords}: Composition,
  requests: WeakMap<Plan, ActionRequest>,
): Operator {
  return {
    async startRun(plan, reason) {
      const request = requests.get(plan);
      if (request === undefined) {
        throw new HpchaError({code: 'bug', where: 'console', what: 'this plan was not made by this console'});
      }
      const {startRun} = await import('../../../engine/operate/start-run.ts');
      const started = await startRun({
        ...{loaded, answers, request, plan, env: io.env},
        ...(reason === null ? {} : {reason}),
      });
      oneTimePasswords.remember(started);
      return started.runId;
    },
    cancelRun: (runId) => cancelRun(runId, {cluster: loaded.config.cluster.name, env: io.env}),
  };
}
