// Steps for a host's network: the firewall's table for the services' ports, and every machine's name in /etc/hosts.

export {siteFirewallCommands} from './deploy-site-firewall.ts'; // FORWARD

import {hostsOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {recoveryPeerPort} from '../../core/galera-recovery.ts';
import {memoized} from '../../core/many.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {leasePorts} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {peerPort} from '../web/paths.ts';

const unit = 'hpcha-firewall.service';
const mark = 'hpcha-firewall';

/**
 * MariaDB and Galera, Redis with its cluster bus and sentinels, Gluster with its bricks, Slurm, keepalived's
 * witness, the web services behind nginx and their helpers. ssh and nginx' own ports are in no rule at all.
 */
export const peerTcpPorts: readonly string[] = [
  ...[
    '3306',
    '4444',
    '4567-4568',
    '6379-6380',
    '16379-16380',
    '26379',
    '24007-24008',
    '49152-60999',
    '6817-6819',
    '7979',
    '5000-5003',
    '5010-5014',
    '5016',
    '5173-5175',
  ],
];
/** The helpers that act as root, etcd and the Slurm state store. */
const controllerTcpPorts = [peerPort, leasePorts.etcdClient, leasePorts.etcdPeer, leasePorts.store, recoveryPeerPort];
/** Galera's multicast variant, Gluster's management, time. */
export const peerUdpPorts: readonly string[] = ['123', '4567', '24007-24008'];

const rulesOf = memoized((config: ClusterConfig) => {
  const withVip = (hosts: readonly {readonly ip_address: string}[]): readonly string[] => [
    ...new Set([...hosts.map(({ip_address}) => ip_address), config.network.vip]),
  ];
  return render('prepare/firewall.nft', {
    peers: withVip(hostsOf(config)),
    // Jobs run on compute nodes: none of them has anything to ask of the helper that acts as root.
    ...{controllers: withVip(config.nodes.controllers), controllerPorts: controllerTcpPorts.join(', ')},
    ...{tcp: peerTcpPorts.join(', '), udp: peerUdpPorts.join(', ')},
  });
});

/** Only our own table is ever loaded or replaced, in one transaction; nobody else's rules are touched. */
export function firewallSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {cloudInit}: {readonly cloudInit: boolean},
): readonly Step[] {
  if (config.network.firewall === 'off') return [removeStep(stage, on)];
  const rules = rulesOf(config);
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
        content: render('prepare/firewall.service', {cloudInit}),
        mode: '0644',
        ...owned,
      },
    }),
    writeStep(stage, on, '/etc/systemd/system/nftables.service.d/hpcha.conf', render('prepare/nftables-unit.conf', {})),
    step({
      stage,
      on,
      title: t('load the nftables rules'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    }),
    reviveStep(stage, on),
    step({
      stage,
      on,
      title: t('reload the nftables rules if they changed'),
      operation: {kind: 'restart', unit, mark, how: 'reload'},
      after: [check('firewall-loaded')],
    }),
  ];
}

/** Somebody flushed the ruleset while our unit believes to have loaded it. */
function reviveStep(stage: string, on: HostName): Step {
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

/** `network.firewall: off` takes away what an earlier run put there. */
function removeStep(stage: string, on: HostName): Step {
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
