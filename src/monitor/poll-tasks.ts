// The probes as tasks for the poller: one a probe and controller, one a probe of the whole cluster.

import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {ReadCommand} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {type Instant, type ReadError, type Reading, withLast} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import {
  clusterProbes,
  emptySnapshot,
  type PerClusterFacts,
  type PerClusterProbe,
  type PerHostFacts,
  type PerHostProbe,
  polledProbes,
  readingOf,
  type Snapshot,
  withHostReading,
} from '../core/snapshot.ts';
import {attempt} from '../probes/probe.ts';
import {asksOn, perClusterProbes, perHostProbes} from '../probes/services.ts';
import {
  addressChangesCommand,
  tasksOf,
  unitChangesCommand,
  type Wake,
  wakeOfAddress,
  wakeOfJournal,
} from '../probes/streams.ts';
import {withUnitNames} from '../probes/units.ts';
import type {HostReader, Transport} from '../transport/host.ts';
import {collect} from './collect.ts';
import type {ExchangeLog} from './exchange-log.ts';
import type {PollTask} from './poller.ts';

// Ends all questions to a controller at the moment at which it is known not to answer, so that a loss costs one timeout.

export class HostGates {
  readonly #open = new Map<HostName, AbortController>();

  /** Aborts with the outer signal, or when the controller's reach is lost. */
  signalFor(host: HostName, outer: AbortSignal): AbortSignal {
    const gate = this.#open.get(host) ?? new AbortController();
    this.#open.set(host, gate);
    return AbortSignal.any([outer, gate.signal]);
  }

  /** Called with every reading of `reach`. */
  settle(host: HostName, reach: Reading<unknown>): void {
    if (reach.kind !== 'lost') return;
    this.#open.get(host)?.abort(asError(host, reach.error));
    this.#open.delete(host);
  }
}

function asError(host: HostName, {code, what, hint}: ReadError): HpchaError {
  return new HpchaError({code, where: host, what, ...(hint === undefined ? {} : {hint})});
}

export type PollTaskDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  /** Keeps what was asked and answered, for the evidence pages. */
  readonly exchanges?: ExchangeLog;
};

/** Everything that the console keeps asking. What is not enabled on a controller is not asked there. */
export function pollTasks(deps: PollTaskDeps): readonly PollTask[] {
  const {controllers} = deps.config.nodes;
  const hostTasks = hostPollTasks(controllers, deps);
  return [...hostTasks, ...clusterProbes.map((id) => clusterTask(id, deps))];
}

/** What is asked of these controllers alone; nothing about the cluster as a whole. */
export function hostPollTasks(controllers: readonly ControllerConfig[], deps: PollTaskDeps): readonly PollTask[] {
  const gates = new HostGates();
  return controllers.flatMap((controller) =>
    polledProbes.filter((id) => asksOn(id, controller, deps.config)).map((id) => hostTask(id, controller, gates, deps)),
  );
}

/** The snapshot before anything was asked: what is not enabled reads so from the beginning. */
export function initialSnapshot({config, now}: Pick<PollTaskDeps, 'config' | 'now'>): Snapshot {
  let snapshot = emptySnapshot(config.cluster.name, now());
  for (const controller of config.nodes.controllers) {
    for (const id of polledProbes) {
      if (asksOn(id, controller, config)) continue;
      snapshot = withHostReading(snapshot, id, controller.hostname, {kind: 'none', why: 'not-enabled'});
    }
  }
  return snapshot;
}

function hostTask<P extends PerHostProbe>(
  id: P,
  controller: ControllerConfig,
  gates: HostGates,
  {config, transport, now, exchanges}: PollTaskDeps,
): PollTask {
  const host = controller.hostname;
  const definition = perHostProbes[id];
  return {
    key: `${id}@${host}`,
    intervalMs: definition.intervalMs,
    watchedMs: definition.watchedMs,
    async read(snapshot, outer) {
      const reach = readingOf(snapshot, 'reach', host);
      // A controller that does not answer a ping is not asked six more questions until it does.
      const known = id !== 'reach' && reach.kind === 'lost' ? {...reach, at: now()} : undefined;
      const reader = (): HostReader => transport.connection(host).reader;
      const talk = known === undefined ? exchanges?.begin(id, host, reader()) : undefined;
      const reading: Reading<PerHostFacts[P]> =
        known === undefined
          ? await attempt<PerHostFacts[P]>(
              async (signal) =>
                definition.read(withUnitNames(talk?.reader ?? reader(), config), {config, controller}, signal),
              {
                where: host,
                timeoutMs: definition.timeoutMs,
                now,
                signal: id === 'reach' ? outer : gates.signalFor(host, outer),
              },
            )
          : {kind: 'lost', error: known.error, at: known.at};
      talk?.keep();
      if (id === 'reach') gates.settle(host, reading);
      return {
        answered: reading.kind !== 'lost',
        fold: (latest) => withHostReading(latest, id, host, withLast(reading, readingOf(latest, id, host))),
      };
    },
  };
}

