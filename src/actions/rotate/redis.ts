// Rotates the Redis password. The servers accept both passwords until replicas, sentinels and clients have the new one.

import type {Text} from '../../base/core/message.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {archiveRedisKeyFile, snapshotHosts} from '../archive/deploy.ts';
import {idempotentProgram, runAlways, shellProgram, waitOnly} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {sentinelsAgree} from '../redis/deploy-sentinel.ts';
import {firstInstance, secondInstance, sentinelFile, sentinelUnit} from '../redis/instances.ts';
import {redisPassword} from '../secret-refs.ts';
import {newValue, type Rotation, stagedPath, stageValue, writeNewValues} from './rotation.ts';
import {switchWebServices} from './web.ts';

type ServerChange = 'accept' | 'replicate' | 'retire';
type RedisAccount = {readonly user: string; readonly password: SecretRef};

const stagedName = 'redis';

const titles: Readonly<Record<ServerChange, () => Text>> = {
  accept: () => t('Redis: accept the old and the new password'),
  replicate: () => t('Redis: replicate with the new password'),
  retire: () => t('Redis: remove the old password'),
};

function instancesOf({redis}: ClusterConfig) {
  return redis.mode === 'cluster' ? [firstInstance, secondInstance] : [firstInstance];
}

export function changeServers(config: ClusterConfig, account: RedisAccount, change: ServerChange): PlanFragment {
  const args = [change, stagedPath(stagedName), account.user];
  const steps = hostnames(controllersWith(config, 'redis')).flatMap((on) => [
    ...(change === 'accept' ? [stageValue(on, stagedName, [newValue(account.password)])] : []),
    ...instancesOf(config).map(({port, file}) => ({
      on,
      title: t('change the server on port {port}', {port}),
      operation: idempotentProgram('rotate/redis-server', 'apply', ...args, String(port), file),
    })),
  ]);
  return stageFragment(`rotate-redis-${change}`, titles[change](), steps);
}

/** A client that logged in with a leaked password must not stay connected. All others reconnect. */
function disconnectClients(config: ClusterConfig, {user}: RedisAccount): PlanFragment {
  const title = t('close the connections that may have used the old password');
  const steps = hostnames(controllersWith(config, 'redis')).flatMap((on) =>
    instancesOf(config).map(({port, file}) => ({
      on,
      title: t('close the connections to port {port}', {port}),
      ...runAlways(
        shellProgram('rotate/redis-server', 'apply', 'disconnect', stagedPath(stagedName), user, String(port), file),
      ),
    })),
  );
  return stageFragment('rotate-redis-disconnect', title, steps, {mode: 'rolling'});
}

function sentinelHosts(config: ClusterConfig): readonly ControllerConfig[] {
  return config.redis.mode === 'sentinel' ? controllersWith(config, 'redis') : [];
}

/**
 * A sentinel accepts only one password. It is changed together with the web services on its host, so that they can
 * always log in to at least one sentinel.
 */
function switchClients(config: ClusterConfig, controller: ControllerConfig): readonly HostStep[] {
  const on = controller.hostname;
  const password = redisPassword(config);
  const restartSentinel = {
    on,
    title: t('restart the sentinel with the new password'),
    operation: idempotentProgram('rotate/redis-sentinel', 'apply', stagedPath(stagedName), sentinelFile, sentinelUnit),
  };
  return [
    ...(snapshotHosts(config).includes(on) ? writeNewValues(on, [archiveRedisKeyFile([password])], [password]) : []),
    ...(sentinelHosts(config).includes(controller) ? [restartSentinel] : []),
    ...switchWebServices(config, controller, [password]),
  ];
}

function awaitSentinels(config: ClusterConfig): PlanFragment {
  const hosts = hostnames(sentinelHosts(config));
  const title = t('wait until the sentinels have a quorum');
  const after = [sentinelsAgree(config, hosts.length)];
  return stageFragment(
    'rotate-sentinels',
    title,
    hosts.map((on) => ({on, title, operation: waitOnly, after, timeoutMs: 60_000})),
  );
}

export const redisRotation: Rotation = {
  secrets: (config) => (controllersWith(config, 'redis').length === 0 ? [] : [redisPassword(config)]),
  services: ['redis', 'web'],
  interruption: () =>
    t(
      "Nothing. The sentinels and the web services restart on one controller at a time. If the Redis master fails meanwhile, its failover can wait for the end of this run. The site's own Redis clients are disconnected, and need the new password.",
    ),
  stages({config}) {
    const account = {user: 'default', password: redisPassword(config)};
    return inSequence(
      changeServers(config, account, 'accept'),
      changeServers(config, account, 'replicate'),
      stageFragment(
        'rotate-redis-clients',
        t('Redis: give the sentinels and the clients the new password'),
        config.nodes.controllers.flatMap((controller) => switchClients(config, controller)),
        {mode: 'rolling'},
      ),
      awaitSentinels(config),
      changeServers(config, account, 'retire'),
      disconnectClients(config, account),
    );
  },
};
