// Determines which controller holds each role, and the times from which a failover is measured.

import {type Instant, type Reading, readingValue} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {vipOwners} from '../cluster/keepalived.ts';
import {redisHosts} from '../cluster/redis.ts';
import {sentinelView} from '../cluster/redis-sentinel.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {slurmView} from '../cluster/slurm.ts';
import {controllerNamed} from '../config/hosts.ts';

export type Roles = Partial<Readonly<Record<ServiceId, HostName>>>;

/** The VIP owner, the Redis master and the active slurmctld. A role with no holder or with several is omitted. */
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

/** The last time a controller responded to a probe or to a sentinel, which pings every second. */
export function lastSeen({snapshot, config}: Observed, host: HostName): Instant | undefined {
  const own = Object.values(snapshot.hosts).flatMap((column) => {
    const reading: Reading<unknown> | undefined = column[host];
    return reading?.kind === 'seen' ? [reading.at] : reading?.kind === 'lost' ? (reading.last?.at ?? []) : [];
  });
  const pinged = Object.values(snapshot.hosts.redis).flatMap((reading) => {
    const ago = readingValue(reading)?.sentinel?.sentinels?.find(
      ({ip}) => controllerNamed(config, ip)?.hostname === host,
    )?.lastOkPingMs;
    return reading.kind === 'seen' && typeof ago === 'number' ? [reading.at - reading.tookMs - ago] : [];
  });
  return own.length === 0 ? undefined : Math.max(...own, ...pinged);
}

/** The latest time at which the controller can have taken the role. Only keepalived records the exact time. */
export function takenAt({snapshot}: Observed, service: ServiceId, host: HostName): Instant {
  const reading = readingOf(snapshot, 'keepalived', host);
  if (service !== 'keepalived' || reading.kind !== 'seen') return snapshot.at;
  const {lastTransitionAt, vrrpState, now} = reading.value;
  return lastTransitionAt === null || vrrpState !== 'MASTER'
    ? reading.at
    : reading.at - Math.max(0, now - lastTransitionAt);
}
