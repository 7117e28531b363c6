// Checks the storage addresses of the hosts together.

import {shortName} from '../../base/core/short-name.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts, isController} from './hosts.ts';
import type {Locations, Report} from './message.ts';
import {glusterName} from './networks.ts';
import type {ClusterConfig} from './schema.ts';

export function checkNetworks(config: ClusterConfig, locations: Locations, report: Report): void {
  const {controllers, compute_nodes: nodes} = config.nodes;
  const model = controllers.find(({storage_address}) => storage_address !== undefined);
  if (model === undefined) {
    const node = nodes.find(({storage_address}) => storage_address !== undefined);
    if (node !== undefined)
      report(
        'error',
        [...locations.compute(node.hostname), 'storage_address'],
        t('{host} has a storage_address, but the controllers have none', {host: node.hostname}),
        t('set storage_address on every controller, or list this address under aliases'),
      );
    return;
  }
  const names = new Set(allHosts(config).map(({hostname}) => shortName(hostname).toLowerCase()));
  for (const controller of controllers) {
    const {hostname: host, storage_address} = controller;
    if (storage_address === undefined)
      report(
        'error',
        locations.controller(host),
        t('{host} has no storage_address, but {other} has one', {host, other: model.hostname}),
        t('set storage_address on every controller and on the witness, or on none'),
      );
    else if (names.has(glusterName(controller).toLowerCase()))
      report(
        'error',
        [...locations.controller(host), 'storage_address'],
        t('the name {name} is reserved for the storage address of {host}', {name: glusterName(controller), host}),
        t('give every host a unique name'),
      );
  }
  for (const node of nodes.filter((each) => each.storage_address !== undefined && isController(config, each)))
    report(
      'error',
      [...locations.compute(node.hostname), 'storage_address'],
      t('{host} is also a controller, whose entry sets the storage_address', {host: node.hostname}),
      t('remove storage_address from this entry'),
    );
}
