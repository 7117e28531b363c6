// Collects a snapshot: runs the requested probes on all hosts concurrently, each with its own timeout.

import {mapConcurrently, maxConcurrentHosts} from '../../base/core/concurrency.ts';
import {type Instant, notAsked, type Reading, withLastGoodValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {
  clusterProbes,
  emptySnapshot,
  hostProbes,
  type PerClusterFacts,
  type PerClusterProbe,
  type PerHostFacts,
  type PerHostProbe,
  type ProbeId,
  type Snapshot,
} from '../../base/core/snapshot.ts';
import {attemptRead} from '../../probes/attempt.ts';
import {PeerPings, withPings} from '../../probes/peer-pings.ts';
import type {OwnReports} from '../../probes/probe.ts';
import {ReachGate} from '../../probes/reach-gate.ts';
import {perHostProbes, runsOnController} from '../../probes/services.ts';
import {awaitLogin} from '../../probes/slow-logins.ts';
import {gatherUnits, withUnitNames} from '../../probes/unit-batching.ts';
import {isController} from '../config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import type {HostReader, Transport} from '../transport/host.ts';
import {collectShared} from './collect-shared.ts';

export type CollectDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  /** The previous snapshot. It decides which host is probed first, and supplies the last value of a failed reading. */
  readonly previous?: Snapshot;
  /** No probe may take longer than this, whatever its own timeout. */
  readonly timeoutMs?: number;
  /** If a host is unreachable, all other probes are aborted this long after the start. One-shot commands use this. */
  readonly afterLossUntilMs?: number;
  /** If false, the peers do not ping unresponsive controllers. The second of two collections sets this. */
  readonly pingsFromPeers?: boolean;
  /** Reports progress when there are so many compute nodes that they are probed in batches. */
  readonly progress?: ((done: number, total: number) => void) | undefined;
};

/**
 * Once one host has responded, the others get this long, so that `status` finishes within 6 s with a controller down.
 */
const slowHostTimeoutMs = 2_500;
/** After this time the peers ping the hosts that have not responded. Their pings finish before `slowHostTimeoutMs`. */
const lateAfterMs = 900;

type Target =
  | {readonly kind: 'controller'; readonly host: ControllerConfig}
  | {readonly kind: 'compute'; readonly host: ComputeNodeConfig};

/**
 * Never rejects: a failed probe reads `lost`, and a service that is not enabled or not installed reads `none`. When a
 * host is unreachable, all of its probes fail together with the same error, so it costs only one timeout.
 */
export async function collect(probes: readonly ProbeId[], deps: CollectDeps, signal: AbortSignal): Promise<Snapshot> {
  const nodes = probes.some(isOfAllHosts) ? deps.config.nodes.compute_nodes : [];
  // A compute node that is also a controller is probed as a controller.
  const computeNodes = nodes
    .filter((node) => !isController(deps.config, node))
    .map((host): Target => ({kind: 'compute', host}));
  const controllers = deps.config.nodes.controllers.map((host): Target => ({kind: 'controller', host}));
  if (computeNodes.length <= maxConcurrentHosts)
    return collectFrom([...controllers, ...computeNodes], probes, deps, signal);
  // Each node gets its own timeout. The controllers come last, because plans need their readings to be fresh.
  const own = probes.filter((id) => id === 'reach' || isOfAllHosts(id));
  let done = 0;
  const seen = await mapConcurrently(computeNodes, async (node) => {
    const {hosts} = await collectFrom([node], own, deps, AbortSignal.any([signal]));
    done += 1;
    deps.progress?.(done, computeNodes.length);
    return hosts;
  });
  const snapshot = await collectFrom(controllers, probes, deps, signal);
  for (const id of ['reach', 'survey', 'inventory'] as const)
    for (const hosts of seen) Object.assign(snapshot.hosts[id], hosts[id]);
  return snapshot;
}

function isOfAllHosts(id: ProbeId): boolean {
  return id === 'survey' || id === 'inventory';
}

async function collectFrom(
  targets: readonly Target[],
  probes: readonly ProbeId[],
  deps: CollectDeps,
  signal: AbortSignal,
): Promise<Snapshot> {
  if (probes.includes('survey'))
    await Promise.all(
      targets.map(({host}) =>
        awaitLogin(deps.transport.connection(host.hostname).reader, host.ssh.connect_timeout * 1000, signal),
      ),
    );
  const run = new Collection(targets, new Set(probes), deps, signal);
  try {
    return await run.snapshot();
  } finally {
    run.close();
  }
}

class Collection {
  readonly #wanted: ReadonlySet<ProbeId>;
  readonly #deps: CollectDeps;
  readonly #signal: AbortSignal;
  readonly #targets: readonly Target[];
  readonly #gate: ReachGate;
  readonly #pings: PeerPings;
  readonly #readers = new Map<HostName, HostReader>();
  #ownGluster: Promise<OwnReports> | undefined;

