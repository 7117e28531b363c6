// The checks that the shared file system under a path is mounted.

import type {Check} from '../../base/core/check.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {isOnGluster, mountPointOf} from '../../engine/config/storage.ts';

/** Returns no check for a local path. Without `on`, the check runs on the step's own host. */
export function mountChecks(config: ClusterConfig, path: string, on?: HostName): readonly Check[] {
  const mountPoint = mountPointOf(config, path);
  if (mountPoint === undefined) return [];
  // The mount table may name another type than /etc/fstab, such as nfs4 for nfs, so only our own type is required.
  const args = {path: mountPoint, ...(isOnGluster(config, path) ? {fstype: 'fuse.glusterfs'} : {})};
  return [{name: 'mounted', ...(on === undefined ? {} : {on}), args}];
}
