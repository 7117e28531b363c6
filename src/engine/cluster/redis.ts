// The Redis controllers with their readings, and accessors for the output of INFO.

import type {RedisInstanceFacts, SentinelFacts} from '../../base/core/facts/redis.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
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

/**
 * The unit is known to be stopped. A running instance that does not respond to us (a wrong password, a full queue) may
 * still serve other clients.
 */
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

/** A replica whose replication link is up. */
export function isLinked(info: Info | null | undefined): boolean {
  return isReplica(info) && info?.['master_link_status'] === 'up';
}

/** A numeric field of INFO. A missing or malformed field is null, never 0. */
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

/** The controller's name for use in messages, or the address itself if it belongs to no controller. */
export function nameOf(hosts: readonly RedisHost[], address: string): HostName {
  return hostAt(hosts, address)?.host ?? address;
}

/** Valkey always reports redis_version 7.2.4, so its own field takes precedence. */
export function versionIn(info: Info | null | undefined): string | null {
  const valkey = info?.['valkey_version'];
  return valkey === undefined ? (info?.['redis_version'] ?? null) : `Valkey ${valkey}`;
}
