// Reports hosts that differ from the configuration: a missing IP address, another host name, or a firewall of their
// own.

import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {shortName} from '../../core/short-name.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {plannedHosts, surveyOf} from '../platform.ts';
import {siteFirewallCommands} from './deploy-site-firewall.ts';

type Host = Pick<ControllerConfig, 'hostname' | 'ip_address'>;

export function hostMismatchFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return plannedHosts(snapshot, config).flatMap((host) => [
    ...addressMissing(snapshot, host, config),
    ...hostNameMismatch(snapshot, host),
    ...foreignFirewall(snapshot, host, config),
  ]);
}

/** Every service announces the configured IP address, so none can work if no interface has it. */
function addressMissing(snapshot: Snapshot, {hostname, ip_address}: Host, config: ClusterConfig): readonly Finding[] {
  const addresses = surveyOf(snapshot, hostname)?.interfaces.flatMap((each) => each.addresses) ?? [];
  if (addresses.some((address) => address.split('/')[0] === ip_address)) return [];
  const params = {address: ip_address, found: addresses.join(', ') || 'none'};
  const controller = config.nodes.controllers.some((each) => each.hostname === hostname);
  return [
    {code: 'AddressMissing', level: controller ? 'critical' : 'warning', where: hostname, service: 'host', params},
  ];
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
