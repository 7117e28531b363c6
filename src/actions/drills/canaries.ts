// Chooses the canaries of a drill: which services are watched, and through which path, from the console and from one
// controller.

import type {CanaryRoute, CanaryService, StreamSpec} from '../../base/core/drill/drill.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

/**
 * At most 50 operations per second and service (docs/development/services.md#drill-engine). A job costs a process and a
 * file, so there is one per second. A knock costs two packets and measures a target of one second, so a period of 100
 * ms would distort the result.
 */
const canaryTiming: Readonly<Record<CanaryRoute['kind'], {readonly periodMs: number; readonly timeoutMs: number}>> = {
  knock: {periodMs: 40, timeoutMs: 400},
  sql: {periodMs: 100, timeoutMs: 8_000},
  'sql-vip': {periodMs: 100, timeoutMs: 1_500},
  redis: {periodMs: 100, timeoutMs: 400},
  file: {periodMs: 200, timeoutMs: 60_000},
  job: {periodMs: 1_000, timeoutMs: 30_000},
  // Less than half of the nginx rate limit for an API, which is 20 requests per second and client address.
  web: {periodMs: 200, timeoutMs: 1_500},
  // Each attempt starts an sshd.
  ssh: {periodMs: 400, timeoutMs: 2_000},
};

/**
 * The canary streams, which use every controller except the target. `observer` is the controller that watches too, if
 * any. `web` says whether the web services are watched.
 */
export function canaryStreams(
  config: ClusterConfig,
  target: HostName,
  observer: HostName | null,
  web: boolean,
): readonly StreamSpec[] {
  const others = (service: ManagedService): readonly HostName[] =>
    controllersWith(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  const sql = others('mariadb');
  const [mount] = others('glusterfs');
  const [client] = slurmNodes(config).length === 0 ? [] : others('slurm');
  const streams: StreamSpec[] = [];
  const add = (observer: StreamSpec['vantage'], service: CanaryService, endpoint: string, way: CanaryRoute): void => {
    const {periodMs, timeoutMs} = canaryTiming[way.kind];
    // From the console, each file write also costs an ssh channel, so it runs half as often.
    const effectivePeriodMs = observer === 'console' && way.kind === 'file' ? 2 * periodMs : periodMs;
    streams.push({
      id: `${observer} ${service}@${endpoint}`,
      service,
      vantage: observer,
      way,
      periodMs: effectivePeriodMs,
      timeoutMs,
    });
  };
  if (others('keepalived').length > 0) add('console', 'keepalived', 'vip', {kind: 'knock'});
  for (const host of sql) add('console', 'mariadb', host, {kind: 'sql', host});
  if (others('redis').length > 0) add('console', 'redis', 'master', {kind: 'redis'});
  if (mount !== undefined) add('console', 'glusterfs', mount, {kind: 'file', host: mount});
  if (client !== undefined) add('console', 'slurm', client, {kind: 'job', host: client});
  if (web) add('console', 'web', 'vip', {kind: 'web'});
  const {vip_ssh_port: port} = config.network;
  if (typeof port === 'number' && others('keepalived').length > 0) add('console', 'ssh', 'vip', {kind: 'ssh', port});
  if (observer === null) return streams;
  if (others('keepalived').length > 0) add('controller', 'keepalived', 'vip', {kind: 'knock'});
  if (sql.includes(observer)) add('controller', 'mariadb', observer, {kind: 'sql', host: observer});
  if (sql.length > 0 && others('keepalived').length > 0) add('controller', 'mariadb', 'vip', {kind: 'sql-vip'});
  if (others('redis').length > 0) add('controller', 'redis', 'master', {kind: 'redis'});
  if (others('glusterfs').includes(observer)) add('controller', 'glusterfs', observer, {kind: 'file', host: observer});
  if (client !== undefined && others('slurm').includes(observer))
    add('controller', 'slurm', observer, {kind: 'job', host: observer});
  if (web) add('controller', 'web', 'vip', {kind: 'web'});
  return streams;
}

/** Why the web services cannot be watched through the VIP while `target` is down, or null if they can. */
export function whyWebUnwatched(config: ClusterConfig, snapshot: Snapshot, target: HostName): Text | null {
  const others = (service: 'web' | 'keepalived'): readonly HostName[] =>
    controllersWith(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  if (others('web').length === 0) return t('the web services are not enabled on any other controller');
  if (others('keepalived').length === 0) return t('no other controller can take over the VIP');
  const deployed = others('web').some((host) => readingOf(snapshot, 'web', host).kind === 'seen');
  return deployed ? null : t('the web services were not found on any other controller; phase 6 deploys them');
}

/** Chooses the last controller, because the VIP fails over to the first, and an observer should not watch itself. */
export function chooseObserver(config: ClusterConfig, target: HostName): HostName | null {
  const others = config.nodes.controllers.map(({hostname}) => hostname).filter((host) => host !== target);
  return others.at(-1) ?? null;
}
