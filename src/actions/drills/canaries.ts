// Chooses the canaries of a drill: which services are watched, and through which path, from the console and from one
// controller.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {CanaryService, CanaryWay, StreamSpec} from '../../core/drill/drill.ts';
import type {Text} from '../../core/message.ts';
import type {HostName, ManagedService} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';

/**
 * At most 50 operations a second and service (docs/services.md#drill-engine). A job is a process and a file: one a second. A knock costs two
 * packets, and its aim is a second: at a tenth of one the pause between knocks would be a part of what is measured.
 */
const pace: Readonly<Record<CanaryWay['kind'], {readonly periodMs: number; readonly timeoutMs: number}>> = {
  knock: {periodMs: 40, timeoutMs: 400},
  sql: {periodMs: 100, timeoutMs: 8_000},
  'sql-vip': {periodMs: 100, timeoutMs: 1_500},
  redis: {periodMs: 100, timeoutMs: 400},
  file: {periodMs: 200, timeoutMs: 60_000},
  job: {periodMs: 1_000, timeoutMs: 30_000},
  // Less than half of what nginx lets one address ask of an API (20 a second).
  web: {periodMs: 200, timeoutMs: 1_500},
};

/** Streams through every controller but the target; `vantage` is one of those, or null; `web`: the web services are watched too. */
export function streamsOf(
  config: ClusterConfig,
  target: HostName,
  observer: HostName | null,
  web: boolean,
): readonly StreamSpec[] {
  const others = (service: ManagedService): readonly HostName[] =>
    controllersOf(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  const sql = others('mariadb');
  const [mount] = others('glusterfs');
  const [client] = config.nodes.compute_nodes.length === 0 ? [] : others('slurm');
  const watched: StreamSpec[] = [];
  const add = (observer: StreamSpec['vantage'], service: CanaryService, through: string, way: CanaryWay): void => {
    const {periodMs, timeoutMs} = pace[way.kind];
    // From this machine a file is a process on the controller; beside the mount it is a system call.
    const slower = observer === 'console' && way.kind === 'file' ? 2 * periodMs : periodMs;
    watched.push({
      id: `${observer} ${service}@${through}`,
      service,
      vantage: observer,
      way,
      periodMs: slower,
      timeoutMs,
    });
  };
  if (others('keepalived').length > 0) add('console', 'keepalived', 'vip', {kind: 'knock'});
  for (const host of sql) add('console', 'mariadb', host, {kind: 'sql', host});
  if (others('redis').length > 0) add('console', 'redis', 'master', {kind: 'redis'});
  if (mount !== undefined) add('console', 'glusterfs', mount, {kind: 'file', host: mount});
  if (client !== undefined) add('console', 'slurm', client, {kind: 'job', host: client});
  if (web) add('console', 'web', 'vip', {kind: 'web'});
  if (observer === null) return watched;
  if (others('keepalived').length > 0) add('controller', 'keepalived', 'vip', {kind: 'knock'});
  if (sql.includes(observer)) add('controller', 'mariadb', observer, {kind: 'sql', host: observer});
  if (sql.length > 0 && others('keepalived').length > 0) add('controller', 'mariadb', 'vip', {kind: 'sql-vip'});
  if (others('redis').length > 0) add('controller', 'redis', 'master', {kind: 'redis'});
  if (others('glusterfs').includes(observer)) add('controller', 'glusterfs', observer, {kind: 'file', host: observer});
  if (client !== undefined && others('slurm').includes(observer))
    add('controller', 'slurm', observer, {kind: 'job', host: observer});
  if (web) add('controller', 'web', 'vip', {kind: 'web'});
  return watched;
}

/** null: they can be watched through the address while `target` is broken. Else why not, for plan and report. */
export function whyWebUnwatched(config: ClusterConfig, snapshot: Snapshot, target: HostName): Text | null {
  const others = (service: 'web' | 'keepalived'): readonly HostName[] =>
    controllersOf(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  if (others('web').length === 0) return t('the web services are not enabled on any other controller');
  if (others('keepalived').length === 0) return t('no other controller can take over the VIP');
  const deployed = others('web').some((host) => readingOf(snapshot, 'web', host).kind === 'seen');
  return deployed ? null : t('the web services were not found on any other controller; phase 6 deploys them');
}

/** The last in the columns' order: the address goes to the first, and a watcher should not watch itself. */
export function observerFor(config: ClusterConfig, target: HostName): HostName | null {
  const others = config.nodes.controllers.map(({hostname}) => hostname).filter((host) => host !== target);
  return others.at(-1) ?? null;
}
