// The ports of the cluster's services, with the hosts and the accounts that may connect to them.

import {catchUpPort} from '../../base/core/catch-up.ts';
import {recoveryPeerPort} from '../../base/core/galera-recovery.ts';
import {glusterdPort, mariadbPort, redisPort, redisSecondPort, sentinelPort} from '../../base/core/ports.ts';
import {leasePorts} from '../../base/core/slurm-lease.ts';
import {webServices} from '../../base/core/web/services.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hasGluster} from '../../engine/config/storage.ts';
import {witnessPort} from '../keepalived/witness.ts';
import {peerPort, prometheus} from '../web/paths.ts';

/** `controllers` includes the witness. `trusted` adds `network.trusted`, and `cluster` also all other hosts. */
export const portSources = ['controllers', 'trusted', 'cluster'] as const;
export type PortSource = (typeof portSources)[number];

export const slurmPorts = '6817-6819';
export const ntpPort = '123';
/** GlusterFS gives a brick any port in this range. Linux also takes the ports of srun and MPI from it. */
export const brickPorts = '49152-60999';

/** These services require a credential, or reveal nothing. The optional firewall limits them to the hosts they serve. */
export const firewalledTcpPorts: Readonly<Record<PortSource, readonly string[]>> = {
  controllers: [
    catchUpPort,
    peerPort,
    leasePorts.etcdClient,
    leasePorts.etcdPeer,
    leasePorts.store,
    recoveryPeerPort,
    witnessPort,
  ].map(String),
  trusted: [`${mariadbPort}`, `${redisPort}-${redisSecondPort}`, `${sentinelPort}`],
  cluster: [slurmPorts],
};

/** A service that believes whatever its clients say. Only root and `accounts` may connect to it. */
export type GuardedService = {
  readonly ports: readonly string[];
  readonly source: Exclude<PortSource, 'trusted'>;
  readonly accounts: readonly string[];
};

/** With TLS, Gluster authenticates its clients itself. */
export function guardsGluster(config: ClusterConfig): boolean {
  return hasGluster(config) && config.storage.gluster.tls !== true;
}

/** The ports of a service that the cluster does not run are left to other programs. */
export function guardedServices(config: ClusterConfig): readonly GuardedService[] {
  const runs = (service: 'mariadb' | 'redis' | 'web'): boolean => controllersWith(config, service).length > 0;
  const hasArbitrator = config.nodes.controllers.some(({services}) => !services.mariadb);
  const glusterd: GuardedService = {ports: [`${glusterdPort}`], source: 'cluster', accounts: []};
  // The package's unit runs garbd as nobody.
  const galera: GuardedService = {
    ports: ['4444', '4567-4568'],
    source: 'controllers',
    accounts: hasArbitrator ? ['mysql', 'nobody'] : ['mysql'],
  };
  const redisBus: GuardedService = {ports: ['16379-16380'], source: 'controllers', accounts: ['redis']};
  const portal: GuardedService = {
    ports: webServices.map(({port}) => String(port)),
    source: 'controllers',
    accounts: ['hpcha-web', 'prometheus', 'www-data'],
  };
  const metrics: GuardedService = {
    ports: [prometheus.address.replace(/.*:/, '')],
    source: 'controllers',
    accounts: ['grafana', 'hpcha-web', 'prometheus'],
  };
  return [
    ...(guardsGluster(config) ? [glusterd] : []),
    ...(runs('mariadb') ? [galera] : []),
    ...(runs('redis') && config.redis.mode === 'cluster' ? [redisBus] : []),
    ...(runs('web') ? [portal, metrics] : []),
  ];
}

/** The hosts from which a controller accepts connections to that port. Returns undefined if it accepts all. */
export function permittedSource(config: ClusterConfig, port: number): PortSource | undefined {
  const includesPort = (ranges: readonly string[]): boolean =>
    ranges.some((range) => {
      const [first = 0, last = first] = range.split('-').map(Number);
      return first <= port && port <= last;
    });
  const firewalled = config.network.firewall === 'off' ? [] : portSources;
  return (
    guardedServices(config).find(({ports}) => includesPort(ports))?.source ??
    firewalled.find((source) => includesPort(firewalledTcpPorts[source]))
  );
}
