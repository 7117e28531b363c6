// The options that are set on the volume: quorum, self-heal, timeouts and allowed clients.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {addressPatterns} from '../../core/many.ts';

/**
 * Quorum on the clients (2 of 3 bricks to write) is what keeps replicas from diverging and slurmctld from running twice;
 * quorum among the servers protects the configuration. No policy ever picks a winner by itself (docs/services.md#gluster-quorum).
 */
export function volumeOptions(config: ClusterConfig): readonly (readonly [string, string])[] {
  const {replica_count, ping_timeout} = config.storage.gluster;
  const controllers = controllersOf(config, 'glusterfs');
  // Jobs run in folders of the volume, so compute nodes mount it too.
  const allowed = [...new Set([...controllers, ...config.nodes.compute_nodes].map(({ip_address}) => ip_address))];
  const replicated: readonly (readonly [string, string])[] = [
    ['cluster.quorum-type', 'auto'],
    // Of two members both would be needed: the loss of either one would stop the bricks of the other.
    ['cluster.server-quorum-type', controllers.length === 2 ? 'none' : 'server'],
    ['cluster.self-heal-daemon', 'on'],
    // The daemon looks for itself when a brick comes back; after a full disk or a refused write nobody does, for ten minutes by default.
    ['cluster.heal-timeout', '60'],
    ['cluster.favorite-child-policy', 'none'],
  ];
  return [
    ...(replica_count === 1 ? [] : replicated),
    ['network.ping-timeout', String(ping_timeout)],
    // Slurm's state must be on the bricks when a write returns.
    ['performance.write-behind', 'off'],
    ['performance.flush-behind', 'off'],
    ['performance.open-behind', 'off'],
    ...silentPeerOptions(ping_timeout),
    // A value of 4081 bytes overruns a buffer of every glusterd (glusterd-store.c), and CIDR is compared wrongly (issue 4108).
    ['auth.allow', ['127.0.0.1', ...addressPatterns(allowed, 100)].join(',')],
  ];
}

/**
 * How soon either side gives up a peer that lost its power. Clients wait for the ping-timeout only after their last write was
 * taken by the kernel, so that alone takes up to twice as long; the connection's own limit does not (5.1 to 5.5 s measured with
 * 5, the ping-timeout being 3). Bricks keep the locks of such a client for 42 s by default: a second slurmctld took over after
 * 10 s, hung on the first one's lock, lost its heartbeat, and a third took over as well (seen in the lab, two in control).
 * Connections keep the values that they were made with, so these are set before the bricks start.
 */
function silentPeerOptions(seconds: number): readonly (readonly [string, string])[] {
  return [
    ['server.tcp-user-timeout', String(Math.min(5, seconds))],
    ['server.keepalive-time', '2'],
    ['server.keepalive-interval', '1'],
    ['server.keepalive-count', '3'],
    ['client.tcp-user-timeout', String(seconds)],
  ];
}
