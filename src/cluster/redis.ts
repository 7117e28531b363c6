// The controllers of Redis with what was read there, so that every rule about Redis starts from the same list.

import type {RedisInstanceFacts, SentinelFacts} from '../core/facts/services.ts';
import {type HostName, isRunning} from '../core/service.ts';
import {type Observed, type ServiceHost, serviceHosts} from './service-hosts.ts';

export type RedisHost = ServiceHost<'redis'>;

export type Info = Readonly<Record<string, string>>;

export function redisHosts(given: Observed): readonly RedisHost[] {
  return serviceHosts('redis', given);
}

/** Redis and its sentinels name peers by address, or by host name where that is announced. */
export function isAddressOf(host: RedisHost, name: string | undefined): boolean {
  return name === host.address || name === host.host;
}

export function hostAt(hosts: readonly RedisHost[], name: string | undefined): RedisHost | undefined {
  return hosts.find((host) => isAddressOf(host, name));
}

/** The one instance of sentinel mode. */
export function dataInstance(host: RedisHost): RedisInstanceFacts | null {
  return host.facts?.instances[0] ?? null;
}

export function sentinelOf(host: RedisHost): SentinelFacts | null {
  return host.facts?.sentinel ?? null;
}

/** Its unit was seen not to run. One that runs and tells us nothing (our password, a full queue) may serve everybody else. */
export function isStopped(host: RedisHost): boolean {
  const instance = dataInstance(host);
  return instance !== null && instance.unit !== null && !isRunning(instance.unit);
}

export function roleOf(host: RedisHost): string | null {
  return dataInstance(host)?.info?.['role'] ?? null;
}

export function isReplica(info: Info | null | undefined): boolean {
  return info?.['role'] === 'slave';
}

/** A replica that has its master's stream of writes. */
export function isLinked(info: Info | null | undefined): boolean {
  return isReplica(info) && info?.['master_link_status'] === 'up';
}

/** A number of INFO; null where the line is missing or says something else: never 0 for what was not said. */
export function numberIn(info: Info | null | undefined, key: string): number | null {
  const text = info?.[key];
  if (text === undefined || text.trim() === '') return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/** `key:value` lines as Redis wrote them, for evidence. */
export function linesOf(info: Info | null | undefined, keys: readonly string[]): string {
  return keys.flatMap((key) => (info?.[key] === undefined ? [] : [`${key}:${info[key]}`])).join('\n');
}

/** A name for messages: the controller's, or the bare address where it is none of ours. */
export function nameOf(hosts: readonly RedisHost[], address: string): HostName {
  return hostAt(hosts, address)?.host ?? address;
}

/** Valkey says 7.2.4 for Redis whatever its own version is. */
export function versionIn(info: Info | null | undefined): string | null {
  const valkey = info?.['valkey_version'];
  return valkey === undefined ? (info?.['redis_version'] ?? null) : `Valkey ${valkey}`;
}

export type {SentinelView} from './redis-sentinel.ts'; // FORWARD
export {
  isDownFlagged,
  knownSentinels,
  namedHost,
  neededSentinels,
  peerWord,
  sentinelView,
  usableSentinels,
} from './redis-sentinel.ts'; // FORWARD
