// The checks of names, links, the VIP and ports.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {ManagedService} from '../../base/core/service.ts';
import {leasePorts} from '../../base/core/slurm-lease.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {appPortsOf} from '../../base/core/web/app-ports.ts';
import {relayAddress, webServices} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import {addressesOf, controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hostFinding, notChecked} from './finding.ts';
import type {Examination, InspectedHost} from './inspect-hosts.ts';

/** Galera, Gluster and etcd wait for a round trip in every write. A switched LAN needs less than 1 ms. */
const slowRoundTripMs = 5;

export function nameFindings({config, hosts}: Examination): readonly Finding[] {
  return hosts.flatMap(({host, resolved, isDeployed, rewritesHostsFile}) => [
    ...config.nodes.controllers.flatMap((controller) => {
      const {hostname: name, ip_address: address} = controller;
      const found = resolved.get(name) ?? '';
      // `setup` adds the missing names and disables the installer's entry.
      const isLeftToSetup = !isDeployed && (found === '' || found === '127.0.1.1');
      if (isLeftToSetup || addressesOf([controller]).includes(found)) return [];
      return hostFinding('NameResolvesWrongly', 'warning', host, {name, address, found: found || t('no address')});
    }),
    ...(rewritesHostsFile ? [hostFinding('HostsFileRewritten', isDeployed ? 'warning' : 'info', host)] : []),
  ]);
}

export function linkFindings(examination: Examination): readonly Finding[] {
  const controllers = inspectedControllers(examination);
  return controllers.flatMap(({host, links}) =>
    controllers
      .filter((peer) => peer.host !== host)
      .flatMap(({host: peer}) => {
        const link = links.get(peer);
        if (link === undefined) return notChecked(host, t('ping is missing, or {peer} does not answer it', {peer}));
        const {roundTripMs: ms, mtu, carriesMtu} = link;
        return [
          ...(ms > slowRoundTripMs ? [hostFinding('ControllerLinkSlow', 'warning', host, {peer, ms})] : []),
          ...(carriesMtu ? [] : [hostFinding('PathMtuTooSmall', 'critical', host, {peer, mtu})]),
        ];
      }),
  );
}

export function vipFindings(examination: Examination): readonly Finding[] {
  const {snapshot, config} = examination;
  const {vip} = config.network;
  const surveys = config.nodes.controllers.map(({hostname}) => readingValue(readingOf(snapshot, 'survey', hostname)));
  const addresses = surveys.flatMap((survey) => survey?.interfaces.flatMap((each) => each.addresses) ?? []);
  if (addresses.some((address) => address.startsWith(`${vip}/`))) return [];
  const controllers = inspectedControllers(examination);
  const observer = controllers.find(({isVipUsed}) => isVipUsed === true);
  if (observer === undefined) {
    const isMeasured = controllers.some(({isVipUsed}) => isVipUsed === false);
    return isMeasured ? [] : controllers.slice(0, 1).map(({host}) => notChecked(host, t('ping is missing')));
  }
  return surveys.includes(undefined)
    ? [notChecked(observer.host, t('an unreachable controller may hold the VIP'))]
    : [hostFinding('VipUsedElsewhere', 'critical', observer.host, {vip})];
}

type ServicePorts = readonly [service: ManagedService, ports: readonly number[], owner: RegExp];

/** The ports that other software commonly takes, with the processes that may have them. */
const servicePorts = ({web}: ClusterConfig): readonly ServicePorts[] => [
  ['glusterfs', [24007], /^glusterd$/],
  ['mariadb', [3306, 4567], /^(mariadbd|mysqld|garbd)$/],
  ['redis', [6379, 26379], /^(redis|valkey)-/],
  ['slurm', [6817, 6819], /^slurm(ctld|dbd)$/],
  ['slurm', [leasePorts.etcdClient, leasePorts.etcdPeer], /^etcd$/],
  ['web', [80, 443, ...(web.apps ? appPortsOf(web.apps) : [])], /^nginx$/],
  // Node.js names its process after its main thread.
  ['web', webServices.map(({port}) => port), /^(hpcha-|node-Main|MainThread|systemd$)/],
];

export function portFindings(examination: Examination): readonly Finding[] {
  return inspectedControllers(examination).flatMap(({host, listeners}) => {
    if (listeners === null) return notChecked(host, t('ss did not list the sockets'));
    const others = listeners.filter(({address, process}) => address !== relayAddress || process !== 'nginx');
    const taken = servicePorts(examination.config)
      .filter(([service]) => runs(examination.config, host, service))
      .flatMap(([service, ports, owner]) =>
        ports.flatMap((port) => {
          const process = others.find((each) => each.port === port && !owner.test(each.process))?.process;
          return process === undefined ? [] : {port, process, service};
        }),
      );
    return taken.map((params) => hostFinding('PortTaken', 'critical', host, params));
  });
}

function runs(config: ClusterConfig, host: string, service: ManagedService): boolean {
  return controllerNamed(config, host)?.services[service] === true;
}

export function inspectedControllers({config, hosts}: Examination): readonly InspectedHost[] {
  return hosts.filter(({host}) => controllerNamed(config, host) !== undefined);
}
