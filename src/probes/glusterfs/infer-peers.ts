// Infers a healthy pool from glusterd's files and open connections, which is much cheaper than querying glusterd. It
// can only confirm health; anything else needs the real query.

import type {GlusterPeerFacts} from '../../base/core/facts/gluster.ts';
import {addressesOf, controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

/** GD_FRIEND_STATE_BEFRIENDED, the only state in which a peer is a full member. */
const befriended = '3';

/**
 * Returns the peers listed in peers/ if all are befriended and glusterd has an idle connection to each. Returns null if
 * a peer is disconnected, rejected or unknown by name, or has unread data queued. The caller then queries glusterd.
 */
export function inferConnectedPeers(
  files: ReadonlyMap<string, readonly string[]>,
  links: string,
  config: ClusterConfig,
): readonly GlusterPeerFacts[] | null {
  const connected = linkedAddresses(links);
  if (connected === null) return null;
  const peers: GlusterPeerFacts[] = [];
  for (const [file, lines] of files) {
    if (!/\/peers\/[^/]+$/.test(file)) continue;
    const peer = connectedPeer(lines, connected, config);
    if (peer === null) return null;
    peers.push(peer);
  }
  return peers;
}

function connectedPeer(
  lines: readonly string[],
  connected: ReadonlySet<string>,
  config: ClusterConfig,
): GlusterPeerFacts | null {
  const value = (key: string): string =>
    lines
      .find((line) => line.startsWith(`${key}=`))
      ?.slice(key.length + 1)
      .trim() ?? '';
  const hostname = value('hostname1');
  const known = controllerNamed(config, hostname);
  const linked = known !== undefined && addressesOf([known]).some((address) => connected.has(address));
  if (value('state') !== befriended || value('uuid') === '' || !linked) return null;
  return {uuid: value('uuid'), hostname, connected: true, state: 'Peer in Cluster'};
}

/** Parses `ss -Htnp` into the addresses that glusterd is connected to. Null if any connection has unread data. */
function linkedAddresses(text: string): ReadonlySet<string> | null {
  const found = new Set<string>();
  for (const line of text.split('\n')) {
    if (!line.includes('(("glusterd",')) continue;
    const [unread, , , remote] = line.trim().split(/\s+/);
    if (unread !== '0') return null;
    if (remote !== undefined) found.add(remote.replace(/:\d+$/, '').replace(/^\[(::ffff:)?(.*)\]$/, '$2'));
  }
  return found;
}
