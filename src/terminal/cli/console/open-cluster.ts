// Prepares one cluster before the console opens: its configuration, connections, passwords and recorder.

import {rotations} from '../../../actions/rotate/catalogue.ts';
import {phases} from '../../../actions/setup.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {Language, Text} from '../../../base/core/message.ts';
import {mapText, translate} from '../../../base/core/message.ts';
import {Secret} from '../../../base/core/secret.ts';
import {forms} from '../../../base/text/action-forms.ts';
import {t} from '../../../base/text/phrases.ts';
import {terminalForms} from '../../../base/text/terminal-forms.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {slurmNodes} from '../../../engine/config/hosts.ts';
import type {LoadedConfig} from '../../../engine/config/load.ts';
import {loadConfig} from '../../../engine/config/load.ts';
import {recordedConfig} from '../../../engine/config/public-config.ts';
import {actorText, currentActor} from '../../../engine/runner/actor.ts';
import type {Transport} from '../../../engine/transport/host.ts';
import {openTransport} from '../../../engine/transport/open-transport.ts';
import {hostTablesCommand} from '../../../probes/host/commands.ts';
import type {ConsoleDeps} from '../../state/console-deps.ts';
import {nodeNameLimit} from '../../state/console-deps.ts';
import type {ConsoleSummary} from '../../state/summaries.ts';
import type {CliIo} from '../io.ts';
import {printWarnings} from '../loaded-config.ts';
import type {FlightRecorder} from './flight-recorder.ts';
import {startFlightRecorder} from './flight-recorder.ts';

/** A configuration with its connections. Passwords are requested before the console takes over the keyboard. */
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
  let isConsoleOpen = false;
  const transport = openTransport(loaded.config, {
    secrets: loaded.secrets,
    askPassword: async (prompt) => {
      if (isConsoleOpen) throw promptUnavailableError(prompt);
      const answer = new Secret(await io.ask(translate(prompt, language), {hidden: true}));
      answers.set(String(prompt), answer);
      return answer;
    },
  });
  return {
    loaded,
    transport,
    answers,
    recorder: startRecorder(loaded, io),
    async askForPasswords(watchOnly) {
      await askForPasswords(loaded, transport, watchOnly, io.signal);
      isConsoleOpen = true;
    },
  };
}

/** A confirmation identifies its cluster by name, so two clusters with the same name could be confused. */
export function refuseDuplicateNames(clusters: readonly OpenCluster[]): void {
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

/** Once the console has the keyboard, no password prompt can be shown. */
function promptUnavailableError(prompt: Text): HpchaError {
  return new HpchaError({
    code: 'auth',
    where: 'console',
    what: t('a password is required ({question})', {question: mapText(prompt, (line) => line.trim())}),
    hint: t('restart the console; it prompts for passwords at startup'),
  });
}

/**
 * Runs one privileged command on each controller before the console opens, so that sudo can prompt for a password. A
 * read-only console runs a probe instead of `true`: sudo would refuse `true` to a restricted account and report the
 * attempt to the administrator.
 */
async function askForPasswords(
  loaded: LoadedConfig,
  transport: Transport,
  watchOnly: boolean,
  signal: AbortSignal,
): Promise<void> {
  const sudoHosts = loaded.config.nodes.controllers.filter(({ssh}) => ssh.user !== 'root' && ssh.become !== 'none');
  for (const {hostname} of sudoHosts) {
    const {inspector, reader} = transport.connection(hostname);
    try {
      if (watchOnly) await reader.read(hostTablesCommand(), signal);
      else await inspector.inspect(['true'], {timeoutMs: 20_000}, signal);
    } catch {
      // The console shows unreachable controllers and rejected logins on its own screen.
    }
  }
}

export type ConsoleRecorder = FlightRecorder & {reportFailureTo(failed: (thrown: unknown) => void): void};

/** A failure that occurs before the console is open is reported as soon as it opens. */
function startRecorder(loaded: LoadedConfig, io: CliIo): ConsoleRecorder {
  const first = Promise.withResolvers<unknown>();
  const recorder = startFlightRecorder({
    env: io.env,
    summary: consoleSummary(loaded, actorText(currentActor(io.env))),
    config: recordedConfig(loaded.config),
    now: wallClock,
    failed: first.resolve,
  });
  return {...recorder, reportFailureTo: (failed) => void first.promise.then(failed)};
}

export function wallClock(): ReturnType<ConsoleDeps['now']> {
  return {at: Date.now(), zoneOffsetMinutes: -new Date().getTimezoneOffset()};
}

export function consoleSummary({config}: LoadedConfig, actor: string): ConsoleSummary {
  return {
    cluster: config.cluster.name,
    vip: config.network.vip,
    actor,
    lab: config.lab,
    controllers: config.nodes.controllers.map(({hostname}) => hostname),
    computeNodes: slurmNodes(config).length,
    nodes: slurmNodes(config)
      .slice(0, nodeNameLimit)
      .map(({hostname}) => hostname),
    partitions: config.slurm.partitions.map(({name}) => name),
    actions: [...forms, ...terminalForms([...rotations.keys()])],
    phases: phases.map(({number, name, title}) => ({number, name, title})),
  };
}
