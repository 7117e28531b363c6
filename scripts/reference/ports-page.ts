// docs/reference/ports.md. The ports, and who may connect to them, are read from the firewall rules that `setup`
// writes. This file adds only what the rules do not say: the service behind a port, and where it runs.

import {firewallSteps} from '../../src/actions/host/deploy-firewall.ts';
import {siteFirewallCommands} from '../../src/actions/host/deploy-site-firewall.ts';
import {templateText} from '../../src/assets.ts';
import {reviewConfig} from '../../src/config/load.ts';
import type {ClusterConfig} from '../../src/config/schema.ts';
import {recoveryPeerPort} from '../../src/core/galera-recovery.ts';
import {leasePorts} from '../../src/core/slurm-lease.ts';
import {webServices} from '../../src/core/web/services.ts';
import {peerPort} from '../../src/transport/peer-protocol.ts';
import {page, table} from './markdown.ts';

type PortUse = readonly [service: string, hosts: string];

const on = (service: string): string => `Controllers with \`${service}\``;
const voters = 'Controllers and the witness';

/**
 * A port without an entry, or an entry without a port, fails the generation. By `PORTS/PROTOCOL`, or by the ports alone
 * if the use is the same for TCP and UDP.
 */
const portUses: Readonly<Record<string, PortUse>> = {
  80: ['Portal: redirect to HTTPS, and ACME challenges', on('web')],
  123: ['NTP (chrony)', 'Controllers'],
  443: ['Portal (HTTPS)', on('web')],
  3306: ['MariaDB clients', on('mariadb')],
  4444: ['Galera state snapshot transfer (SST)', on('mariadb')],
  '4567-4568/tcp': [
    'Galera replication (4567) and incremental state transfer (IST, 4568)',
    `${on('mariadb')}, and the arbitrator`,
  ],
  '4567/udp': ['Galera multicast replication', on('mariadb')],
  '5000-5003': [webServicesBetween(5000, 5003), on('web')],
  '5010-5014': [webServicesBetween(5010, 5014), on('web')],
  [peerPort]: ['Requests between the privileged helpers of controllers', 'Controllers'],
  [leasePorts.etcdClient]: ['etcd clients, for the slurmctld lease', voters],
  [leasePorts.etcdPeer]: ['etcd peers', voters],
  [leasePorts.store]: ['Replication of the Slurm state', voters],
  [recoveryPeerPort]: ['Automatic Galera recovery', voters],
  '5173-5175': [webServicesBetween(5173, 5175), on('web')],
  '6379-6380': ['Redis (6380 only in cluster mode)', on('redis')],
  '6817-6819': ['slurmctld (6817), slurmd (6818) and slurmdbd (6819)', `${on('slurm')}; slurmd on compute nodes`],
  7979: ['Health checks between keepalived peers', on('keepalived')],
  8443: ['Portal apps, only with `web.apps` (set by `web.apps.port`)', on('web')],
  '8444-8493': [
    'Sessions of portal apps, only with `web.apps` and without `web.apps.domain` (set by `web.apps.session_ports`)',
    on('web'),
  ],
  '16379-16380': ['Redis Cluster bus, only in cluster mode', on('redis')],
  '24007-24008': ['GlusterFS management', on('glusterfs')],
  26379: ['Redis Sentinel', on('redis')],
  '49152-60999': ['GlusterFS bricks', on('glusterfs')],
};

function webServicesBetween(first: number, last: number): string {
  const names = webServices.filter(({port}) => port >= first && port <= last).map(({name}) => name);
  return `Web services behind nginx: ${names.join(', ')}`;
}

type PortRule = {readonly ports: string; readonly protocol: string; readonly source: string};

