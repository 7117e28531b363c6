// Which hosts there are and in which order: the columns of every screen, the order of every rolling change.

import {memoized} from '../core/many.ts';
import type {HostName, ManagedService} from '../core/service.ts';
import {expandHosts, foldHosts, type Gpus, parseGpus, sameKey} from '../core/slurm-conf.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from './schema.ts';

/** Controllers on which a service is enabled, in column order (descending priority). */
export function controllersOf(config: ClusterConfig, service: ManagedService): readonly ControllerConfig[] {
  return config.nodes.controllers.filter((controller) => controller.services[service]);
}

type Machine = {readonly hostname: HostName; readonly ip_address: string};

/** The same name and address among controllers and compute nodes is one machine with two roles. */
export function isSameMachine(a: Machine, b: Machine): boolean {
  return a.hostname === b.hostname && a.ip_address === b.ip_address;
}

export function isController({nodes}: ClusterConfig, node: Machine): boolean {
  return nodes.controllers.some((each) => isSameMachine(each, node));
}

/** Whether a controller runs jobs as well. */
export function isComputeNode({nodes}: ClusterConfig, host: HostName): boolean {
  return nodes.controllers.some(
    (each) => each.hostname === host && nodes.compute_nodes.some((node) => isSameMachine(each, node)),
  );
}

/** All machines, each once: controllers in column order, then the compute nodes that are none. */
export const hostsOf = memoized((config: ClusterConfig): readonly (ControllerConfig | ComputeNodeConfig)[] => [
  ...config.nodes.controllers,
  ...config.nodes.compute_nodes.filter((node) => !isController(config, node)),
]);

const hostsByName = memoized(
  (config: ClusterConfig) =>
    new Map(
      hostsOf(config)
        .toReversed()
        .map((host) => [host.hostname, host]),
    ),
);

/** The host of that name, controller or compute node. */
export function hostOf(config: ClusterConfig, name: HostName): ControllerConfig | ComputeNodeConfig | undefined {
  return hostsByName(config).get(name);
}

/** Hosts of the Gluster bricks: the first `replica_count` (and the arbiter's) by priority. */
export function brickControllers(config: ClusterConfig): readonly ControllerConfig[] {
  const {replica_count, arbiter} = config.storage.gluster;
  return controllersOf(config, 'glusterfs').slice(0, replica_count + (arbiter ? 1 : 0));
}

/** The controller that a service means by that name or address. */
export function controllerNamed(config: ClusterConfig, name: string): ControllerConfig | undefined {
  const wanted = name.toLowerCase();
  return config.nodes.controllers.find(({hostname, ip_address, aliases = []}) =>
    [hostname, ip_address, ...aliases].some((each) => each.toLowerCase() === wanted),
  );
}

/** Controllers that watch themselves for the pages and for alerts: those with web services, and beside them the witness. */
export function observersOf(config: ClusterConfig): readonly ControllerConfig[] {
  const {controllers, witness} = config.nodes;
  return controllersOf(config, 'web').length === 0
    ? []
    : controllers.filter(({services, hostname}) => services.web || hostname === witness?.hostname);
}

export function hasGpus(node: ComputeNodeConfig): boolean {
  return gpusOf(node).length > 0;
}

/** `gpu:a100:4,nic:1` has four of the type a100. */
export function gpusOf({gres, options = {}}: ComputeNodeConfig): readonly Gpus[] {
  return parseGpus(String(Object.entries(options).find(([key]) => sameKey(key, 'Gres'))?.[1] ?? gres ?? ''));
}

/** All whom the file names, as users or as members of Slurm's accounts. */
export function userNames({users = [], slurm}: ClusterConfig): readonly string[] {
  return [
    ...new Set([
      ...users.map(({name}) => name),
      ...Object.values(slurm.accounts ?? {}).flatMap((each) => each.users ?? []),
    ]),
  ];
}

export function withoutHosts(config: ClusterConfig, hosts: readonly HostName[]): ClusterConfig {
  const gone = new Set(hosts);
  const stays = ({hostname}: Machine): boolean => !gone.has(hostname);
  const {nodes, slurm} = config;
  return {
    ...config,
    nodes: {...nodes, controllers: nodes.controllers.filter(stays), compute_nodes: nodes.compute_nodes.filter(stays)},
    slurm: {
      ...slurm,
      partitions: slurm.partitions.map((each) =>
        each.nodes === 'ALL' ? each : {...each, nodes: rangesWithout(each.nodes, gone)},
      ),
    },
  };
}

export function rangesWithout(ranges: readonly string[], gone: ReadonlySet<HostName>): string[] {
  return ranges.flatMap((range) => {
    const names = expandHosts(range);
    return names.some((name) => gone.has(name))
      ? foldHosts(names.filter((name) => !gone.has(name)))
          .split(',')
          .filter(Boolean)
      : [range];
  });
}

/** As slurmctld keeps it beside its state and slurmdbd in its tables: in small letters, however slurm.conf writes it. */
export function slurmClusterName(config: ClusterConfig): string {
  return (config.slurm.cluster_name ?? config.cluster.name).toLowerCase();
}

/** The hosts that vote on the Slurm lease and keep a replica of Slurm's state: every controller, and the witness. */
export function leaseVoters(config: ClusterConfig): readonly ControllerConfig[] {
  return config.nodes.controllers;
}

/**
 * Whether a majority lease decides where slurmctld runs. A single slurmctld needs none, and two voters have no majority once one of
 * them is down (docs/slurm-failover.md#two-controllers).
 */
export function hasSlurmLease(config: ClusterConfig): boolean {
  return controllersOf(config, 'slurm').length > 1 && leaseVoters(config).length > 2;
}
