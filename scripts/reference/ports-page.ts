// docs/reference/ports.md. The ports, and who may connect to them, come from the table from which `setup` writes its
// rules. This file adds only what that table does not say: the service behind a port, and where it runs.

import {siteFirewallCommands} from '../../src/actions/host/deploy-site-firewall.ts';
import {
  brickPorts,
  firewalledTcpPorts,
  guardedServices,
  ntpPort,
  type PortSource,
  portSources,
} from '../../src/actions/host/service-ports.ts';
import {templateText} from '../../src/assets.ts';
import {recoveryPeerPort} from '../../src/base/core/galera-recovery.ts';
import {leasePorts} from '../../src/base/core/slurm-lease.ts';
import {hostReport} from '../../src/base/core/user-check-settings.ts';
import {webServices} from '../../src/base/core/web/services.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {peerPort} from '../../src/engine/transport/peer-protocol.ts';
import {page, table} from './markdown.ts';

type PortUse = readonly [service: string, hosts: string];

const on = (service: string): string => `Controllers with \`${service}\``;
const voters = 'Controllers and the witness';

/** A port without an entry, or an entry without a port, fails the generation. */
const portUses: Readonly<Record<string, PortUse>> = {
  80: ['Portal: redirect to HTTPS, and ACME challenges', on('web')],
  123: ['NTP (chrony)', 'Controllers'],
  443: ['Portal (HTTPS)', on('web')],
  722: ['SSH for applying missed revisions, unless `network.catch_up` is `false`', 'Cluster hosts'],
  3306: ['MariaDB clients', on('mariadb')],
  4444: ['Galera state snapshot transfer (SST)', on('mariadb')],
  '4567-4568': [
    'Galera replication (4567) and incremental state transfer (IST, 4568)',
    `${on('mariadb')}, and the arbitrator`,
  ],
  ...Object.fromEntries(webServices.map(({name, port}) => [port, [`Portal service behind nginx: ${name}`, on('web')]])),
  [peerPort]: ['Requests between the privileged helpers of controllers', 'Controllers'],
  [leasePorts.etcdClient]: ['etcd clients, for the slurmctld lease', voters],
  [leasePorts.etcdPeer]: ['etcd peers', voters],
  [leasePorts.store]: ['Replication of the Slurm state', voters],
  [recoveryPeerPort]: ['Automatic Galera recovery', voters],
  '6379-6380': ['Redis (6380 only in cluster mode)', on('redis')],
  '6817-6819': ['slurmctld (6817), slurmd (6818) and slurmdbd (6819)', `${on('slurm')}; slurmd on compute nodes`],
  7979: ['Health and membership checks between the controllers', voters],
  8443: ['Portal apps, only with `web.apps` (set by `web.apps.port`)', on('web')],
  '8444-8493': [
    'Sessions of portal apps, only with `web.apps` and without `web.apps.domain` (set by `web.apps.session_ports`)',
    on('web'),
  ],
  9095: ['Prometheus, on 127.0.0.1 only', on('web')],
  '16379-16380': ['Redis Cluster bus, only in cluster mode', on('redis')],
  24007: ['GlusterFS management', on('glusterfs')],
  26379: ['Redis Sentinel', on('redis')],
  '49152-60999': ['GlusterFS bricks', on('glusterfs')],
};

const sourceNames: Readonly<Record<PortSource, string>> = {
  controllers: 'Controllers',
  trusted: 'Controllers and trusted hosts',
  cluster: 'Cluster hosts and trusted hosts',
};

type PortRule = {readonly ports: string; readonly protocol: string; readonly source: string; readonly accounts: string};

