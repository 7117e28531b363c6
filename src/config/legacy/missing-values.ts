// The defaults of the legacy scripts. They must be made explicit, because the current defaults would build a different
// cluster.

import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import type {KeyPath} from '../message.ts';
import {type OldFile, serviceNames} from './old-file.ts';

type Missing = {
  readonly path: KeyPath;
  readonly value: unknown;
  /** The path in the legacy file that messages about this value refer to. */
  readonly near: KeyPath;
  /** Set if the default is unlikely to be what the operator wants. */
  readonly warning?: {readonly what: Text; readonly hint: Text};
};

export function missingValues(old: OldFile): readonly Missing[] {
  const gluster = ['storage', 'gluster'];
  const glusterNear = ['shared_storage', 'glusterfs'];
  const replicaCount = Math.max(1, Math.min(3, old.members('glusterfs')));
  return [
    // These have no default. The null value makes the error message name the legacy key.
    {path: ['cluster', 'name'], value: null, near: ['cluster_info', 'cluster_name']},
    {path: ['network', 'vip'], value: null, near: ['network', 'vip', 'address']},
    ...old.controllers.flatMap(({index}) =>
      serviceNames.map((service) => {
        const path = ['nodes', 'controllers', index, 'services', service];
        return {path, value: false, near: path};
      }),
    ),
    ...old.computeNodes.flatMap(({index, name}) => {
      const node = ['nodes', 'compute_nodes', index];
      const what = t('cpus is not set, so Slurm uses only 1 CPU of {host}', {host: name});
      const warning = {what, hint: t('use the values that slurmd -C prints on that node')};
      return [
        {path: [...node, 'cpus'], value: 1, near: [...node, 'hardware', 'cpus'], ...(name === '' ? {} : {warning})},
        {path: [...node, 'memory'], value: 1024, near: [...node, 'hardware', 'memory_mb']},
      ];
    }),
    {path: [...gluster, 'volume_name'], value: 'shared_data', near: [...glusterNear, 'volume_name']},
    {path: [...gluster, 'brick_path'], value: '/srv/glusterfs/brick', near: [...glusterNear, 'brick_path']},
    {path: [...gluster, 'mount_point'], value: '/mnt/gluster', near: [...glusterNear, 'mount_point']},
    {path: [...gluster, 'replica_count'], value: replicaCount, near: [...glusterNear, 'replica_count']},
    // A single sentinel can only reach a quorum of 1.
    ...(old.members('redis') === 1 ? [{path: ['redis', 'sentinel', 'quorum'], value: 1, near: ['redis', 'type']}] : []),
    {path: ['redis', 'mode'], value: old.redisMode(), near: ['redis', 'type']},
  ];
}
