// Decides whether failed probes are repeated before a plan or a refusal is accepted.

import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../config/schema.ts';

type Attempt = {readonly isRefusal: boolean; readonly reads: number; readonly elapsedMs: number};

/**
 * How long to keep probing before a refusal that rests on failed probes is accepted. A host that is up will respond
 * eventually, as will its services. A host whose state is unknown gets the time of a slow login.
 */
const retryTimeMs = {up: 30_000, unknown: 10_000, down: 0} as const;

/**
 * One slow probe on a busy host should not block an operation. It can do so through a refusal, or through a plan that
 * leaves the host out and therefore differs from the Runner's. A plan gets only one retry, because its purpose may be
 * to move services away from a controller that hangs.
 */
export function shouldProbeAgain(
  snapshot: Snapshot,
  config: ClusterConfig,
  {isRefusal, reads, elapsedMs}: Attempt,
): boolean {
  const isFirst = reads === 1;
  if (isRefusal) return hasFailedReadings(snapshot) && (isFirst || elapsedMs <= probeRetryTimeMs(snapshot));
  return isFirst && config.nodes.controllers.some(({hostname}) => mayBeBusy(snapshot, hostname));
}

/** The retry time in milliseconds, counted from the first probe. With 0, there is still one retry. */
export function probeRetryTimeMs(snapshot: Snapshot): number {
  const hosts = Object.keys(snapshot.hosts.reach);
  return Math.min(retryTimeMs.up, ...hosts.map((host) => retryTimeMs[stateOf(snapshot, host)]));
}

/**
 * A controller that timed out but responds to its peers' pings is busy, not down. If no controller was reached, there
 * are no pings to go by, and a congested network looks the same as an outage.
 */
function stateOf(snapshot: Snapshot, host: HostName): keyof typeof retryTimeMs {
  const own = readingOf(snapshot, 'reach', host);
  if (own.kind !== 'lost') return 'up';
  if (own.error.code !== 'timeout') return 'down';
  const pings = Object.values(snapshot.hosts.reach).flatMap((reading) =>
    reading.kind === 'seen' ? (reading.value.hears?.[host] ?? []) : [],
  );
  if (pings.includes(true)) return 'up';
  return pings.includes(false) ? 'down' : 'unknown';
}

function mayBeBusy(snapshot: Snapshot, host: HostName): boolean {
  const readings = Object.values(snapshot.hosts).map((column) => column[host]);
  const hasTimedOut = readings.some((reading) => reading?.kind === 'lost' && reading.error.code === 'timeout');
  return hasTimedOut && stateOf(snapshot, host) !== 'down';
}

function hasFailedReadings(snapshot: Snapshot): boolean {
  const perHost = Object.values(snapshot.hosts).flatMap((column) => Object.values(column));
  return [...perHost, ...Object.values(snapshot.shared)].some((reading) => reading.kind === 'lost');
}
