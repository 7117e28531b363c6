// Steps that load the nftables table which restricts the service ports to the cluster's own hosts.

import {addressesOf, clusterAddresses, controllerNamed, controllersWith, isComputeNode} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {recoveryPeerPort} from '../../core/galera-recovery.ts';
import {memoizeByObject} from '../../core/memoize.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {leasePorts} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {peerPort} from '../web/paths.ts';
import {sysctlSettingSteps} from './apply-sysctl.ts';

const unit = 'hpcha-firewall.service';
const mark = 'hpcha-firewall';

const slurmPorts = '6817-6819';
const ntpPort = '123';
/**
 * The ports of MariaDB and Galera, Redis (with cluster bus and sentinels), glusterd, Slurm, the keepalived
 * witness, and the web services behind nginx with their helpers. No rule mentions the ports of SSH or nginx.
 */
const peerTcpPorts: readonly string[] = [
  '3306',
  '4444',
  '4567-4568',
  '6379-6380',
  '16379-16380',
  '26379',
  '24007-24008',
  slurmPorts,
  '7979',
  '5000-5003',
  '5010-5014',
  '5016',
  '5173-5175',
];
/**
 * GlusterFS gives a brick any port in this range, which is also where Linux puts the listeners of MPI and NCCL. Those
 * connect from a node's second address, so the range is guarded only on the controllers that run GlusterFS.
 */
const brickPorts = '49152-60999';
/** Open to controllers only: the helper that runs as root, etcd, the Slurm state store, and Galera recovery. */
const controllerTcpPorts = [peerPort, leasePorts.etcdClient, leasePorts.etcdPeer, leasePorts.store, recoveryPeerPort];
/** NTP, Galera multicast, and Gluster management. */
const peerUdpPorts: readonly string[] = [ntpPort, '4567', '24007-24008'];

const firewallRules = memoizeByObject((config: ClusterConfig) => {
  const withVip = (addresses: readonly string[]): readonly string[] => [...new Set([...addresses, config.network.vip])];
  const rulesFor = (tcp: readonly string[], udp: readonly string[], controllersOnly: readonly number[]) =>
    render('prepare/firewall.nft', {
      peers: withVip(clusterAddresses(config)),
      trusted: config.network.trusted ?? [],
      // Users' jobs run on the compute nodes, so those must not reach the helper that runs as root.
      ...{controllers: withVip(addressesOf(config.nodes.controllers)), controllerPorts: controllersOnly.join(', ')},
      ...{tcp: tcp.join(', '), udp: udp.join(', ')},
    });
  return {
    withBricks: rulesFor([...peerTcpPorts, brickPorts], peerUdpPorts, controllerTcpPorts),
    withoutBricks: rulesFor(peerTcpPorts, peerUdpPorts, controllerTcpPorts),
    // The other ports belong to the jobs there. Ray, for example, listens on the port of Redis.
    computeNode: rulesFor([slurmPorts], [ntpPort], []),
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
  const {withBricks, withoutBricks, computeNode} = firewallRules(config);
  const runsGluster = controllersWith(config, 'glusterfs').some(({hostname}) => hostname === on);
  const controllerRules = runsGluster ? withBricks : withoutBricks;
  const rules = controllerNamed(config, on) === undefined ? computeNode : controllerRules;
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
    ...(runsGluster && isComputeNode(config, on) ? reserveBrickPortSteps(stage, on) : []),
  ];
}

/** On a controller that runs jobs, the kernel must not give their listeners a port that the firewall guards. */
function reserveBrickPortSteps(stage: string, on: HostName): readonly Step[] {
  return sysctlSettingSteps(stage, on, t('reserve the port range of the Gluster bricks'), {
    path: '/etc/sysctl.d/90-hpcha-brick-ports.conf',
    setting: `net.ipv4.ip_local_reserved_ports = ${brickPorts}`,
  });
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
