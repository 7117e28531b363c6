// Steps for a host's network: the firewall's table for the services' ports, and every machine's name in /etc/hosts.

import {controllersOf, hostsOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {SurveyFacts} from '../../core/facts/host.ts';
import {recoveryPeerPort} from '../../core/galera-recovery.ts';
import {addressBlocks, memoized} from '../../core/many.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {leasePorts} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import {render} from '../render.ts';
import {check, converge, step, writeStep} from '../step.ts';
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

const blocksOf = memoized((config: ClusterConfig) =>
  addressBlocks([...hostsOf(config).map(({ip_address}) => ip_address), config.network.vip]),
);

type SiteFirewall = NonNullable<SurveyFacts['firewall']>;

/** Everything from the cluster's machines, so VRRP too; browsers on controllers. */
function openings(on: HostName, config: ClusterConfig): readonly string[] {
  const servesWeb = controllersOf(config, 'web').some(({hostname}) => hostname === on);
  const ports = servesWeb ? [80, 443, ...(config.web.apps ? [config.web.apps.port] : [])] : [];
  return [...blocksOf(config), ...ports.map((port) => `${port}/tcp`)];
}

/** A packet has to pass every table: ours cannot undo what the site's firewall drops. */
export function siteFirewallSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  tool: SiteFirewall | undefined,
): readonly Step[] {
  if (tool === undefined || config.network.firewall === 'off') return [];

  return [
    step({
      stage,
      on,
      title: t('allow cluster traffic in {tool}', {tool}),
      operation: converge('host/firewall-rules', 'add', tool, ...openings(on, config)),
    }),
  ];
}

/** The same as a line to type, for whoever keeps the firewall in their own hands. */
export function siteFirewallCommands(on: HostName, config: ClusterConfig, tool: SiteFirewall): string {
  const lines = openings(on, config).map((each) => {
    const isPort = each.endsWith('/tcp');
    if (tool === 'ufw') return `ufw allow ${isPort ? '' : 'from '}${each}`;
    return `firewall-cmd --permanent ${isPort ? '--add-port' : '--zone=trusted --add-source'}=${each}`;
  });
  return [...lines, ...(tool === 'ufw' ? [] : ['firewall-cmd --reload'])].join('; ');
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

// Steps for /etc/hosts: every machine of the cluster by name, so that no service depends on a name server.

const hostsText = memoized((config: ClusterConfig) => [
  hostsOf(config)
    .map(({hostname, ip_address}) => `${ip_address} ${names(hostname)}\n`)
    .join(''),
]);

export function nameSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('list all hosts in /etc/hosts'),
      operation: {kind: 'block', path: '/etc/hosts', name: 'cluster', content: hostsText(config)},
    }),
    loopbackNameStep(stage, on),
  ];
}

/** A qualified name is also known by its first part. */
function names(hostname: HostName): string {
  const short = hostname.split('.')[0] ?? hostname;
  return short === hostname ? hostname : `${hostname} ${short}`;
}

/**
 * Debian's installer maps the machine's own name to 127.0.1.1. Gluster and Slurm would then announce an address that no other
 * machine can reach, and the first line of the file wins.
 */
function loopbackNameStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('disable the 127.0.1.1 entry in /etc/hosts'),
    operation: {
      kind: 'exec',
      argv: ['sed', '-i', '-E', 's/^[[:space:]]*127\\.0\\.1\\.1[[:space:]]/# hpcha: &/', '/etc/hosts'],
      unless: {
        argv: ['grep', '-qE', '^[[:space:]]*127\\.0\\.1\\.1[[:space:]]', '/etc/hosts'],
        expect: {kind: 'exit', codes: [1]},
      },
    },
  });
}
