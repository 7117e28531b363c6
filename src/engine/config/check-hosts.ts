// Checks the hosts together: unique names and addresses, the VIP and its owner, priorities, and the number of
// controllers.

import {networkOf, sameNetwork} from '../../base/core/ipv4.ts';
import {shortName} from '../../base/core/short-name.ts';
import {allOf, t} from '../../base/text/phrases.ts';
import {controllersWith, isController} from './hosts.ts';
import type {Locations, Report} from './message.ts';
import {addressesByRole, addressKeys, allVips} from './networks.ts';
import {defaultPriority} from './resolve.ts';
import type {ClusterConfig} from './schema.ts';

export function checkHosts(config: ClusterConfig, locations: Locations, report: Report): void {
  checkDuplicates(config, locations, report);
  checkVip(config, locations, report);
  checkPriorities(config, locations, report);
}

function checkDuplicates(config: ClusterConfig, locations: Locations, report: Report): void {
  const hosts = [
    ...config.nodes.controllers.map((host) => ({host, path: locations.controller(host.hostname)})),
    ...config.nodes.compute_nodes
      .filter((node) => !isController(config, node))
      .map((host) => ({host, path: locations.compute(host.hostname)})),
  ];
  const names = new Map<string, string>();
  const addresses = new Map<string, string>();
  for (const {host, path} of hosts) {
    const known = names.get(comparableName(host.hostname));
    if (known !== undefined) {
      report(
        'error',
        [...path, 'hostname'],
        known === host.hostname
          ? t('duplicate host name {name}', {name: `"${host.hostname}"`})
          : t('{name} and {other} are the same host name: they differ only in case or domain', {
              name: `"${host.hostname}"`,
              other: `"${known}"`,
            }),
        t('give every host a unique name'),
      );
    }
    names.set(comparableName(host.hostname), host.hostname);
    for (const {network, address} of addressesByRole(host)) {
      const holder = addresses.get(address);
      if (holder !== undefined)
        report(
          'error',
          [...path, addressKeys[network]],
          t('{address} is also the IP address of {host}', {address, host: holder}),
          t('give every host a unique IP address'),
        );
      addresses.set(address, host.hostname);
    }
  }
  for (const [index, address] of allVips(config).entries()) {
    const holder = addresses.get(address);
    const path = index === 0 ? ['network', 'vip'] : ['network', 'additional_vips', index - 1, 'address'];
    const hint = t('choose an unused IP address for the VIP');
    if (holder !== undefined)
      report('error', path, t('{address} is the IP address of {host}', {address, host: holder}), hint);
    else if (allVips(config).indexOf(address) < index)
      report('error', path, t('{path} is listed twice', {path: address}), hint);
  }
}

/** /etc/hosts, Slurm and Gluster use the first label of a name, and only Slurm distinguishes its case. */
function comparableName(hostname: string): string {
  return shortName(hostname).toLowerCase();
}

function checkVip(config: ClusterConfig, locations: Locations, report: Report): void {
  const owners = config.nodes.controllers.filter((controller) => controller.vip_owner);
  if (owners.length > 1) {
    const names = allOf(owners.map((owner) => owner.hostname));
    for (const owner of owners.slice(1)) {
      report(
        'error',
        [...locations.controller(owner.hostname), 'vip_owner'],
        t('vip_owner is set on more than one controller: {hosts}', {hosts: names}),
        t('set vip_owner: true on only one controller'),
      );
    }
  }
  const [owner] = owners;
  if (owner !== undefined && !owner.services.keepalived) {
    report(
      'error',
      [...locations.controller(owner.hostname), 'vip_owner'],
      t('{host} is vip_owner but has keepalived: false', {host: owner.hostname}),
      t('enable keepalived on that controller, or choose another vip_owner'),
    );
  }
  checkVipSubnet(config, report);
}

/** The file may not list every subnet of a controller, and the prefix /32 says nothing about the VIP's subnet. */
function checkVipSubnet(config: ClusterConfig, report: Report): void {
  const addresses = controllersWith(config, 'keepalived')
    .flatMap(addressesByRole)
    .map(({address}) => address);
  const {vip, vip_prefix: prefix, interface: device} = config.network;
  if (addresses.length === 0 || prefix === 32 || addresses.some((each) => sameNetwork(each, vip, prefix))) return;
  const networks = [...new Set(addresses.map((each) => `${networkOf(each, prefix)}/${prefix}`))].join(', ');
  const what = t('{vip} is not in the subnet of any controller ({networks})', {vip, networks});
  if (device === undefined)
    report(
      'error',
      ['network', 'vip'],
      what,
      t('choose an unused address in that subnet, or correct network.vip_prefix'),
    );
  else report('warning', ['network', 'vip'], what, t('check that {device} is in the subnet of the VIP', {device}));
}

function checkPriorities(config: ClusterConfig, locations: Locations, report: Report): void {
  const seen = new Map<number, string>();
  for (const controller of config.nodes.controllers) {
    const other = seen.get(controller.priority);
    if (other !== undefined) {
      report(
        'error',
        [...locations.controller(controller.hostname), 'priority'],
        t('{hosts} both have priority {priority}', {
          hosts: allOf([controller.hostname, other]),
          priority: controller.priority,
        }),
        t('use different priorities, for example {priorities}', {
          priorities: `${defaultPriority(0)}, ${defaultPriority(1)}, ${defaultPriority(2)}`,
        }),
      );
    }
    seen.set(controller.priority, controller.hostname);
  }
  if (config.nodes.controllers.length < 3) {
    report(
      'warning',
      ['nodes', 'controllers'],
      t('with fewer than 3 controllers ({count} configured), any controller failure breaks quorum', {
        count: config.nodes.controllers.length,
      }),
      t('use three or five controllers, or two controllers and nodes.witness'),
    );
  }
}
