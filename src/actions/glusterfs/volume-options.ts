// The options that are set on the volume: quorum, self-heal, timeouts and allowed clients.

import {addressPatterns} from '../../base/core/ipv4.ts';
import {addressesOf, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {trustedPatterns} from '../../engine/config/trusted-hosts.ts';
import {tlsOptions} from './deploy-tls.ts';

/** Writes that overtake each other would show zeros to other hosts. Larger requests make up for sending them in turn. */
const orderedWriteBehind = [
  ['performance.strict-write-ordering', 'on'],
  ['performance.strict-o-direct', 'on'],
  ['performance.write-behind-window-size', '4MB'],
  ['performance.aggregate-size', '1MB'],
] as const;

/**
 * Client quorum (a write needs 2 of 3 bricks) prevents replicas from diverging and slurmctld from running twice. Server
 * quorum protects the configuration. No policy resolves a split brain automatically
 * (docs/development/services.md#gluster-quorum).
 */
export function volumeOptions(config: ClusterConfig): readonly (readonly [string, string])[] {
  const {replica_count, ping_timeout, write_behind} = config.storage.gluster;
  const controllers = controllersWith(config, 'glusterfs');
  // Jobs run in directories on the volume, so compute nodes mount it too.
  const allowed = addressesOf([...controllers, ...config.nodes.compute_nodes]);
  const replicated: readonly (readonly [string, string])[] = [
    ['cluster.quorum-type', 'auto'],
    // With two members, server quorum needs both, so losing either one would stop the other's brick.
    ['cluster.server-quorum-type', controllers.length === 2 ? 'none' : 'server'],
    ['cluster.self-heal-daemon', 'on'],
    // The self-heal daemon starts a heal when a brick returns. After a full disk or a refused write, nothing triggers
    // one until this timeout, which is ten minutes by default.
    ['cluster.heal-timeout', '60'],
    // A heal of a small file mostly waits for its round trips, and the daemon heals one file at a time by default.
    ['cluster.shd-max-threads', '4'],
    // A brick serves all heals and listings of all controllers with its threads of the least priority, by default one.
    ['performance.least-prio-threads', '8'],
    ['cluster.favorite-child-policy', 'none'],
    // Copies can differ without Gluster's knowledge until they are compared. With this option every host reads a file
    // from the same brick, chosen by its GFID, and so the same content.
    ['cluster.choose-local', 'off'],
    // This keeps the sizes in a listing out of the client's cache. The mount option use-readdirp=no has the reason.
    ['performance.force-readdirp', 'off'],
    // A lookup returns a small file's content from one brick, and the bricks' accusations from other moments. While a
    // heal finishes, that can be the old replica. With this, reads never use that content. Turning quick-read off would
    // change the clients' graph, which breaks open files.
    ['performance.quick-read-cache-timeout', '0'],
    // A client remembers which bricks have a good copy of an open file. If another client cannot reach a brick, its
    // writes would stay invisible. With these options the bricks notify the readers.
    ['features.cache-invalidation', 'on'],
    ['features.cache-invalidation-timeout', '600'],
    ['performance.cache-invalidation', 'on'],
  ];
  return [
    ...(replica_count === 1 ? [] : replicated),
    ['network.ping-timeout', String(ping_timeout)],
    // write-behind gives the error of a delayed write to whichever process closes the file next, and then drops the
    // data. The writer's own fsync and close succeed (docs/development/volume.md#speed).
    ['performance.write-behind', write_behind ? 'on' : 'off'],
    ...(write_behind ? orderedWriteBehind : []),
    // close must wait for the writes, and a file that is open must stay readable after another host has deleted it.
    ['performance.flush-behind', 'off'],
    ['performance.open-behind', 'off'],
    ...deadPeerTimeouts(ping_timeout),
    // New mounts use privileged source ports, so that the bricks can require them.
    ['client.bind-insecure', 'off'],
    ...tlsOptions(config),
    // A value of 4081 bytes overruns a buffer in every glusterd (glusterd-store.c), and CIDR ranges are compared
    // incorrectly (GlusterFS issue 4108).
    ['auth.allow', ['127.0.0.1', ...addressPatterns(allowed, 100), ...trustedPatterns(config)].join(',')],
  ];
}

/**
 * How soon clients and bricks drop a peer that has lost power. These are set before the bricks start, because a
 * connection keeps the values that it was opened with.
 *
 * A client starts the ping-timeout only after the kernel has accepted its last write, so that timeout alone can take
 * twice as long. The TCP user timeout has no such delay (5.1 to 5.5 s measured with a value of 5 and a ping-timeout of
 * 3).
 *
 * By default, bricks keep the locks of a dead client for 42 s. In the lab, a second slurmctld took over after 10 s,
 * blocked on the first one's lock and missed its heartbeat. A third then took over too, so two were active.
 */
function deadPeerTimeouts(seconds: number): readonly (readonly [string, string])[] {
  return [
    ['server.tcp-user-timeout', String(Math.min(5, seconds))],
    ['server.keepalive-time', '2'],
    ['server.keepalive-interval', '1'],
    ['server.keepalive-count', '3'],
    ['client.tcp-user-timeout', String(seconds)],
  ];
}
