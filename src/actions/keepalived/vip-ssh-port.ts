// Decides on which port, if any, the VIP presents an ssh host key of its own.

import type {Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';

/** The configuration with `network.vip_ssh_port` set to the port that is in effect, or unset if there is none. */
export function withVipSshPort(snapshot: Snapshot, config: ClusterConfig): ClusterConfig {
  const port = config.network.vip_ssh_port ?? defaultPort(snapshot, config);
  return {...config, network: {...config.network, vip_ssh_port: port === false ? undefined : port}};
}

/**
 * A cluster keeps what it has, because its users know the VIP by that key. A new cluster gets the shared key, unless
 * its sshd listens only on certain addresses: the forwarding would then open ssh where the site has closed it.
 */
function defaultPort(snapshot: Snapshot, config: ClusterConfig): number | undefined {
  const surveys = controllersWith(config, 'keepalived').map(({hostname}) => surveyOf(snapshot, hostname));
  const [deployedPort] = surveys.flatMap((survey) => (survey?.vipSsh?.kind === 'shared-key' ? survey.vipSsh.port : []));
  if (deployedPort !== undefined) return deployedPort;
  const addresses = surveys.flatMap((survey) => survey?.interfaces ?? []).flatMap((each) => each.addresses);
  if (addresses.some((cidr) => cidr.split('/')[0] === config.network.vip)) return undefined;
  const ports = new Set(surveys.map((survey) => (survey?.vipSsh?.kind === 'undeployed' ? survey.vipSsh.port : null)));
  return ports.size === 1 ? ([...ports][0] ?? undefined) : undefined;
}
