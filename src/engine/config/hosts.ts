// The hosts of a cluster, their roles and their order. Screens and rolling changes all use this order.

import {memoizeByObject} from '../../base/core/memoize.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import {type Gpus, parseGpus, sameKey} from '../../base/core/slurm-conf.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {glusterName, replicationAddress} from './networks.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig, SlurmNodeConfig} from './schema.ts';
import {ipv4} from './value-schemas.ts';

/** Controllers on which a service is enabled, in column order (descending priority). */
export function controllersWith(config: ClusterConfig, service: ManagedService): readonly ControllerConfig[] {
  return config.nodes.controllers.filter((controller) => controller.services[service]);
}

/**
 * The slurmdbd hosts, active first, or none without accounting. They are the first two controllers that have both Slurm
 * and a database, and the active one writes to its local database. The second controller is the active one, so that
 * losing the primary slurmctld does not also interrupt accounting, which the standby would have to wait for.
 */
export function accountingHosts(config: ClusterConfig): readonly ControllerConfig[] {
  if (!config.slurm.accounting) return [];
  return controllersWith(config, 'slurm')
    .filter(({services}) => services.mariadb)
    .slice(0, 2)
    .reverse();
}

type Host = {readonly hostname: HostName; readonly ip_address: string};

/** A controller and a compute node with the same name and address are one host with two roles. */
export function isSameHost(a: Host, b: Host): boolean {
  return a.hostname === b.hostname && a.ip_address === b.ip_address;
}

export function isController({nodes}: ClusterConfig, node: Host): boolean {
  return nodes.controllers.some((each) => isSameHost(each, node));
}

/** Whether a controller runs jobs as well. */
export function isComputeNode({nodes}: ClusterConfig, host: HostName): boolean {
  return nodes.controllers.some(
    (each) => each.hostname === host && nodes.compute_nodes.some((node) => isSameHost(each, node)),
  );
}

export function isLoginNode({node_type}: ComputeNodeConfig): boolean {
  return node_type === 'login';
}

/** The schema requires the CPUs and the memory of every node that is not a login node. */
export function isSlurmNode(node: ComputeNodeConfig): node is SlurmNodeConfig {
  return !isLoginNode(node);
}

/** The nodes that run jobs. */
export const slurmNodes = memoizeByObject((config: ClusterConfig): readonly SlurmNodeConfig[] =>
  config.nodes.compute_nodes.filter(isSlurmNode),
);

/** Every host once: the controllers in column order, then the other compute nodes. */
export const allHosts = memoizeByObject((config: ClusterConfig): readonly (ControllerConfig | ComputeNodeConfig)[] => [
  ...config.nodes.controllers,
  ...config.nodes.compute_nodes.filter((node) => !isController(config, node)),
]);

const hostsByName = memoizeByObject(
  (config: ClusterConfig) =>
    new Map(
      allHosts(config)
        .toReversed()
        .map((host) => [host.hostname, host]),
    ),
);

/** The host of that name, controller or compute node. */
export function hostNamed(config: ClusterConfig, name: HostName): ControllerConfig | ComputeNodeConfig | undefined {
  return hostsByName(config).get(name);
}

/** Hosts of the Gluster bricks: the first `replica_count` (and the arbiter's) by priority. */
export function brickControllers(config: ClusterConfig): readonly ControllerConfig[] {
  const {replica_count, arbiter} = config.storage.gluster;
  return controllersWith(config, 'glusterfs').slice(0, replica_count + (arbiter ? 1 : 0));
}

/** Finds a controller by any name or address that a service may use for it. */
export function controllerNamed(config: ClusterConfig, name: string): ControllerConfig | undefined {
  const wanted = name.toLowerCase();
  return config.nodes.controllers.find((host) =>
    [host.hostname, glusterName(host), host.ip_address, replicationAddress(host), ...(host.aliases ?? [])].some(
      (each) => each.toLowerCase() === wanted,
    ),
  );
}

/** A name that is not a controller's is returned unchanged. */
export function replicationAddressOf(config: ClusterConfig, name: HostName): string {
  const controller = controllerNamed(config, name);
  return controller === undefined ? name : replicationAddress(controller);
}

