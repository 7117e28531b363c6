// Which user checks a controller with Slurm runs.

import {type UserCheckName, userCheckNames} from '../../base/core/user-checks.ts';
import {accountingHosts, slurmNodes} from './hosts.ts';
import type {ClusterConfig, ControllerConfig} from './schema.ts';
import {homesDirectory, isSharedOnController} from './storage.ts';

/** A site can give each of these its own disk. Slurm's supervisor tests the disk of Slurm's state itself. */
export function dataDirectories({storage}: ClusterConfig, services: ControllerConfig['services']): readonly string[] {
  return [
    ...(services.mariadb ? ['/var/lib/mysql'] : []),
    ...(services.redis ? ['/var/lib/redis'] : []),
    ...(services.glusterfs ? [storage.gluster.brick_path] : []),
  ];
}

export function userChecksOn(config: ClusterConfig, {hostname, services}: ControllerConfig): readonly UserCheckName[] {
  const hasNodes = slurmNodes(config).length > 0;
  const skips = (name: UserCheckName): boolean => config.health?.skip?.includes(name) === true;
  const applies: Readonly<Record<UserCheckName, boolean>> = {
    login: true,
    portal: services.web,
    signin: services.web && !skips('portal'),
    slurm: true,
    errors: true,
    job: hasNodes,
    run: hasNodes && !skips('job'),
    srun: hasNodes && !skips('job') && !skips('run'),
    nodes: hasNodes,
    completion: hasNodes,
    accounting: accountingHosts(config).length > 0,
    store: services.glusterfs || isSharedOnController(config, homesDirectory(config), hostname),
    database: services.mariadb,
    redis: services.redis,
    replica: services.redis,
    network: true,
    accounts: true,
    refusals: true,
    associations: accountingHosts(config).length > 0,
    submissions: hasNodes,
    launches: hasNodes,
    waiting: hasNodes,
    disks: dataDirectories(config, services).length > 0,
  };
  return userCheckNames.filter((name) => applies[name] && !skips(name));
}
