// Determines which bricks are online, also when the volume reading is incomplete, outdated or missing.

import type {GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {brickControllers} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {JudgeInput} from '../judge-types.ts';
import {withIndexCounts} from './heal-backlog.ts';

export type Volume = NonNullable<GlusterVolumeFacts['volume']>;

export type ReportedVolume = {
  readonly volume: Volume;
  /** Controllers whose brick state is unknown. These bricks count neither as online nor as down. */
  readonly unseen: readonly HostName[];
};

/**
 * Derives the brick states that clients experience. For a brick that the observer did not list, the process list of its
 * own controller decides. If that controller was not read either, the brick is down only if peers confirm that the host
 * is down. Otherwise its state is unknown.
 */
export function resolveBrickStates(
  given: {readonly snapshot: Snapshot; readonly config: ClusterConfig},
  volume: Volume,
): ReportedVolume {
  const unseen: HostName[] = [];
  const bricks = withIndexCounts(volume.bricks, given.snapshot).map((brick) => {
    // The volume reading may be up to 20 s older than the peers' confirmation that the host is down.
    if (brick.online && presenceFromPeers(given, brick.host).presence === 'lost') return {...brick, online: false};
    // The process runs, but clients cannot connect to it, so it is down for the volume.
    if (brick.untold !== true && brick.clientsConnect === false) return {...brick, online: false};
    if (brick.untold !== true) return brick;
    const facts = readingValue(readingOf(given.snapshot, 'glusterfs', brick.host));
    if (facts !== undefined) return {...brick, online: facts.brickProcesses.includes(brick.path)};
    if (presenceFromPeers(given, brick.host).presence !== 'lost') unseen.push(brick.host);
    return brick;
  });
  return {volume: {...volume, bricks}, unseen};
}

export type SeenBrick = {
  readonly path: string;
  readonly online: boolean;
  readonly healPending: number | null;
  readonly splitBrain: number | null;
};

export type BrickView = {
  readonly total: number;
  readonly online: number;
  readonly byHost: ReadonlyMap<HostName, SeenBrick>;
};

/**
 * Uses the volume reading if there is one. Otherwise uses each controller's processes; an unread one counts as down.
 */
export function brickView(input: JudgeInput, volume: Volume | null): BrickView {
  if (volume !== null) {
    return {
      total: volume.bricks.length,
      online: volume.bricks.filter((brick) => brick.online).length,
      // If a controller has several bricks, an offline one represents it.
      byHost: new Map(
        volume.bricks.toSorted((a, b) => Number(b.online) - Number(a.online)).map((brick) => [brick.host, brick]),
      ),
    };
  }
  const path = input.config.storage.gluster.brick_path;
  const byHost = new Map<HostName, SeenBrick>();
  for (const {hostname} of brickControllers(input.config)) {
    const facts = readingValue(readingOf(input.snapshot, 'glusterfs', hostname));
    if (facts === undefined) continue;
    byHost.set(hostname, {path, online: facts.brickProcesses.includes(path), healPending: null, splitBrain: null});
  }
  const online = [...byHost.values()].filter((brick) => brick.online).length;
  return {total: byHost.size === 0 ? 0 : brickControllers(input.config).length, online, byHost};
}