  constructor(targets: readonly Target[], wanted: ReadonlySet<ProbeId>, deps: CollectDeps, signal: AbortSignal) {
    this.#wanted = wanted;
    this.#deps = deps;
    this.#signal = signal;
    this.#targets = targets;
    const hosts = this.#targets.map((target) => target.host.hostname);
    this.#pings = new PeerPings(
      deps.config,
      (host) => this.#reader(host),
      (host) => this.#gate.giveUp(host),
      signal,
    );
    const options = {
      hasReachProbe: wanted.has('reach'),
      slowHostTimeoutMs,
      lateAfterMs,
      afterLossUntilMs: deps.afterLossUntilMs,
      onLate: (reached: readonly HostName[], unresponsive: readonly HostName[]) => {
        if (deps.pingsFromPeers !== false) this.#pings.start(reached, unresponsive);
      },
    };
    this.#gate = new ReachGate(hosts, options, signal);
  }

  close(): void {
    this.#gate.close();
  }

  async snapshot(): Promise<Snapshot> {
    const {hosts, shared} = emptySnapshot(this.#deps.config.cluster.name, 0);
    await Promise.all([
      ...hostProbes.map(async (id) =>
        Object.assign(hosts[id], await (id === 'glusterfs' ? this.#glusterfs() : this.#column(id))),
      ),
      ...clusterProbes.map(async (id) => Object.assign(shared, {[id]: await this.#shared(id)})),
    ]);
    return {
      cluster: this.#deps.config.cluster.name,
      at: this.#deps.now(),
      hosts: {...hosts, reach: withPings(hosts.reach, await this.#pings.results())},
      shared,
    };
  }

  /** Runs one probe on every host to which it applies. */
  async #column<P extends PerHostProbe>(id: P): Promise<Readonly<Record<HostName, Reading<PerHostFacts[P]>>>> {
    if (!this.#wanted.has(id)) return {};
    const hosts = this.#targets.filter((target) => target.kind === 'controller' || this.#asksComputeNodes(id));
    const readings = await Promise.all(
      hosts.map(async (target) => {
        const reading = await this.#readHost(id, target);
        const before: Reading<PerHostFacts[P]> | undefined = this.#deps.previous?.hosts[id][target.host.hostname];
        return [target.host.hostname, withLastGoodValue(reading, before)] as const;
      }),
    );
    return Object.fromEntries(readings);
  }

  /** A survey covers all hosts. The reachability of a compute node matters only together with a survey. */
  #asksComputeNodes(id: PerHostProbe): boolean {
    return isOfAllHosts(id) || (id === 'reach' && this.#wanted.has('survey'));
  }

  async #readHost<P extends PerHostProbe>(id: P, target: Target): Promise<Reading<PerHostFacts[P]>> {
    const host = target.host.hostname;
    const {config, now} = this.#deps;
    if (target.kind === 'controller' && !runsOnController(id, target.host, config))
      return {kind: 'none', why: 'not-enabled'};
    const definition = perHostProbes[id];
    const reading = await attemptRead<PerHostFacts[P]>(
      async (signal) => {
        return definition.read(
          this.#reader(host),
          {config, controller: target.host} as Parameters<typeof definition.read>[1],
          signal,
        );
      },
      {where: host, timeoutMs: this.#limit(definition.timeoutMs), now, signal: this.#gate.signalFor(host, id)},
    );
    if (id === 'reach') this.#gate.settle(host, reading);
    return reading;
  }

  /** There is one reader per host and collection, so that the systemd queries of all probes become one command. */
  #reader(host: HostName): HostReader {
    const known = this.#readers.get(host);
    if (known !== undefined) return known;
    const reader = gatherUnits(
      withUnitNames(this.#deps.transport.connection(host).reader, this.#deps.config),
      this.#gate.signalFor(host, 'shared'),
    );
    this.#readers.set(host, reader);
    return reader;
  }

  async #shared<P extends PerClusterProbe>(id: P): Promise<Reading<PerClusterFacts[P]>> {
    if (!this.#wanted.has(id)) return notAsked;
    const before = this.#deps.previous;
    const reading = await collectShared(id, {
      config: this.#deps.config,
      transport: this.#deps.transport,
      now: this.#deps.now,
      ownReports: () => this.#glusterReports(),
      previous: before ?? emptySnapshot(this.#deps.config.cluster.name, this.#deps.now()),
      gate: this.#gate,
      limit: (timeoutMs) => this.#limit(timeoutMs),
      signal: this.#signal,
    });
    return withLastGoodValue(reading, before?.shared[id]);
  }

  /**
   * The Gluster reading of each controller: from this collection if it includes that probe, or else the previous one.
   */
  async #glusterReports(): Promise<OwnReports> {
    return this.#wanted.has('glusterfs') ? this.#glusterfs() : (this.#deps.previous?.hosts.glusterfs ?? {});
  }

  #glusterfs(): Promise<OwnReports> {
    this.#ownGluster ??= this.#column('glusterfs');
    return this.#ownGluster;
  }

  #limit(timeoutMs: number): number {
    return Math.min(timeoutMs, this.#deps.timeoutMs ?? timeoutMs);
  }
}
