// Determines which controller holds each role, and the times from which a failover is measured.

import {vipOwners} from '../cluster/keepalived.ts';
import {redisHosts} from '../cluster/redis.ts';
import {sentinelView} from '../cluster/redis-sentinel.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {slurmView} from '../cluster/slurm.ts';
import {controllerNamed} from '../config/order.ts';
import {type Instant, type Reading, seenValue} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';

export type Roles = Partial<Readonly<Record<ServiceId, HostName>>>;

/** Who holds the address, is master of Redis, is in control of Slurm; absent where that is nobody or several. */
export function holdersOf(observed: Observed): Roles {
  const [owner, second] = vipOwners(observed);
  const master =
    observed.config.redis.mode === 'sentinel' ? sentinelView(redisHosts(observed)).master?.host : undefined;
  const control = slurmView(observed).inControl?.host;
  return {
    ...(owner === undefined || second !== undefined ? {} : {keepalived: owner}),
    ...(master === undefined ? {} : {redis: master}),
    ...(control === undefined ? {} : {slurm: control}),
  };
}

/** The last sign of life of a controller: an answer to us, or to a sentinel, which asks every second. */
export function lastSeen({snapshot, config}: Observed, host: HostName): Instant | undefined {
  const own = Object.values(snapshot.hosts).flatMap((column) => {
    const reading: Reading<unknown> | undefined = column[host];
    return reading?.kind === 'seen' ? [reading.at] : reading?.kind === 'lost' ? (reading.last?.at ?? []) : [];
  });
  const pinged = Object.values(snapshot.hosts.redis).flatMap((reading) => {
    const ago = seenValue(reading)?.sentinel?.sentinels?.find(
      ({ip}) => controllerNamed(config, ip)?.hostname === host,
    )?.lastOkPingMs;
    return reading.kind === 'seen' && typeof ago === 'number' ? [reading.at - reading.tookMs - ago] : [];
  });
  return own.length === 0 ? undefined : Math.max(...own, ...pinged);
}

/** When that controller took the role, at the latest: keepalived writes it down, the others are seen. */
export function takenAt({snapshot}: Observed, service: ServiceId, host: HostName): Instant {
  const reading = readingOf(snapshot, 'keepalived', host);
  if (service !== 'keepalived' || reading.kind !== 'seen') return snapshot.at;
  const {lastTransitionAt, vrrpState, now} = reading.value;
  return lastTransitionAt === null || vrrpState !== 'MASTER'
    ? reading.at
    : reading.at - Math.max(0, now - lastTransitionAt);
}