export function portsPage(): string {
  const config = exampleConfig();
  const rules = [...publicPorts(config), ...firewalledPorts(), ...guardedPorts(config)].toSorted(
    (a, b) => Number.parseInt(a.ports, 10) - Number.parseInt(b.ports, 10),
  );
  const obsolete = Object.keys(portUses).filter((key) => !rules.some(({ports}) => ports === key));
  if (obsolete.length > 0) throw new Error(`no rule has the ports ${obsolete.join(', ')} any more`);
  return page('Ports', [
    'The [port guard](../security.md#the-port-guard) protects each port that lists accounts, and cannot be turned off. ' +
      'The [firewall](../planning/network.md#firewall) limits the other ports to their sources, unless `network.firewall` is `off`.',
    '"Cluster hosts" are the controllers, the witness, the compute nodes and the login nodes in the configuration file. ' +
      'As a source, "Controllers" include the witness and the VIP. "Trusted hosts" are those in `network.trusted`.',
    table(
      ['Port', 'Protocol', 'Service', 'Listens on', 'Allowed from', 'Accounts'],
      [
        ...rules.map((rule) => [rule.ports, rule.protocol, ...useOf(rule), rule.source, rule.accounts]),
        ['none', 'IP protocol 112', 'VRRP (keepalived)', on('keepalived'), sourceNames.controllers, 'Any'],
      ],
    ),
    '## Other traffic',
    '`setup` writes no rule for the following traffic, but a firewall between the hosts must allow it.',
    table(
      ['Port', 'Protocol', 'Purpose', 'From', 'To'],
      [
        ['22 (`ssh.port`)', 'TCP', 'SSH', 'The host that runs hpcha-tui', 'All hosts'],
        [
          String(leasePorts.fence),
          'TCP',
          'Fencing of a replaced slurmctld. No program listens; the connection attempt itself is the message',
          'Controllers',
          'Compute nodes',
        ],
        ['22 (`ssh.port`)', 'TCP', 'Logins of the probe user', 'Controllers', 'Controllers and login nodes'],
        [
          String(hostReport.port),
          'TCP',
          'Changes and log lines that explain a failed user check',
          'Controllers',
          'All hosts',
        ],
        ['Ephemeral', 'TCP', '`srun` input and output', 'Cluster hosts', 'The host that runs `srun`'],
        ['Ephemeral', 'TCP', 'Sessions of portal apps', 'Controllers', 'Compute nodes'],
      ],
    ),
    'If ufw or firewalld is active on a host, `setup` adds rules to it that allow all traffic from the cluster hosts, ' +
      'and the portal ports from anywhere. With `network.firewall: off`, `setup` removes the table `inet hpcha` and does not change your firewall.',
  ]);
}

/** The example of `config init`, with the optional portal apps enabled. */
function exampleConfig(): ClusterConfig {
  const text = templateText('config/my_multihead_cluster.yaml').replace('# apps: {}', 'apps: {}');
  const {config} = reviewConfig('example', text, {});
  if (config === undefined) throw new Error('the example configuration is invalid');
  return config;
}

function firewalledPorts(): readonly PortRule[] {
  const tcp = portSources.flatMap((source) =>
    firewalledTcpPorts[source].map((ports) => ({ports, protocol: 'TCP', source: sourceNames[source], accounts: 'Any'})),
  );
  return [...tcp, {ports: ntpPort, protocol: 'UDP', source: sourceNames.cluster, accounts: 'Any'}];
}

function guardedPorts(config: ClusterConfig): readonly PortRule[] {
  const services = guardedServices({...config, redis: {...config.redis, mode: 'cluster'}});
  return [...services, {ports: [brickPorts], source: 'cluster', accounts: []} as const].flatMap((service) =>
    service.ports.map((ports) => ({
      ports,
      protocol: 'TCP',
      source: sourceNames[service.source],
      accounts: ['root', ...service.accounts].map((account) => `\`${account}\``).join(', '),
    })),
  );
}

function publicPorts(config: ClusterConfig): readonly PortRule[] {
  return [...siteFirewallCommands('server1', config, 'firewalld').matchAll(/([\d-]+)\/tcp/g)].map(([, ports = '']) => ({
    ports,
    protocol: 'TCP',
    source: 'Anywhere',
    accounts: 'Any',
  }));
}

function useOf({ports}: PortRule): PortUse {
  const use = portUses[ports];
  if (use === undefined) throw new Error(`describe the port ${ports} in portUses`);
  return use;
}
