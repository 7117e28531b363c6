// The probes as tasks for the poller: one a probe and controller, one a probe of the whole cluster.

import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import {type Instant, type Reading, withLast} from '../core/reading.ts';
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
import {withUnitNames} from '../probes/units.ts';
import type {HostReader, Transport} from '../transport/host.ts';
import {collect} from './collect.ts';
import type {ExchangeLog} from './exchange-log.ts';
import {HostGates} from './host-gates.ts';
import type {PollTask} from './poller.ts';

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

export {watchChanges} from './watch-changes.ts'; // FORWARD
