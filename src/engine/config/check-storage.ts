// Checks the site's file systems, and the places of the home directories and of Slurm's state.

import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, hasSlurmLease} from './hosts.ts';
import type {KeyPath, Report} from './message.ts';
import {homeRoot} from './portal-storage.ts';
import type {ClusterConfig} from './schema.ts';
import {
  hasGluster,
  homesDirectory,
  isOnGluster,
  isReadOnly,
  isWithin,
  mountPointOf,
  siteMountOf,
  siteMounts,
  slurmStateDirectory,
} from './storage.ts';
import type {SiteMount} from './storage-schema.ts';

/** A mount on or above one of these would hide the operating system or the data of a service. */
const systemDirectories = [
  '/etc',
  '/usr/bin',
  '/usr/lib',
  '/usr/local/lib',
  '/run',
  '/var/lib/hpcha',
  '/var/lib/mysql',
];

export function checkStorage(config: ClusterConfig, report: Report): void {
  for (const [index, mount] of siteMounts(config).entries()) {
    checkMountPoint(config, mount, ['storage', 'mounts', index, 'path'], report);
    checkMountKeys(mount, ['storage', 'mounts', index], report);
  }
  checkHomes(config, report);
  checkSlurmState(config, report);
  checkPortalRoots(config, report);
  checkQuotas(config, report);
}

function checkQuotas(config: ClusterConfig, report: Report): void {
  const {groups = {}, users = {}, default: fallback} = config.storage.quotas ?? {};
  if (Object.keys(groups).length > 0 && !hasGluster(config))
    report('error', ['storage', 'quotas', 'groups'], t('the directories of groups need the Gluster volume'));
  const hasUserQuotas = fallback !== undefined || Object.keys(users).length > 0;
  if (hasUserQuotas && siteMountOf(config, homesDirectory(config))?.root_squash === true)
    report(
      'error',
      ['storage', 'quotas'],
      t('with root_squash, the controllers cannot measure the home directories'),
      t('set the quotas on the file server instead'),
    );
}

function checkPortalRoots(config: ClusterConfig, report: Report): void {
  for (const [index, path] of config.web.files.roots.entries()) {
    const mount = siteMountOf(config, path);
    if (!path.startsWith('/') || (mount !== undefined && mount.hosts !== 'nodes')) continue;
    report(
      'error',
      ['web', 'files', 'roots', index],
      t('{path} is not on a file system in storage.mounts that the controllers mount', {path}),
      t('write a directory on the Gluster volume relative to its mount point, such as {example}', {example: homeRoot}),
    );
  }
}

function checkMountPoint(config: ClusterConfig, mount: SiteMount, key: KeyPath, report: Report): void {
  const {path} = mount;
  if (siteMounts(config).find((each) => each.path === path) !== mount)
    report('error', key, t('{path} is listed twice', {path}), t('remove one of the two'));
  const {mount_point, brick_path} = config.storage.gluster;
  const glusterPaths = hasGluster(config) ? [mount_point, brick_path] : [];
  const other =
    systemDirectories.find((each) => isWithin(each, path)) ??
    glusterPaths.find((each) => isWithin(each, path) || isWithin(path, each));
  if (other !== undefined)
    report('error', key, t('a mount on {path} would overlap {other}', {path, other}), t('choose another mount point'));
}

function checkMountKeys(mount: SiteMount, key: KeyPath, report: Report): void {
  if (mount.source !== undefined && mount.type === undefined)
    report('error', [...key, 'type'], t('{key} is required because {cause} is set', {key: 'type', cause: 'source'}));
  if (mount.source === undefined && mount.options !== undefined)
    report(
      'error',
      [...key, 'options'],
      t('options has no effect without source, because the site mounts this file system'),
      t('add source and type, or remove options'),
    );
  if (!mount.backup) return;
  if (mount.root_squash)
    report(
      'error',
      [...key, 'backup'],
      t("with root_squash, the controllers cannot read the users' files to back them up"),
      t('export the file system to the controllers with no_root_squash, or back it up on the file server'),
    );
  if (mount.hosts === 'nodes')
    report('error', [...key, 'backup'], t('backups run on the controllers, which do not have this mount'));
}

function checkHomes(config: ClusterConfig, report: Report): void {
  const {homes: path} = config.storage;
  if (path === undefined) return;
  const key = ['storage', 'homes'];
  const mount = siteMountOf(config, path);
  if (mount === undefined && !(isOnGluster(config, path) && hasGluster(config)))
    report('error', key, notShared(path), t('add its file system to storage.mounts'));
  if (mount !== undefined && (mount.hosts !== 'all' || isReadOnly(mount)))
    report(
      'error',
      key,
      t('every host must be able to write to {path}', {path}),
      t('set hosts: all and read_only: false for {path}', {path: mount.path}),
    );
}

function checkSlurmState(config: ClusterConfig, report: Report): void {
  const controllers = controllersWith(config, 'slurm');
  const path = slurmStateDirectory(config);
  if (controllers.length === 0 || isOnGluster(config, path)) return;
  const key = ['storage', 'slurm_state'];
  const mount = siteMountOf(config, path);
  if (mount === undefined) {
    // This is only a warning, so that a cluster which is set up like this can still be monitored.
    if (controllers.length > 1 && !hasSlurmLease(config))
      report('warning', key, notShared(path), t('add its file system to storage.mounts'));
    return;
  }
  if (mountPointOf(config, path) === path)
    report(
      'warning',
      key,
      t("Slurm's state must be in a directory below the mount point, because that directory may be renamed"),
      t('use a path such as {path}', {path: `${path}/slurm/state`}),
    );
  if (mount.hosts === 'nodes' || isReadOnly(mount) || mount.root_squash)
    report(
      'error',
      key,
      t('root on every controller must be able to write to {path}', {path}),
      t('use a file system that the controllers mount read-write, without root_squash'),
    );
}

function notShared(path: string): Text {
  return t('{path} is neither on the Gluster volume nor on a file system in storage.mounts', {path});
}
