// The section `storage`: the Gluster volume, the site's own file systems, and which directory is on which of them.

import * as z from 'zod';
import {isPackageName} from '../../base/core/distribution.ts';
import {glusterSchema} from './data-schema.ts';
import {quotaSchema} from './quota-schema.ts';
import {sharedPath} from './value-schemas.ts';

const siteMountSchema = z.strictObject({
  path: sharedPath.describe('Mount point, which is the same on every host.'),
  source: z
    .string()
    .regex(/^[^\s#\\\p{Cc}-][^\s\\\p{Cc}]*$/u, 'a source as in /etc/fstab, such as nas1:/export/home')
    .optional()
    .describe(
      'What to mount, as in /etc/fstab, such as nas1:/export/home. If omitted, the site mounts it and setup only checks it.',
    ),
  type: z
    .string()
    .regex(/^[a-z][a-z0-9_.-]{0,31}$/, 'a file system type such as nfs, ceph, lustre or beegfs')
    .optional()
    .describe('File system type, as in /etc/fstab, such as nfs, ceph, lustre or beegfs. Required with source.'),
  options: z
    .string()
    .regex(/^[^\s\\\p{Cc}]+$/u, 'mount options separated by commas, without spaces')
    .optional()
    .describe('Mount options, as in /etc/fstab, such as vers=4.2,hard. setup adds _netdev and a mount timeout.'),
  packages: z
    .array(z.string().refine(isPackageName, 'a package name'))
    .optional()
    .describe('Client packages to install before mounting. Default: nfs-common for NFS and ceph-common for CephFS.'),
  hosts: z
    .enum(['all', 'controllers', 'nodes'])
    .default('all')
    .describe('Which hosts have the mount. nodes means the compute nodes and the login nodes. A witness has none.'),
  read_only: z.boolean().default(false).describe('The file system is mounted read-only, as for shared software.'),
  root_squash: z
    .boolean()
    .default(false)
    .describe(
      'The server maps root on the controllers to an unprivileged user. Home directories must then be created on the server.',
    ),
  redundant: z
    .boolean()
    .default(false)
    .describe('The file system survives the failure of one server. Otherwise it counts as a single point of failure.'),
  backup: z
    .boolean()
    .optional()
    .describe(
      'Include the file system in the snapshots in backup.repository. Default: true if it holds home directories, unless it has root_squash or contains the repository.',
    ),
});

/** A file system that the site provides, such as an NFS export. */
export type SiteMount = z.output<typeof siteMountSchema>;

export const storageSchema = z.strictObject({
  gluster: glusterSchema.prefault({}).describe('The replicated GlusterFS volume.'),
  mounts: z.array(siteMountSchema).max(32).optional().describe('File systems that the site provides.'),
  homes: sharedPath
    .optional()
    .describe('Directory that contains the home directories. Default: home on the Gluster volume.'),
  quotas: quotaSchema.optional(),
  slurm_state: sharedPath
    .optional()
    .describe(
      "Slurm's StateSaveLocation. With three or more controllers, the state is only imported from there. Default: slurm/state on the Gluster volume.",
    ),
});
