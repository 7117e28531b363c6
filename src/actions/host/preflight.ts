// Reports hosts that differ from the configuration: a missing IP address, another host name, or a firewall of their
// own.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {addressesOf, controllerNamed} from '../../engine/config/hosts.ts';
import {addressesByRole, type HostAddresses, replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {plannedHosts, surveyOf} from '../platform.ts';
import {siteFirewallCommands} from './deploy-site-firewall.ts';

type Host = HostAddresses & {readonly hostname: HostName};

export function hostMismatchFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return plannedHosts(snapshot, config).flatMap((host) => [
    ...addressMissing(snapshot, host, config),
    ...changedReplicationNetwork(snapshot, host, config),
    ...hostNameMismatch(snapshot, host),
    ...foreignFirewall(snapshot, host, config),
  ]);
}

/** Every service announces the configured IP address, so none can work if no interface has it. */
function addressMissing(snapshot: Snapshot, host: Host, config: ClusterConfig): readonly Finding[] {
  const addresses = surveyOf(snapshot, host.hostname)?.interfaces.flatMap((each) => each.addresses) ?? [];
  const level = controllerNamed(config, host.hostname) === undefined ? 'warning' : 'critical';
  return addressesByRole(host)
    .filter(({address}) => !addresses.some((cidr) => cidr.split('/')[0] === address))
    .map(({address}) => {
      const params = {address, found: addresses.join(', ') || 'none'};
      return {code: 'AddressMissing', level, where: host.hostname, service: 'host', params};
    });
}

/** Redis and GlusterFS store the addresses of their members, so a change would split the running cluster. */
function changedReplicationNetwork(snapshot: Snapshot, {hostname}: Host, config: ClusterConfig): readonly Finding[] {
  const controller = controllerNamed(config, hostname);
  const survey = surveyOf(snapshot, hostname);
  if (controller === undefined || survey === undefined) return [];
  const isInManagementNetwork = (name: string): boolean =>
    controller.storage_address !== undefined &&
    config.nodes.controllers.some((each) => name === each.hostname || name === each.ip_address);
  const isUnlistedOwnAddress = (name: string): boolean =>
    !addressesOf([controller]).includes(name) &&
    !name.startsWith('127.') &&
    survey.interfaces.some(({addresses}) => addresses.some((cidr) => cidr.split('/')[0] === name));
  const used = [...(survey.replicationAddresses ?? []), ...survey.glusterPeers].find(
    (name) => isInManagementNetwork(name) || isUnlistedOwnAddress(name),
  );
  if (used === undefined) return [];
  const params = {used, wanted: replicationAddress(controller)};
  return [{code: 'ReplicationNetworkChanged', level: 'critical', where: hostname, service: 'host', params}];
}

/**
 * slurmctld and slurmd look up their own host name in slurm.conf, case-sensitively. So compute nodes are checked too.
 */
function hostNameMismatch(snapshot: Snapshot, {hostname}: Host): readonly Finding[] {
  const own = surveyOf(snapshot, hostname)?.hostname ?? null;
  if (own === null || shortName(own) === shortName(hostname)) return [];
  if (shortName(own).toLowerCase() === shortName(hostname).toLowerCase()) {
    const params = {own: shortName(own)};
    return [{code: 'HostNameCapitals', level: 'warning', where: hostname, service: 'host', params}];
  }
  return [{code: 'HostNameDiffers', level: 'warning', where: hostname, service: 'host', params: {own}}];
}

/** A packet must pass every nftables table, so another firewall can still drop what ours accepts. */
function foreignFirewall(snapshot: Snapshot, {hostname}: Host, config: ClusterConfig): readonly Finding[] {
  const tool = surveyOf(snapshot, hostname)?.firewall;
  if (tool !== undefined) {
    if (config.network.firewall === 'managed') return [];
    const params = {tool, commands: siteFirewallCommands(hostname, config, tool)};
    return [{code: 'FirewallRulesByHand', level: 'warning', where: hostname, service: 'host', params}];
  }
  const tables = surveyOf(snapshot, hostname)?.firewallForeignTables ?? [];
  if (tables.length === 0) return [];
  const params = {tables: tables.join(', ')};
  return [{code: 'FirewallForeign', level: 'warning', where: hostname, service: 'host', params}];
}