/** A name that is not a controller's is returned unchanged. */
export function glusterNameOf(config: ClusterConfig, name: HostName): HostName {
  const controller = controllerNamed(config, name);
  return controller === undefined ? name : glusterName(controller);
}

/** The controllers that monitor the cluster for the portal and for alerts: those with web services, and the witness. */
export function observersOf(config: ClusterConfig): readonly ControllerConfig[] {
  const {controllers, witness} = config.nodes;
  return controllersWith(config, 'web').length === 0
    ? []
    : controllers.filter(({services, hostname}) => services.web || hostname === witness?.hostname);
}

export function hasGpus(node: ComputeNodeConfig): boolean {
  return gpusOf(node).length > 0;
}

/** For example, `gpu:a100:4,nic:1` yields four GPUs of the type a100. */
export function gpusOf(node: ComputeNodeConfig): readonly Gpus[] {
  return parseGpus(gresOf(node));
}

/** The node's Gres in slurm.conf, where an option replaces the key `gres`. */
export function gresOf({gres, options = {}}: ComputeNodeConfig): string {
  return String(Object.entries(options).find(([key]) => sameKey(key, 'Gres'))?.[1] ?? gres ?? '');
}

/** Every user that the file names, under `users` or in a Slurm account. */
export function userNames({users = [], slurm}: ClusterConfig): readonly string[] {
  return [
    ...new Set([
      ...users.map(({name}) => name),
      ...Object.values(slurm.accounts ?? {}).flatMap((each) => each.users ?? []),
    ]),
  ];
}

export function withoutHosts(config: ClusterConfig, hosts: readonly HostName[]): ClusterConfig {
  const removed = new Set(hosts);
  const remains = ({hostname}: Host): boolean => !removed.has(hostname);
  const {nodes, slurm} = config;
  return {
    ...config,
    nodes: {
      ...nodes,
      controllers: nodes.controllers.filter(remains),
      compute_nodes: nodes.compute_nodes.filter(remains),
    },
    slurm: {
      ...slurm,
      partitions: slurm.partitions.map((each) =>
        each.nodes === 'ALL' ? each : {...each, nodes: rangesWithout(each.nodes, removed)},
      ),
    },
  };
}

export function rangesWithout(ranges: readonly string[], removed: ReadonlySet<HostName>): string[] {
  return ranges.flatMap((range) => {
    const names = expandHostlist(range);
    return names.some((name) => removed.has(name))
      ? compressHostlist(names.filter((name) => !removed.has(name)))
          .split(',')
          .filter(Boolean)
      : [range];
  });
}

/** In lower case, as slurmctld and slurmdbd store it regardless of the spelling in slurm.conf. */
export function slurmClusterName(config: ClusterConfig): string {
  return (config.slurm.cluster_name ?? config.cluster.name).toLowerCase();
}

/** The hosts that vote on the Slurm lease and keep a replica of Slurm's state: every controller, and the witness. */
export function leaseVoters(config: ClusterConfig): readonly ControllerConfig[] {
  return config.nodes.controllers;
}

/**
 * Whether a majority lease decides where slurmctld runs. A single slurmctld needs none, and two voters have no majority
 * once one of them is down (docs/slurm-failover.md#two-controllers).
 */
export function hasSlurmLease(config: ClusterConfig): boolean {
  return controllersWith(config, 'slurm').length > 1 && leaseVoters(config).length > 2;
}

/** Whether slurmctld has a standby, to which only an operator can move it. */
export function hasManualSlurmFailover(config: ClusterConfig): boolean {
  return controllersWith(config, 'slurm').length > 1 && !hasSlurmLease(config);
}

/** The addresses of all hosts. A controller that also computes may list other addresses in each of its two entries. */
export function clusterAddresses({nodes}: ClusterConfig): readonly string[] {
  return addressesOf([...nodes.controllers, ...nodes.compute_nodes]);
}

/** Every address from which these hosts may connect to a service. A public address is never among them. */
export function addressesOf(hosts: readonly (ControllerConfig | ComputeNodeConfig)[]): readonly string[] {
  const isAddress = (alias: string): boolean => ipv4.safeParse(alias).success;
  return [
    ...new Set(
      hosts.flatMap((host) => [host.ip_address, replicationAddress(host), ...(host.aliases ?? []).filter(isAddress)]),
    ),
  ];
}
