// Collects a Snapshot: every wanted probe on every enabled host at the same time, each under a timeout of its own.

import {isController} from '../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {fewAtATime, hostsAtOnce} from '../core/many.ts';
import {type Instant, notAsked, type Reading, withLast} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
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
} from '../core/snapshot.ts';
import {attempt, type OwnReports} from '../probes/probe.ts';
import {PeerPings, ReachGate, withPings} from '../probes/reach.ts';
import {asksOn, perHostProbes} from '../probes/services.ts';
import {gatherUnits, withUnitNames} from '../probes/units.ts';
import type {HostReader, Transport} from '../transport/host.ts';
import {collectShared} from './collect-shared.ts';

export type CollectDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  /** What was seen before: decides who is asked first, and lets a lost reading keep its last value for showing. */
  readonly previous?: Snapshot;
  /** No probe may take longer than this, whatever its own timeout. */
  readonly timeoutMs?: number;
  /** Once a host is lost, everything else ends this long after the start: for those who want an answer, not a poll. */
  readonly afterLossUntilMs?: number;
  /** false: peers are not asked about silent controllers again (the second of two quick looks). */
  readonly askPeers?: boolean;
  /** Where compute nodes are so many that they are looked at in turns. */
  readonly progress?: ((done: number, total: number) => void) | undefined;
};

/** Once one host answered, the others have this long: `status` must answer within 6 s while a controller is powered off. */
const patienceMs = 2_500;
/** From then on peers are asked about whoever is still silent; their pings end before our patience does. */
const lateAfterMs = 900;

type Target =
  | {readonly kind: 'controller'; readonly host: ControllerConfig}
  | {readonly kind: 'compute'; readonly host: ComputeNodeConfig};

/**
 * Never rejects: what fails reads `lost`, what is not enabled or not installed reads `none`. A host that cannot be reached
 * loses its other readings at the same moment and with the same error, so that it costs one timeout, not seven.
 */
export async function collect(probes: readonly ProbeId[], deps: CollectDeps, signal: AbortSignal): Promise<Snapshot> {
  const nodes = probes.some(isOfAllHosts) ? deps.config.nodes.compute_nodes : [];
  // A machine that is a controller too is read as one.
  const asked = nodes
    .filter((node) => !isController(deps.config, node))
    .map((host): Target => ({kind: 'compute', host}));
  const controllers = deps.config.nodes.controllers.map((host): Target => ({kind: 'controller', host}));
  if (asked.length <= hostsAtOnce) return collectFrom([...controllers, ...asked], probes, deps, signal);
  // Each with a time of its own; the controllers last, because plans need their readings fresh.
  const own = probes.filter((id) => id === 'reach' || isOfAllHosts(id));
  let done = 0;
  const seen = await fewAtATime(asked, async (node) => {
    const {hosts} = await collectFrom([node], own, deps, AbortSignal.any([signal]));
    done += 1;
    deps.progress?.(done, asked.length);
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
      reachIsAsked: wanted.has('reach'),
      patienceMs,
      lateAfterMs,
      afterLossUntilMs: deps.afterLossUntilMs,
      onLate: (reached: readonly HostName[], unresponsive: readonly HostName[]) => {
        if (deps.askPeers !== false) this.#pings.ask(reached, unresponsive);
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
      hosts: {...hosts, reach: withPings(hosts.reach, await this.#pings.heard())},
      shared,
    };
  }

  /** One probe on every host it belongs to. */
  async #column<P extends PerHostProbe>(id: P): Promise<Readonly<Record<HostName, Reading<PerHostFacts[P]>>>> {
    if (!this.#wanted.has(id)) return {};
    const hosts = this.#targets.filter((target) => target.kind === 'controller' || this.#asksComputeNodes(id));
    const readings = await Promise.all(
      hosts.map(async (target) => {
        const reading = await this.#readHost(id, target);
        const before: Reading<PerHostFacts[P]> | undefined = this.#deps.previous?.hosts[id][target.host.hostname];
        return [target.host.hostname, withLast(reading, before)] as const;
      }),
    );
    return Object.fromEntries(readings);
  }

  /** A survey is for all hosts; whether a compute node is reached matters only to those who survey it. */
  #asksComputeNodes(id: PerHostProbe): boolean {
    return isOfAllHosts(id) || (id === 'reach' && this.#wanted.has('survey'));
  }

  async #readHost<P extends PerHostProbe>(id: P, target: Target): Promise<Reading<PerHostFacts[P]>> {
    const host = target.host.hostname;
    const {config, now} = this.#deps;
    if (target.kind === 'controller' && !asksOn(id, target.host, config)) return {kind: 'none', why: 'not-enabled'};
    const definition = perHostProbes[id];
    const reading = await attempt<PerHostFacts[P]>(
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

  /** One reader a host and collection: what several probes ask of the service manager goes out as one command. */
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
      ownReports: () => this.#ownWords(),
      previous: before ?? emptySnapshot(this.#deps.config.cluster.name, this.#deps.now()),
      gate: this.#gate,
      limit: (timeoutMs) => this.#limit(timeoutMs),
      signal: this.#signal,
    });
    return withLast(reading, before?.shared[id]);
  }

  /** Gluster of each controller: this collection's own readings where it makes them, else what was seen before. */
  async #ownWords(): Promise<OwnReports> {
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
