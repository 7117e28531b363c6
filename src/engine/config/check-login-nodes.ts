// Checks the entries with `node_type: login`.

import {t} from '../../base/text/phrases.ts';
import {isController, isLoginNode} from './hosts.ts';
import type {Locations, Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';

/** Every other key describes the node for slurm.conf, which does not list login nodes. */
const keysOfLoginNodes: readonly string[] = [
  'hostname',
  'ip_address',
  'storage_address',
  'aliases',
  'node_type',
  'ssh',
];

export function checkLoginNodes(config: ClusterConfig, locations: Locations, report: Report): void {
  for (const node of config.nodes.compute_nodes.filter(isLoginNode)) {
    const path = locations.compute(node.hostname);
    if (isController(config, node))
      report(
        'error',
        [...path, 'node_type'],
        t('the controller {host} cannot also be a login node', {host: node.hostname}),
        t('remove this entry; every controller already has the Slurm commands, the volume and the users'),
      );
    const unused = Object.keys(node).filter((key) => !keysOfLoginNodes.includes(key));
    if (unused.length > 0)
      report(
        'error',
        [...path, 'node_type'],
        t('a login node runs no jobs, so it cannot have {keys}', {keys: unused.join(', ')}),
        t('remove these keys, or remove node_type: login'),
      );
  }
}
