// Decides which file system holds the home directories, Slurm's state and any other path, and which hosts mount it.

import type {HostName} from '../../base/core/service.ts';
import {controllersWith, hasSlurmLease} from './hosts.ts';
import type {ClusterConfig} from './schema.ts';
import type {SiteMount} from './storage-schema.ts';

/** Whether `path` is `directory` or lies below it. */
export function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(`${directory}/`);
}

export function hasGluster(config: ClusterConfig): boolean {
  return controllersWith(config, 'glusterfs').length > 0;
}

export function homesDirectory({storage}: ClusterConfig): string {
  return storage.homes ?? `${storage.gluster.mount_point}/home`;
}

/** It contains the directory of each group that has a quota. */
export function groupsDirectory({storage}: ClusterConfig): string {
  return `${storage.gluster.mount_point}/groups`;
}

/** With the lease, the state is only imported from this directory and exported to it. */
export function slurmStateDirectory({storage}: ClusterConfig): string {
  return storage.slurm_state ?? `${storage.gluster.mount_point}/slurm/state`;
}

export function siteMounts({storage}: ClusterConfig): readonly SiteMount[] {
  return storage.mounts ?? [];
}

/** The site's file system that holds `path`. Mounts may be nested, so the innermost one is returned. */
export function siteMountOf(config: ClusterConfig, path: string): SiteMount | undefined {
  return siteMounts(config)
    .filter((mount) => isWithin(path, mount.path))
    .toSorted((a, b) => b.path.length - a.path.length)[0];
}

export function isOnGluster(config: ClusterConfig, path: string): boolean {
  return siteMountOf(config, path) === undefined && isWithin(path, config.storage.gluster.mount_point);
}

/** The mount point of the shared file system that holds `path`, or undefined if the path is local to each host. */
export function mountPointOf(config: ClusterConfig, path: string): string | undefined {
  return isOnGluster(config, path) ? config.storage.gluster.mount_point : siteMountOf(config, path)?.path;
}

export function isReadOnly({read_only, options = ''}: SiteMount): boolean {
  return read_only || options.split(',').includes('ro');
}

/** The site's file systems on a host, each after the one that contains it. A controller may also be a node. */
export function siteMountsOn(config: ClusterConfig, host: HostName): readonly SiteMount[] {
  const {controllers, compute_nodes: nodes, witness} = config.nodes;
  if (host === witness?.hostname) return [];
  const isHost = ({hostname}: {readonly hostname: HostName}): boolean => hostname === host;
  const isMountedHere = ({hosts}: SiteMount): boolean =>
    hosts === 'all' ||
    (hosts === 'controllers' ? controllers.some(isHost) : !controllers.some(isHost) || nodes.some(isHost));
  return siteMounts(config)
    .filter(isMountedHere)
    .toSorted((a, b) => a.path.length - b.path.length);
}

/** Whether `path` is on a shared file system that this controller mounts. */
export function isSharedOnController(config: ClusterConfig, path: string, host: HostName): boolean {
  const mount = siteMountOf(config, path);
  if (mount !== undefined) return siteMountsOn(config, host).includes(mount);
  return isOnGluster(config, path) && controllersWith(config, 'glusterfs').some(({hostname}) => hostname === host);
}

/** Whether slurmctld saves its state on this mount. With the lease, it saves it on local disks. */
export function holdsSlurmState(config: ClusterConfig, mount: SiteMount): boolean {
  const usesDirectory = controllersWith(config, 'slurm').length > 0 && !hasSlurmLease(config);
  return usesDirectory && siteMountOf(config, slurmStateDirectory(config)) === mount;
}

/** The site's file system that holds the directory of the homes, and those that are mounted below that directory. */
function homeMounts(config: ClusterConfig): readonly SiteMount[] {
  const homes = homesDirectory(config);
  return siteMounts(config).filter((mount) => mount === siteMountOf(config, homes) || isWithin(mount.path, homes));
}

/** Home directories are included unless the file says otherwise, or the controllers cannot back them up. */
function isBackedUp(config: ClusterConfig, mount: SiteMount): boolean {
  if (mount.backup !== undefined) return mount.backup;
  const isReadable = !mount.root_squash && mount.hosts !== 'nodes';
  const holdsRepository = siteMountOf(config, config.backup.repository ?? '') === mount;
  return homeMounts(config).includes(mount) && isReadable && !holdsRepository;
}

export function backedUpSiteMounts(config: ClusterConfig): readonly string[] {
  return siteMounts(config).flatMap((mount) => (isBackedUp(config, mount) ? [mount.path] : []));
}

/** The site's file systems that hold home directories and are left out of the snapshots. */
export function homeMountsLeftOut(config: ClusterConfig): readonly string[] {
  return homeMounts(config).flatMap((mount) => (isBackedUp(config, mount) ? [] : [mount.path]));
}

/** The mount points whose files the snapshots contain. */
export function backedUpMounts(config: ClusterConfig): readonly string[] {
  return [...(hasGluster(config) ? [config.storage.gluster.mount_point] : []), ...backedUpSiteMounts(config)];
}