function clusterTask<P extends PerClusterProbe>(id: P, {config, transport, now, exchanges}: PollTaskDeps): PollTask {
  return {
    key: id,
    intervalMs: perClusterProbes[id].intervalMs,
    watchedMs: perClusterProbes[id].watchedMs,
    async read(snapshot, signal) {
      // The collector knows whom to ask and whom to ask next; what was seen before decides the order.
      const talk = exchanges?.beginShared(id, transport);
      const deps = {config, transport: talk?.transport ?? transport, now, previous: snapshot};
      const collected = await collect([id], deps, signal);
      talk?.keep();
      const reading: Reading<PerClusterFacts[P]> = collected.shared[id];
      return {
        answered: reading.kind !== 'lost',
        fold: (latest) => ({...latest, shared: {...latest.shared, [id]: withLast(reading, latest.shared[id])}}),
      };
    },
  };
}

// Listens to what the controllers tell of their own accord, and wakes the probes that such a change calls for.

export type ChangeWatch = {
  /** Whether both streams of that controller are open. */
  isOpen(host: HostName): boolean;
  /** Whether a change of what that poll task asks for would be told. */
  covers(task: string): boolean;
  stop(): void;
};

export type ChangeWatchDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  /** Without keys: everything. */
  poke(keys: readonly string[] | undefined): void;
  /** Told whenever the streams of a controller begin or cease to be heard. */
  readonly reported: (host: HostName, open: boolean, why: Text | null) => void;
};

/** Of those who told of the change: behind the costly questions about everything else their answers would wait. */
const headStartMs = 600;

type Ear = {readonly open: Set<string>; heard: boolean};

/** Opens two streams a controller and keeps them open. A controller that cannot be followed is polled as before. */
export function watchChanges(deps: ChangeWatchDeps): ChangeWatch {
  const abort = new AbortController();
  const {config, transport} = deps;
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const ears = new Map<HostName, Ear>(hosts.map((host) => [host, {open: new Set(), heard: false}]));

  let rest: NodeJS.Timeout | undefined;
  const wake = (keys: readonly string[] | undefined): void => {
    deps.poke(keys ?? hosts.flatMap((host) => ['reach', 'keepalived', 'mariadb'].map((probe) => `${probe}@${host}`)));
    if (keys !== undefined || rest !== undefined) return;
    rest = setTimeout(() => {
      rest = undefined;
      deps.poke(undefined);
    }, headStartMs).unref();
  };
  const follow = (host: HostName, ear: Ear, command: ReadCommand, wakeOf: (line: string) => Wake): void => {
    const sink = {
      onLine: (line: string) => wake(tasksOf(wakeOf(line), host, hosts)),
      onState: (state: {readonly kind: 'open' | 'lost'; readonly error?: Error}): void => {
        if (state.kind === 'open') ear.open.add(command.name);
        else ear.open.delete(command.name);
        const allOpen = ear.open.size === readsOf.length;
        if (allOpen === ear.heard) return;
        ear.heard = allOpen;
        deps.reported(host, allOpen, state.error?.message ?? null);
        // What happened before the first line, or while nothing was heard, is found by asking.
        deps.poke(undefined);
      },
    };
    transport.connection(host).follow(command, sink, abort.signal);
  };

  const readsOf: readonly (readonly [ReadCommand, (line: string) => Wake])[] = [
    [addressChangesCommand, (line) => wakeOfAddress(line, config.network.vip)],
    [unitChangesCommand, wakeOfJournal],
  ];
  for (const [host, ear] of ears) for (const [command, wakeOf] of readsOf) follow(host, ear, command, wakeOf);

  const isOpen = (host: HostName): boolean => ears.get(host)?.heard === true;
  return {
    isOpen,
    covers(task) {
      const host = task.includes('@') ? task.slice(task.indexOf('@') + 1) : undefined;
      // A cluster-wide question is watched only where every controller is heard.
      return host === undefined ? hosts.every(isOpen) : isOpen(host);
    },
    stop: () => abort.abort(),
  };
}
