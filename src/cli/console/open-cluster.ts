// One cluster of a console before it opens: its configuration, its connections, its passwords, its recorder.

import {phases} from '../../actions/setup.ts';
import {findConfig} from '../../config/find-config.ts';
import {type LoadedConfig, loadConfig} from '../../config/load.ts';
import {recordedConfig} from '../../config/public-config.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import {type Language, mapText, type Text, translate} from '../../core/message.ts';
import type {RunEvent} from '../../core/run-event.ts';
import {Secret} from '../../core/secret.ts';
import {hostTablesCommand} from '../../probes/host/commands.ts';
import {systemClock} from '../../runner/clock.ts';
import {followJournal} from '../../runner/record/journal.ts';
import {
  listMetas,
  type RunMeta,
  readMeta,
  requestCancel,
  runState,
  stateDirectory,
} from '../../runner/record/run-directory.ts';
import {actorText, currentActor} from '../../runner/run-request.ts';
import {
  type ConsoleDeps,
  type ConsoleSummary,
  nodeNameLimit,
  type RunSummary,
  type Stop,
} from '../../state/console-deps.ts';
import {forms} from '../../text/action-forms.ts';
import {t} from '../../text/phrases.ts';
import type {Transport} from '../../transport/host.ts';
import {openTransport} from '../../transport/open-transport.ts';
import type {CliIo} from '../io.ts';
import {printWarnings} from '../loaded-config.ts';
import {type FlightRecorder, startFlightRecorder} from './flight-recorder.ts';

/** One configuration with its connections. Passwords are asked for before the console has the keyboard, never afterwards. */
export type OpenCluster = {
  readonly loaded: LoadedConfig;
  readonly transport: Transport;
  readonly answers: ReadonlyMap<string, Secret>;
  readonly recorder: ConsoleRecorder;
  askForPasswords(watchOnly: boolean): Promise<void>;
};

export async function openCluster(path: string | undefined, io: CliIo, language: Language): Promise<OpenCluster> {
  const loaded = await loadConfig(findConfig(path, io.env, io.cwd), io.env);
  printWarnings(io, loaded.warnings, language);
  const answers = new Map<string, Secret>();
  let asked = false;
  const transport = openTransport(loaded.config, {
    secrets: loaded.secrets,
    askPassword: async (prompt) => {
      if (asked) throw noPromptNow(prompt);
      const answer = new Secret(await io.ask(translate(prompt, language), {hidden: true}));
      answers.set(String(prompt), answer);
      return answer;
    },
  });
  return {
    loaded,
    transport,
    answers,
    recorder: recorderOf(loaded, io),
    async askForPasswords(watchOnly) {
      await askForPasswords(loaded, transport, watchOnly, io.signal);
      asked = true;
    },
  };
}

/** A confirmation names its cluster: two of one name could be taken for each other. */
export function refuseSameName(clusters: readonly OpenCluster[]): void {
  const names = clusters.map(({loaded}) => loaded.config.cluster.name);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice === undefined) return;
  const hint = t('give each configuration file a unique cluster.name');
  throw new HpchaError({
    code: 'config',
    where: 'console',
    what: t('two configuration files use the cluster name {name}', {name: twice}),
    hint,
  });
}

/** Once the console has the keyboard nobody else can ask on it. */
function noPromptNow(prompt: Text): HpchaError {
  return new HpchaError({
    code: 'auth',
    where: 'console',
    what: t('a password is required ({question})', {question: mapText(prompt, (line) => line.trim())}),
    hint: t('restart the console; it prompts for passwords at startup'),
  });
}

/**
 * Where sudo may ask for a password, one privileged command before the console opens lets it ask. A watching console asks no more
 * than a look: an account that may do nothing else would be refused `true`, and its administrator told of a trespass.
 */
async function askForPasswords(
  loaded: LoadedConfig,
  transport: Transport,
  watchOnly: boolean,
  signal: AbortSignal,
): Promise<void> {
  const asking = loaded.config.nodes.controllers.filter(({ssh}) => ssh.user !== 'root' && ssh.become !== 'none');
  for (const {hostname} of asking) {
    const {inspector, reader} = transport.connection(hostname);
    try {
      if (watchOnly) await reader.read(hostTablesCommand(), signal);
      else await inspector.inspect(['true'], {timeoutMs: 20_000}, signal);
    } catch {
      // Not reachable, or refused: the console says so on its own screen, for every controller.
    }
  }
}

