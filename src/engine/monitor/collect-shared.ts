// Runs a cluster-wide probe on one controller, and on the next one if that fails
// (docs/development/services.md#principles).

import {HpchaError} from '../../base/core/error.ts';
import type {Instant, Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {PerClusterFacts, PerClusterProbe, Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {attemptRead, lostReading} from '../../probes/attempt.ts';
import type {ClusterProbeContext} from '../../probes/probe.ts';
import type {ReachGate} from '../../probes/reach-gate.ts';
import {perClusterProbes} from '../../probes/services.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Transport} from '../transport/host.ts';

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
const recentlyReachedMs = 4_000;

/** The share of the probe's time that one controller may use, so that a hung one leaves time for the next. */
const shareOfOneObserver = 0.7;

/** Returns `none` only if every responding controller reports that, and `lost` with the last error if none succeeds. */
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
  let untried = order;
  while (untried.length > 0) {
    const host = recentlyReached(untried, deps) ?? (await deps.gate.firstReached(untried));
    if (host === undefined) break;
    deadline ??= deps.now() + total;
    const timeoutMs = Math.min(total * shareOfOneObserver, deadline - deps.now());
    if (timeoutMs <= 0) break;
    const reading = await readFrom(id, host, timeoutMs, deps);
    if (reading.kind === 'seen' && (definition.isRepresentative?.(reading.value) ?? true)) return reading;
    if (reading.kind === 'seen') partial ??= reading;
    // A failure takes precedence over "not installed": the result is `none` only if no controller failed.
    if (last?.kind !== 'lost' || reading.kind === 'lost') last = reading;
    untried = untried.filter((each) => each !== host);
  }
  return partial ?? last ?? lostReading(noObserver(order), {where: 'cluster', now: deps.now});
}

/**
 * The preferred controller, if it responded recently enough to skip the ping. If it has failed since, the gate aborts
 * the probe.
 */
function recentlyReached(order: readonly HostName[], {previous, now}: SharedDeps): HostName | undefined {
  const [first] = order;
  const reach = first === undefined ? undefined : previous.hosts.reach[first];
  return reach?.kind === 'seen' && now() - reach.at <= recentlyReachedMs ? first : undefined;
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
  const context = {config, ownReports, now, before, timeoutMs};
  return attemptRead<PerClusterFacts[P]>(
    async (signal) => perClusterProbes[id].read(deps.transport.connection(host).reader, context, signal),
    {where: host, timeoutMs, now: deps.now, signal: deps.gate.signalFor(host, 'shared')},
  );
}

function noObserver(order: readonly HostName[]): HpchaError {
  const what = t('none of {hosts} could be queried', {hosts: order.join(', ')});
  return new HpchaError({code: 'unreachable', where: 'cluster', what});
}
