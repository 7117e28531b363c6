// Steps that load the nftables table which restricts the ports of services with credentials to the hosts that need
// them. The other services are behind the port guard, which cannot be turned off (deploy-port-guard.ts).

import {memoizeByObject} from '../../base/core/memoize.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {addressesOf, clusterAddresses, controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {bootOrdering} from './boot-ordering.ts';
import {firewalledTcpPorts, ntpPort, slurmPorts} from './service-ports.ts';

const unit = 'hpcha-firewall.service';
const mark = 'hpcha-firewall';

const firewallRules = memoizeByObject((config: ClusterConfig) => {
  const withVip = (addresses: readonly string[]): readonly string[] => [...new Set([...addresses, config.network.vip])];
  const rulesFor = (tcp: typeof firewalledTcpPorts) =>
    render('prepare/firewall.nft', {
      peers: withVip(clusterAddresses(config)),
      controllers: withVip(addressesOf(config.nodes.controllers)),
      trusted: config.network.trusted ?? [],
      tcp,
      ntpPort,
    });
  return {
    controller: rulesFor(firewalledTcpPorts),
    // The other ports belong to the jobs there. Ray, for example, listens on the port of Redis.
    computeNode: rulesFor({controllers: [], trusted: [], cluster: [slurmPorts]}),
  };
});

/** Loads or replaces only our own table, in one transaction. Other rules are never touched. */
export function firewallSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {cloudInit}: {readonly cloudInit: boolean},
): readonly Step[] {
  if (config.network.firewall === 'off') return [unloadStep(stage, on)];
  const rules = firewallRules(config)[controllerNamed(config, on) === undefined ? 'computeNode' : 'controller'];
  const owned = {owner: 'root', group: 'root', marks: [mark]};
  return [
    step({
      stage,
      on,
      title: t('write the nftables rules'),
      operation: {kind: 'file', path: '/etc/hpcha-firewall.nft', content: rules, mode: '0644', ...owned},
    }),
    step({
      stage,
      on,
      title: t('write the firewall unit'),
      operation: {
        kind: 'file',
        path: `/etc/systemd/system/${unit}`,
        content: render('prepare/firewall.service', {ordering: bootOrdering(cloudInit)}),
        mode: '0644',
        ...owned,
      },
    }),
    writeStep(
      stage,
      on,
      '/etc/systemd/system/nftables.service.d/hpcha.conf',
      render('prepare/nftables-unit.conf', {unit}),
    ),
    step({
      stage,
      on,
      title: t('load the nftables rules'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    }),
    reloadIfFlushedStep(stage, on),
    step({
      stage,
      on,
      title: t('reload the nftables rules if they changed'),
      operation: {kind: 'restart', unit, mark, how: 'reload'},
      after: [check('firewall-loaded')],
    }),
  ];
}

/** Handles a rule set that was flushed while our unit is still active. */
function reloadIfFlushedStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('reload the nftables rules if they were flushed'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'restart', unit],
      unless: {argv: ['nft', 'list', 'table', 'inet', 'hpcha'], expect: {kind: 'exit', codes: [0]}},
    },
  });
}

/** With `network.firewall: off`, removes the rules that an earlier run loaded. */
function unloadStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('unload the nftables rules'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'disable', '--now', unit],
      unless: {argv: ['systemctl', 'is-enabled', '--quiet', unit], expect: {kind: 'exit', codes: [1, 4]}},
    },
  });
}