export type ConsoleRecorder = FlightRecorder & {complainTo(failed: (thrown: unknown) => void): void};

/** What goes wrong with it before the console is open is told as soon as it is. */
function recorderOf(loaded: LoadedConfig, io: CliIo): ConsoleRecorder {
  const first = Promise.withResolvers<unknown>();
  const recorder = startFlightRecorder({
    env: io.env,
    summary: summaryOf(loaded, actorText(currentActor(io.env))),
    config: recordedConfig(loaded.config),
    now: wallClock,
    failed: first.resolve,
  });
  return {...recorder, complainTo: (failed) => void first.promise.then(failed)};
}

export function wallClock(): ReturnType<ConsoleDeps['now']> {
  return {at: Date.now(), zoneOffsetMinutes: -new Date().getTimezoneOffset()};
}

export function summaryOf({config}: LoadedConfig, actor: string): ConsoleSummary {
  return {
    cluster: config.cluster.name,
    vip: config.network.vip,
    actor,
    lab: config.lab,
    controllers: config.nodes.controllers.map(({hostname}) => hostname),
    computeNodes: config.nodes.compute_nodes.length,
    nodes: config.nodes.compute_nodes.slice(0, nodeNameLimit).map(({hostname}) => hostname),
    actions: forms,
    phases: phases.map(({number, name, title}) => ({number, name, title})),
  };
}

// The runs of this machine as the console sees them: listing, following a journal, asking one to stop.

type Environment = Readonly<Record<string, string | undefined>>;

export type RunsOfCluster = {readonly cluster: string; readonly env: Environment};

/** Runs of that cluster, newest first. */
export async function listRuns({cluster, env}: RunsOfCluster): Promise<readonly RunSummary[]> {
  const metas = await listMetas(stateDirectory(env));
  return Promise.all(metas.filter((meta) => meta.cluster === cluster).map(summarise));
}

async function summarise(meta: RunMeta): Promise<RunSummary> {
  const alive = await runState(meta);
  return {
    runId: meta.runId,
    title: meta.title,
    actor: `${meta.user}@${meta.console}`,
    startedAt: meta.startedAt,
    reason: meta.reason ?? null,
    tookMs: meta.endedAt === undefined ? null : meta.endedAt - meta.startedAt,
    state: alive === 'running' ? 'running' : alive === 'gone' ? 'orphaned' : (meta.result ?? 'unknown'),
    counts: null,
  };
}

/**
 * Replays the journal and follows it. Letting go does nothing to the run. The history of `:` is shared by all clusters: a run
 * of another one is not shown under this one's name.
 */
export function attachRun(
  runId: string,
  {cluster, env}: RunsOfCluster,
  listener: (event: RunEvent) => void,
  failed: (error: HpchaError) => void,
): Stop {
  const abort = new AbortController();
  const follow = async (): Promise<void> => {
    for await (const followed of followJournal(stateDirectory(env), runId, systemClock, abort.signal)) {
      if (abort.signal.aborted) return;
      if (followed.kind === 'gone') return failed(runnerGone(runId));
      const {event} = followed;
      if (event.type === 'run-started' && event.cluster !== cluster) return failed(ofAnother(runId, event.cluster));
      listener(event);
    }
  };
  follow().catch((thrown: unknown) => {
    if (!abort.signal.aborted) failed(toHpchaError(thrown, `run ${runId}`));
  });
  return () => abort.abort();
}

function ofAnother(runId: string, cluster: string): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: `run ${runId}`,
    what: t('run {run} belongs to the cluster {cluster}', {run: runId, cluster}),
    hint: t('open the console with the configuration of {cluster}', {cluster}),
  });
}

function runnerGone(runId: string): HpchaError {
  return new HpchaError({
    code: 'missing',
    where: `run ${runId}`,
    what: t('the Runner exited without recording a result, so the outcome of the last step is unknown'),
    hint: t('release the lock with hpcha-tui runs release, then repeat the operation'),
  });
}

/** Never asks a run of another cluster: what is about to stop would not be what the screen shows. */
export async function cancelRun(runId: string, {cluster, env}: RunsOfCluster): Promise<void> {
  const state = stateDirectory(env);
  const meta = await readMeta(state, runId);
  if (meta !== null && meta.cluster !== cluster) throw ofAnother(runId, meta.cluster);
  await requestCancel(state, runId, actorText(currentActor(env)));
}
