// Collects a Snapshot: every wanted probe on every enabled host at the same time, each under a timeout of its own.

import {isController} from '../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {HpchaError} from '../core/error.ts';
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
import {attempt, type ClusterProbeContext, lostReading, type OwnReports} from '../probes/probe.ts';
import {PeerPings, ReachGate, withPings} from '../probes/reach.ts';
import {asksOn, perClusterProbes, perHostProbes} from '../probes/services.ts';
import {gatherUnits, withUnitNames} from '../probes/units.ts';
import {t} from '../text/phrases.ts';
import type {HostReader, Transport} from '../transport/host.ts';

// Reads a cluster-wide probe from one elected controller, and from the next one where that fails (docs/services.md#principles).

type SharedDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  readonly previous: Snapshot;
  readonly ownReports: ClusterProbeContext['ownReports'];
  readonly gate: ReachGate;
  readonly limit: (timeoutMs: number) => number;
  readonly signal: AbortSignal;
};

/** Twice the interval at which controllers are pinged. */
const justNowMs = 4_000;

/** One vantage may use up this share of the probe's time, so that a hung one leaves time for the next. */
const shareOfOneObserver = 0.7;

/** `none` only if every controller that answers says so; `lost` with the last error if no vantage gives an answer. */
export async function collectShared<P extends PerClusterProbe>(
  id: P,
  deps: SharedDeps,
): Promise<Reading<PerClusterFacts[P]>> {
  const definition = perClusterProbes[id];
  const total = deps.limit(definition.timeoutMs);
  const order = definition.observers(deps.previous, deps.config);
  if (order.length === 0) return {kind: 'none', why: 'not-enabled'};
  let last: Reading<PerClusterFacts[P]> | undefined;
  let partial: Reading<PerClusterFacts[P]> | undefined;
  let deadline: Instant | undefined;
  let left = order;
  while (left.length > 0) {
    const host = justReached(left, deps) ?? (await deps.gate.firstReached(left));
    if (host === undefined) break;
    deadline ??= deps.now() + total;
    const timeoutMs = Math.min(total * shareOfOneObserver, deadline - deps.now());
    if (timeoutMs <= 0) break;
    const reading = await readFrom(id, host, timeoutMs, deps);
    if (reading.kind === 'seen' && (definition.isWhole?.(reading.value) ?? true)) return reading;
    if (reading.kind === 'seen') partial ??= reading;
    // A failure outweighs "not installed here": only silence-free agreement makes `none`.
    if (last?.kind !== 'lost' || reading.kind === 'lost') last = reading;
    left = left.filter((each) => each !== host);
  }
  return partial ?? last ?? lostReading(noObserver(order), {where: 'cluster', now: deps.now});
}

/** The first choice, if it answered a moment ago: then nobody waits for a ping. If it is gone since, the gate ends the question. */
function justReached(order: readonly HostName[], {previous, now}: SharedDeps): HostName | undefined {
  const [first] = order;
  const reach = first === undefined ? undefined : previous.hosts.reach[first];
  return reach?.kind === 'seen' && now() - reach.at <= justNowMs ? first : undefined;
}

function readFrom<P extends PerClusterProbe>(
  id: P,
  host: HostName,
  timeoutMs: number,
  deps: SharedDeps,
): Promise<Reading<PerClusterFacts[P]>> {
  const {config, ownReports, now, previous} = deps;
  const known: Reading<PerClusterFacts[P]> = previous.shared[id];
  const before = known.kind === 'seen' ? known.value : null;
  return attempt<PerClusterFacts[P]>(
    async (signal) =>
      perClusterProbes[id].read(deps.transport.connection(host).reader, {config, ownReports, now, before}, signal),
    {where: host, timeoutMs, now: deps.now, signal: deps.gate.signalFor(host, 'shared')},
  );
}

function noObserver(order: readonly HostName[]): HpchaError {
  const what = t('none of {hosts} could be queried', {hosts: order.join(', ')});
  return new HpchaError({code: 'unreachable', where: 'cluster', what});
}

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
