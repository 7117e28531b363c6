// Derives the settings of the user checks on one controller from the configuration.

import {createHash} from 'node:crypto';
import {defaultMaxPrologSeconds} from '../../base/core/node-health.ts';
import {redisPort} from '../../base/core/ports.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {LoginPlace, UserCheckSettings} from '../../base/core/user-check-settings.ts';
import {controllersWith, isLoginNode, slurmClusterName} from '../../engine/config/hosts.ts';
import {addressesByRole, allVips, replicationAddress} from '../../engine/config/networks.ts';
import {siteNames} from '../../engine/config/portal-names.ts';
import {probeUserName} from '../../engine/config/probe-user.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {homesDirectory, isSharedOnController, mountPointOf, siteMountOf} from '../../engine/config/storage.ts';
import {dataDirectories, userChecksOn} from '../../engine/config/user-checks.ts';
import {writeErrorFile} from '../glusterfs/deploy-write-check.ts';
import {siteFileText} from '../site-files.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {siteSlurmValue} from '../slurm/site-text.ts';
import {inServiceMarker, tls} from '../web/paths.ts';

export function userCheckSettings(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
): UserCheckSettings {
  const {hostname: host, services} = controller;
  const {health, network, nodes} = config;
  const directory = homesDirectory(config);
  const mountPoint = isSharedOnController(config, directory, host) ? mountPointOf(config, directory) : undefined;
  const hasVip = controllersWith(config, 'keepalived').length > 0;
  const vipPort = network.vip_ssh_port || controller.ssh.port;
  const {bin, logs} = slurmPaths(config);
  return {
    format: 1,
    host,
    checks: userChecksOn(config, controller),
    user: probeUserName(config),
    jobOptions: health?.job_options ?? [],
    policy: policyDigest(snapshot, config),
    logins: {
      own: loginPlace(controller),
      vips: hasVip ? allVips(config).map((address) => ({name: address, address, port: vipPort})) : [],
      nodes: nodes.compute_nodes.filter(isLoginNode).map(loginPlace),
      sources: controllerAddresses(config),
    },
    peers: nodes.controllers
      .filter(({hostname}) => hostname !== host)
      .map((peer) => ({name: peer.hostname, addresses: [...new Set([peer.ip_address, replicationAddress(peer)])]})),
    ...(mountPoint !== undefined && {
      homes: {directory, mountPoint, isOnNodes: siteMountOf(config, directory)?.hosts !== 'controllers'},
    }),
    ...(services.glusterfs && {writeErrorFile}),
    dataDirectories: dataDirectories(config, services),
    slurm: {
      bin,
      logs,
      cluster: slurmClusterName(config),
      maxCompletingSeconds: health?.max_prolog_seconds ?? defaultMaxPrologSeconds,
      savesPower: siteSlurmValue(snapshot, config, 'SuspendProgram') !== undefined,
    },
    portal: {
      address: hasVip ? network.vip : '127.0.0.1',
      origin: `https://${siteNames(config)[0] ?? network.vip}`,
      tls,
      inServiceMarker,
      isFirst: hasVip || controllersWith(config, 'web')[0] === controller,
    },
    redis: {conf: `/etc/redis/redis-${redisPort}.conf`, port: redisPort},
  };
}

/** A controller connects from any of these, and from a VIP to that VIP. */
export function controllerAddresses(config: ClusterConfig): readonly string[] {
  const own = controllersWith(config, 'slurm').flatMap((each) => addressesByRole(each).map(({address}) => address));
  return [...new Set([...own, ...allVips(config)])];
}

function loginPlace(host: ControllerConfig | ComputeNodeConfig): LoginPlace {
  const publicAddress = addressesByRole(host).find(({network}) => network === 'public')?.address;
  return {name: host.hostname, address: publicAddress ?? host.ip_address, port: host.ssh.port};
}

/** After the operator has changed one of these, a refusal of the probe user is no longer taken for an outage. */
function policyDigest(snapshot: Snapshot, config: ClusterConfig): string {
  const {health, slurm, web} = config;
  const policy = [
    [probeUserName(config), health?.job_options, web.domain],
    slurm.job_submit && siteFileText(snapshot, slurm.job_submit),
    ['AccountingStorageEnforce', 'JobSubmitPlugins'].map((key) => siteSlurmValue(snapshot, config, key)),
    slurm.partitions.filter((each) => each.default).map(({name, qos, options}) => [name, qos, options]),
  ];
  return createHash('sha256').update(JSON.stringify(policy)).digest('hex').slice(0, 16);
}
