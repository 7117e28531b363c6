// The defaults of the legacy scripts. They must be made explicit, because the current defaults would build a different
// cluster.

import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import type {KeyPath} from '../message.ts';
import {type OldFile, serviceNames} from './old-file.ts';

type Problem = {readonly what: Text; readonly hint: Text};

type Missing = {
  readonly path: KeyPath;
  readonly value: unknown;
  /** The path in the legacy file that messages about this value refer to. */
  readonly near: KeyPath;
  /** Set if the default is unlikely to be what the operator wants. */
  readonly warning?: Problem;
  /** Set if there is no default. */
  readonly error?: Problem;
};

const missingKey: Problem = {what: t('this key is required'), hint: t('add the key and its value')};
const singleHeadNode: Problem = {
  what: t('this file describes a single head node without a VIP, but hpcha-tui manages redundant controllers'),
  hint: t('list three controllers and their services under nodes.controllers, and set network.vip.address'),
};

export function missingValues(old: OldFile): readonly Missing[] {
  const gluster = ['storage', 'gluster'];
  const glusterNear = ['shared_storage', 'glusterfs'];
  const replicaCount = Math.max(1, Math.min(3, old.members('glusterfs')));
  return [
    {path: ['cluster', 'name'], value: null, near: ['cluster_info', 'cluster_name'], error: missingKey},
    {
      path: ['network', 'vip'],
      value: null,
      near: ['network', 'vip', 'address'],
      error: old.controllers.length === 1 ? singleHeadNode : missingKey,
    },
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
