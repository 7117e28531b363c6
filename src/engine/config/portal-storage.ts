// Decides which directories the portal serves, and where it keeps the files of browser apps.

import type {ClusterConfig} from './schema.ts';
import {hasGluster, homesDirectory, siteMountOf} from './storage.ts';

export const homeRoot = 'home/{user}';

/** Relative roots lie below this mount: the Gluster volume, or without it the file system of the home directories. */
export function portalMount(config: ClusterConfig): string {
  const homesMount = hasGluster(config) ? undefined : siteMountOf(config, homesDirectory(config));
  return homesMount?.path ?? config.storage.gluster.mount_point;
}

/** `web.files.roots`, in which `home/{user}` means the home directory, wherever `storage.homes` puts it. */
export function portalRoots({web, storage}: ClusterConfig): readonly string[] {
  return web.files.roots.map((root) =>
    root === homeRoot && storage.homes !== undefined ? `${storage.homes}/{user}` : root,
  );
}

function absoluteRoot(config: ClusterConfig, root: string): string {
  return root.startsWith('/') ? root : `${portalMount(config)}/${root}`;
}

/** The site's file systems, other than `portalMount`, that hold a root. */
export function otherPortalMounts(config: ClusterConfig): readonly string[] {
  const paths = portalRoots(config).flatMap((root) => siteMountOf(config, absoluteRoot(config, root))?.path ?? []);
  return [...new Set(paths)].filter((path) => path !== portalMount(config));
}

/** The directory that contains `hpcha-web`. Under root_squash, `.hpcha` is the only one that root can write to. */
export function appsParent(config: ClusterConfig): string {
  const mount = portalMount(config);
  return siteMountOf(config, mount)?.root_squash === true ? `${mount}/.hpcha` : mount;
}

/** Whether an account can have a first root. Under root_squash, the portal cannot create one for a new account. */
export function canHaveFirstRoot(config: ClusterConfig, isNewAccount: boolean): boolean {
  const mount = siteMountOf(config, absoluteRoot(config, portalRoots(config)[0] ?? homeRoot));
  return mount === undefined ? hasGluster(config) : !(mount.root_squash && isNewAccount);
}
