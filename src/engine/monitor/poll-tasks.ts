// Turns the probes into tasks for the poller: one per probe and controller, and one per cluster-wide probe.

import {type Instant, type Reading, withLastGoodValue} from '../../base/core/reading.ts';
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
} from '../../base/core/snapshot.ts';
import {attemptRead} from '../../probes/attempt.ts';
import {perClusterProbes, perHostProbes, runsOnController} from '../../probes/services.ts';
import {withUnitNames} from '../../probes/unit-batching.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {HostReader, Transport} from '../transport/host.ts';
import {collect} from './collect.ts';
import type {ExchangeLog} from './exchange-log.ts';
import {HostGates} from './host-gates.ts';
import type {PollTask} from './poller.ts';

export type PollTaskDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  /** Records the commands and responses for the evidence pages. */
  readonly exchanges?: ExchangeLog;
};

/** All tasks that the console polls. A service is not probed on a controller where it is disabled. */
export function pollTasks(deps: PollTaskDeps): readonly PollTask[] {
  const {controllers} = deps.config.nodes;
  const hostTasks = hostPollTasks(controllers, deps);
  return [...hostTasks, ...clusterProbes.map((id) => clusterTask(id, deps))];
}

/** The per-host tasks of these controllers, without the cluster-wide ones. */
export function hostPollTasks(controllers: readonly ControllerConfig[], deps: PollTaskDeps): readonly PollTask[] {
  const gates = new HostGates();
  return controllers.flatMap((controller) =>
    polledProbes
      .filter((id) => runsOnController(id, controller, deps.config))
      .map((id) => hostTask(id, controller, gates, deps)),
  );
}

/** The snapshot before the first poll. Disabled services are marked as such from the start. */
export function initialSnapshot({config, now}: Pick<PollTaskDeps, 'config' | 'now'>): Snapshot {
  let snapshot = emptySnapshot(config.cluster.name, now());
  for (const controller of config.nodes.controllers) {
    for (const id of polledProbes) {
      if (runsOnController(id, controller, config)) continue;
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
    isPing: id === 'reach',
    async read(snapshot, outer) {
      const reach = readingOf(snapshot, 'reach', host);
      // A controller that does not respond to the ping gets no other probes until it does.
      const known = id !== 'reach' && reach.kind === 'lost' ? {...reach, at: now()} : undefined;
      const reader = (): HostReader => transport.connection(host).reader;
      const recording = known === undefined ? exchanges?.begin(id, host, reader()) : undefined;
      const reading: Reading<PerHostFacts[P]> =
        known === undefined
          ? await attemptRead<PerHostFacts[P]>(
              async (signal) =>
                definition.read(withUnitNames(recording?.reader ?? reader(), config), {config, controller}, signal),
              {
                where: host,
                timeoutMs: definition.timeoutMs,
                now,
                signal: id === 'reach' ? outer : gates.signalFor(host, outer),
              },
            )
          : {kind: 'lost', error: known.error, at: known.at};
      recording?.keep();
      if (id === 'reach') gates.settle(host, reading);
      return {
        answered: reading.kind !== 'lost',
        fold: (latest) => withHostReading(latest, id, host, withLastGoodValue(reading, readingOf(latest, id, host))),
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
      // The collector chooses the controller and the fallback, in an order that depends on the previous snapshot.
      const recording = exchanges?.beginShared(id, transport);
      const deps = {config, transport: recording?.transport ?? transport, now, previous: snapshot};
      const collected = await collect([id], deps, signal);
      recording?.keep();
      const reading: Reading<PerClusterFacts[P]> = collected.shared[id];
      return {
        answered: reading.kind !== 'lost',
        fold: (latest) => ({
          ...latest,
          shared: {...latest.shared, [id]: withLastGoodValue(reading, latest.shared[id])},
        }),
      };
    },
  };
}
