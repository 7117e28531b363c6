// The cell facts and the finding that sentinel mode and cluster mode share.

import type {RedisInstanceFacts} from '../../base/core/facts/redis.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {numberIn, versionIn} from '../../engine/cluster/redis.ts';
import type {CellFacts} from '../cells.ts';

export function instanceFacts(instance: RedisInstanceFacts | null): CellFacts {
  const info = instance?.info ?? null;
  return {
    unit: instance?.unit?.active ?? null,
    role: info?.['role'] ?? null,
    link: info?.['master_link_status'] ?? null,
    connectedReplicas: numberIn(info, 'connected_slaves'),
    offset: numberIn(info, 'master_repl_offset'),
    memoryUsedBytes: numberIn(info, 'used_memory'),
    memoryMaxBytes: numberIn(info, 'maxmemory'),
    clients: numberIn(info, 'connected_clients'),
    opsPerSecond: numberIn(info, 'instantaneous_ops_per_sec'),
    appendOnly: info?.['aof_enabled'] === undefined ? null : info['aof_enabled'] === '1',
    version: versionIn(info),
    uptimeSeconds: numberIn(info, 'uptime_in_seconds'),
  };
}

/** The finding for Redis on a controller that is confirmed to be down. */
export function nodeLost(host: RedisHost): Finding {
  const raw = host.reading.kind === 'lost' ? String(host.reading.error.what) : '';
  return {
    code: 'RedisNodeLost',
    level: 'warning',
    where: host.host,
    service: 'redis',
    params: {},
    evidence: {command: 'read redis', raw},
  };
}