export function portsPage(): string {
  const config = exampleConfig();
  const firewall = firewallRules(config);
  const rules = [...publicPorts(config), ...restrictedPorts(firewall)].toSorted(
    (a, b) => Number.parseInt(a.ports, 10) - Number.parseInt(b.ports, 10),
  );
  const inFirewall = new Set(rules.map(useKey));
  const obsolete = Object.keys(portUses).filter((key) => !inFirewall.has(key));
  if (obsolete.length > 0) throw new Error(`the firewall no longer has the ports ${obsolete.join(', ')}`);
  const ipProtocols = [...firewall.matchAll(/ip protocol (\d+) drop/g)].map(([, number]) => `IP protocol ${number}`);
  return page('Ports', [
    'With `network.firewall: managed` (the default), `setup` loads the nftables table `inet hpcha` on every host. ' +
      'The table drops connections to the ports below unless they come from an allowed source. It accepts all other traffic.',
    '"Cluster hosts" are the controllers, the witness, the compute nodes and the login nodes in the configuration file, and the VIP. ' +
      'As a source, "Controllers" include the witness and the VIP.',
    '> **Warning:** A host that is not in the configuration file, such as a workstation, cannot reach Slurm, MariaDB, Redis or GlusterFS.',
    table(
      ['Port', 'Protocol', 'Service', 'Listens on', 'Allowed from'],
      [
        ...rules.map((rule) => [rule.ports, rule.protocol.toUpperCase(), ...useOf(rule), rule.source]),
        ['none', ipProtocols.join(', '), 'VRRP (keepalived)', on('keepalived'), 'Cluster hosts'],
      ],
    ),
    'Where a single port also lies in a range, the row of the single port applies.',
    '## Other traffic',
    'The table `inet hpcha` has no rule for the following traffic, but a firewall between the hosts must allow it.',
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
        ['Ephemeral', 'TCP', '`srun` input and output', 'Cluster hosts', 'The host that runs `srun`'],
        ['Ephemeral', 'TCP', 'Sessions of portal apps', 'Controllers', 'Compute nodes'],
      ],
    ),
    'If ufw or firewalld is active on a host, `setup` adds rules to it that allow all traffic from the cluster hosts, ' +
      'and the portal ports from anywhere. With `network.firewall: off`, `setup` removes its table and does not change your firewall.',
  ]);
}

/** The example of `config init`, with the optional portal apps enabled. */
function exampleConfig(): ClusterConfig {
  const text = templateText('config/my_multihead_cluster.yaml').replace('# apps: {}', 'apps: {}');
  const {config} = reviewConfig('example', text, {});
  if (config === undefined) throw new Error('the example configuration is invalid');
  return config;
}

function firewallRules(config: ClusterConfig): string {
  const rules = firewallSteps('ports', 'server1', config, {cloudInit: false}).flatMap(({operation}) =>
    operation.kind === 'file' && operation.path.endsWith('.nft') ? operation.content : [],
  );
  if (rules.length === 0) throw new Error('the firewall steps write no nftables rules');
  return rules.join('');
}

function restrictedPorts(firewall: string): readonly PortRule[] {
  const rules = [...firewall.matchAll(/(@controllers )?(tcp|udp) dport \{ (.*) \} drop/g)].flatMap(
    ([, controllersOnly, protocol = '', list = '']) =>
      list.split(', ').map((ports) => ({ports, protocol, source: controllersOnly ? 'Controllers' : 'Cluster hosts'})),
  );
  // As in nftables, the first rule for a port decides.
  return rules.filter(
    (rule) => rule === rules.find(({ports, protocol}) => ports === rule.ports && protocol === rule.protocol),
  );
}

function publicPorts(config: ClusterConfig): readonly PortRule[] {
  return [...siteFirewallCommands('server1', config, 'firewalld').matchAll(/([\d-]+)\/(tcp|udp)/g)].map(
    ([, ports = '', protocol = '']) => ({ports, protocol, source: 'Anywhere'}),
  );
}

function useKey({ports, protocol}: PortRule): string {
  return Object.hasOwn(portUses, ports) ? ports : `${ports}/${protocol}`;
}

function useOf(rule: PortRule): PortUse {
  const use = portUses[useKey(rule)];
  if (use === undefined) throw new Error(`describe the firewall's port ${useKey(rule)} in portUses`);
  return use;
}
