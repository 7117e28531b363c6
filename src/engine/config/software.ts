// What the `software` section and `slurm.job_directory` mean, and the checks of their paths.

import {softwarePackages} from '../../base/core/software.ts';
import {t} from '../../base/text/phrases.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {hasGluster, isOnGluster, mountPointOf, siteMountOf} from './storage.ts';

/** The packages of every host on which users work. */
export function userPackages({software}: ClusterConfig): readonly string[] {
  return [
    ...(software?.modules ? softwarePackages.modules : []),
    ...(software?.mpi ? softwarePackages.mpi : []),
    ...(software?.packages ?? []),
  ];
}

/** The directory of the module files, or undefined if the cluster has no modules. */
export function moduleTree({software, storage}: ClusterConfig): string | undefined {
  return software?.modules === true
    ? `${storage.gluster.mount_point}/software/modules`
    : software?.modules || undefined;
}

export function checkSoftware(config: ClusterConfig, report: Report): void {
  const tree = moduleTree(config);
  if (tree !== undefined && !isSharedByAllHosts(config, tree))
    report(
      'error',
      ['software', 'modules'],
      t('{path} is not on a shared file system that all hosts mount', {path: tree}),
      t('use a directory on the Gluster volume, or on a file system in storage.mounts with hosts: all'),
    );
  if (tree?.includes(':'))
    report(
      'error',
      ['software', 'modules'],
      t('a colon separates the directories of MODULEPATH'),
      t('use another path'),
    );
  const path = config.slurm.job_directory;
  if (typeof path === 'string' && mountPointOf(config, path) !== undefined)
    report(
      'error',
      ['slurm', 'job_directory'],
      t('{path} is on shared storage', {path}),
      t('use a directory on the local disk of the nodes'),
    );
}

function isSharedByAllHosts(config: ClusterConfig, path: string): boolean {
  return isOnGluster(config, path) ? hasGluster(config) : siteMountOf(config, path)?.hosts === 'all';
}
