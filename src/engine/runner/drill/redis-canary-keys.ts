// Reads the keys of the Redis canary back from every instance after a drill, and deletes them.

import {type Attempt, attemptKey} from '../../../base/core/drill/attempt.ts';
import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import type {FinalReads} from '../../../base/core/drill/write-loss.ts';
import {toHpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {redisKey, redisSlot} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import {readOnEachHost, serviceHosts} from './final-read.ts';

/**
 * With Sentinel, every instance has every key. In Redis Cluster, all instances are queried to find each key's owner.
 */
export async function readRedis(
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<FinalReads> {
  const {mode} = deps.support.config.redis;
  const redisAttempts = spec.streams.flatMap(({id, way}, index) =>
    way.kind === 'redis' ? attempts.filter(({stream}) => stream === id).map((attempt) => ({attempt, index})) : [],
  );
  const found = await readOnEachHost(serviceHosts(deps, 'redis'), deps, async (host) => {
    const keys: string[] = [];
    for (const port of redisPorts(deps)) {
      for (const batch of batchBySlot(redisAttempts, ({attempt}) => attempt.seq)) {
        const names = batch.map(({attempt, index}) => redisKey(deps.runId, index, attempt.seq));
        const reply = await mget(host, port, names, deps, signal);
        batch.forEach(({attempt}, index) => {
          if (reply?.[index] != null) keys.push(attemptKey(attempt));
        });
      }
    }
    return keys;
  });
  if (mode === 'sentinel') return found;
  // The keys of an unreadable host exist nowhere else and would wrongly count as lost, so the result is unknown.
  if (Object.keys(found).length < serviceHosts(deps, 'redis').length) return {};
  return {cluster: [...new Set(Object.values(found).flat())]};
}

/**
 * Splits the items into batches of at most 500 keys of one hash slot, because Redis Cluster rejects commands that span
 * slots.
 */
function batchBySlot<T>(items: readonly T[], seqOf: (item: T) => number): readonly (readonly T[])[] {
  const bySlot = Object.values(Object.groupBy(items, (item) => redisSlot(seqOf(item))));
  return bySlot.flatMap((list = []) =>
    Array.from({length: Math.ceil(list.length / 500)}, (_, at) => list.slice(at * 500, (at + 1) * 500)),
  );
}

/** Returns null if another instance of the cluster owns these keys. */
async function mget(host: HostName, port: number, names: readonly string[], deps: DrillDeps, signal: AbortSignal) {
  try {
    const reply = await deps.connection(host).writer.redis(port, ['MGET', ...names], deps.permit, signal);
    return Array.isArray(reply) ? reply : null;
  } catch (thrown) {
    if (toHpchaError(thrown, host).programCode === 'MOVED') return null;
    throw thrown;
  }
}

/** Deletes the keys on the masters. A replica refuses, and receives the deletions by replication. */
export async function clearRedis(
  host: HostName,
  spec: DrillSpec,
  attempts: readonly Attempt[],
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const indexOf = new Map(spec.streams.map(({id}, index) => [id, index]));
  const redisAttempts = attempts.filter(({stream}) => spec.streams[indexOf.get(stream) ?? -1]?.way.kind === 'redis');
  for (const port of redisPorts(deps)) {
    for (const batch of batchBySlot(redisAttempts, ({seq}) => seq)) {
      const names = batch.map(({stream, seq}) => redisKey(deps.runId, indexOf.get(stream) ?? 0, seq));
      try {
        await deps.connection(host).writer.redis(port, ['UNLINK', ...names], deps.permit, signal);
      } catch (thrown) {
        const {what} = toHpchaError(thrown, host);
        if (String(what).includes('READONLY')) break;
        if (!String(what).includes('MOVED')) throw thrown;
      }
    }
  }
}

function redisPorts({support: {config}}: DrillDeps): readonly number[] {
  return config.redis.mode === 'cluster' ? [6379, 6380] : [6379];
}
