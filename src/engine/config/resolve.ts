// Fills in the computed defaults: priorities, the SSH settings of each host, and passwords from variables.

import type * as z from 'zod';
import {Secret} from '../../base/core/secret.ts';
import {managedServices} from '../../base/core/service.ts';
import {defaultReplicaCount} from './data-schema.ts';
import {isSameHost} from './hosts.ts';
import {addressesInRange, expandNodeRange} from './node-range.ts';
import {servicesSchema} from './nodes-schema.ts';
import type {ClusterConfig, clusterSchema, SshConfig} from './schema.ts';
import {firstFilled} from './substitute.ts';

type Parsed = z.output<typeof clusterSchema>;

/** The variable that provides each of these keys if the key is not set. */
export const environmentDefaults = {
  'slurm.db_password': 'DB_SLURM_PASSWORD',
  'database.auth_password': 'DB_AUTH_PASSWORD',
  'web.jwt_secret': 'JWT_SECRET_KEY',
  'web.grafana_password': 'GRAFANA_PASSWORD',
} as const;

/** `real` is the process environment, which overrides the file's variables. */
export function resolveConfig(parsed: Parsed, real: Readonly<Record<string, string | undefined>>): ClusterConfig {
  const {environment, nodes, ...rest} = parsed;
  const controllers = withPriorities(withWitness(nodes)).map((controller) => ({
    ...controller,
    ssh: mergeSsh(rest.ssh, controller.ssh),
  }));
  const fromEnvironment = (name: string): {readonly value: Secret} | undefined => {
    const value = firstFilled(real[name], environment[name]?.toString());
    return value === undefined ? undefined : {value: new Secret(value)};
  };
  const slurmDb = rest.slurm.db_password ?? fromEnvironment(environmentDefaults['slurm.db_password'])?.value;
  const auth = rest.database.auth_password ?? fromEnvironment(environmentDefaults['database.auth_password'])?.value;
  const jwt = rest.web.jwt_secret ?? fromEnvironment(environmentDefaults['web.jwt_secret'])?.value;
  const grafana = rest.web.grafana_password ?? fromEnvironment(environmentDefaults['web.grafana_password'])?.value;
  const {volume_name, replica_count, ...layout} = rest.storage.gluster;
  const gluster = {volume_name, replica_count: replica_count ?? defaultReplicaCount, ...layout};
  const isReplicaCountOpen =
    replica_count === undefined && !nodes.witness && controllers.filter(({services}) => services.glusterfs).length >= 5;
  return {
    ...rest,
    slurm: {
      ...rest.slurm,
      cluster_name: rest.slurm.cluster_name ?? slurmName(rest.cluster.name),
      ...(slurmDb === undefined ? {} : {db_password: slurmDb}),
    },
    database: {...rest.database, ...(auth === undefined ? {} : {auth_password: auth})},
    web: {
      ...rest.web,
      ...(jwt === undefined ? {} : {jwt_secret: jwt}),
      ...(grafana === undefined ? {} : {grafana_password: grafana}),
    },
    storage: {...rest.storage, gluster: nodes.witness ? {...gluster, replica_count: 2, arbiter: true} : gluster},
    ...(isReplicaCountOpen && {isReplicaCountOpen}),
    nodes: {
      controllers,
      ...(nodes.witness && {witness: {hostname: nodes.witness.hostname, ...addressesInRange(nodes.witness, 0)}}),
      // A node that is also a controller uses the controller's SSH settings.
      compute_nodes: nodes.compute_nodes.flatMap(expandNodeRange).map((node) => ({
        ...node,
        ssh: controllers.find((each) => isSameHost(each, node))?.ssh ?? mergeSsh(rest.ssh, node.ssh),
      })),
    },
  };
}

/**
 * Appends the witness to the controllers. It is last, so its brick is the arbiter, and it has no database, so it runs
 * the arbitrator. A configuration that was resolved before already lists it.
 */
function withWitness({controllers, witness}: Parsed['nodes']): Parsed['nodes']['controllers'] {
  if (witness === undefined || controllers.some((each) => isSameHost(each, witness) && each.priority === 1))
    return controllers;
  // The witness runs only a brick and Redis with its sentinel, and each only if the other controllers have it.
  const services = servicesSchema.parse(
    Object.fromEntries(
      managedServices.map((id) => [
        id,
        ['glusterfs', 'redis'].includes(id) && controllers.some((each) => each.services[id]),
      ]),
    ),
  );
  return [...controllers, {...witness, services, vip_owner: false, priority: 1}];
}

/**
 * Slurm's accounting tables limit a cluster name to 40 characters (slurmdb_defs.h), and Slurm converts it to lower
 * case.
 */
function slurmName(cluster: string): string {
  return cluster.slice(0, 40).toLowerCase();
}

/** Assigns missing priorities by position, and sorts by descending priority, which is the column order. */
export function withPriorities<T extends {readonly priority?: number | undefined}>(
  controllers: readonly T[],
): readonly (T & {readonly priority: number})[] {
  return controllers
    .map((controller, index) => ({...controller, priority: controller.priority ?? defaultPriority(index)}))
    .sort((a, b) => b.priority - a.priority);
}

/** 100, 90 … 10, then 9, 8 … so that a tenth controller still has a valid VRRP priority. */
export function defaultPriority(index: number): number {
  return index < 10 ? 100 - index * 10 : Math.max(1, 19 - index);
}

function mergeSsh(
  base: SshConfig,
  own: {readonly [K in keyof SshConfig]?: SshConfig[K] | undefined} | undefined,
): SshConfig {
  if (own === undefined) return base;
  const given = Object.fromEntries(Object.entries(own).filter(([, value]) => value !== undefined));
  return {...base, ...given};
}
