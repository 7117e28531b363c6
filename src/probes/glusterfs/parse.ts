// Parses the pool list, volume info, volume status and heal summary, and combines them into the facts of a volume.

import {HpchaError} from '../../base/core/error.ts';
import type {GlusterBrickFacts, GlusterPeerFacts, GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {linesByFile} from '../read-kit.ts';
import type {XmlNode} from './cli-xml.ts';
import {child, childCount, children, childText, parseCliOutput} from './cli-xml.ts';

export type PoolView = {readonly uuid: string; readonly peers: readonly GlusterPeerFacts[]};

/** The entry `localhost` is the node itself. Output without it is invalid. */
export function parsePool(text: string, where: string): PoolView {
  const output = parseCliOutput(text, where, 'gluster pool list');
  const members = children(child(output, 'peerStatus'), 'peer').map((peer) => ({
    uuid: childText(peer, 'uuid'),
    hostname: childText(peer, 'hostname'),
    connected: childText(peer, 'connected') === '1',
    state: childText(peer, 'stateStr'),
  }));
  const self = members.find((member) => member.hostname === 'localhost');
  if (self === undefined)
    throw new HpchaError({code: 'parse', where, what: t('gluster pool list: localhost is missing')});
  return {uuid: self.uuid, peers: members.filter((member) => member !== self)};
}

export type VolumeInfo = {
  readonly name: string;
  readonly type: string;
  readonly started: boolean;
  readonly replicaCount: number;
  readonly arbiterCount: number;
  readonly disperse?: {readonly count: number; readonly redundancy: number};
  /** Each brick as `host:/path`, in the order of creation. */
  readonly bricks: readonly string[];
  readonly options: Readonly<Record<string, string>>;
};

/** Parses `gluster --xml volume info`, which lists every volume of the pool. */
export function parseVolumeInfo(text: string, where: string): readonly VolumeInfo[] {
  const output = parseCliOutput(text, where, 'gluster volume info');
  return children(child(child(output, 'volInfo'), 'volumes'), 'volume').map((volume) => ({
    name: childText(volume, 'name'),
    type: childText(volume, 'typeStr'),
    started: childText(volume, 'statusStr') === 'Started',
    replicaCount: childCount(volume, 'replicaCount') ?? 0,
    arbiterCount: childCount(volume, 'arbiterCount') ?? 0,
    ...((childCount(volume, 'disperseCount') ?? 0) > 0
      ? {
          disperse: {
            count: childCount(volume, 'disperseCount') ?? 0,
            redundancy: childCount(volume, 'redundancyCount') ?? 0,
          },
        }
      : {}),
    bricks: children(child(volume, 'bricks'), 'brick').map((brick) => childText(brick, 'name')),
    options: Object.fromEntries(
      children(child(volume, 'options'), 'option').map((option) => [
        childText(option, 'name'),
        childText(option, 'value').replace(' (DEFAULT)', ''),
      ]),
    ),
  }));
}

/** The values of GF_CLUSTER_TYPE_REPLICATE and GLUSTERD_STATUS_STARTED in glusterd's files. */
const replicateType = '2';
const startedStatus = '1';

/** Parses the `vols/NAME/info` files. They write bricks as `host:-path-with-dashes`, which is not the real path. */
export function parseVolumeFiles(text: string): readonly VolumeInfo[] {
  return [...linesByFile(text)].flatMap(([file, lines]) => {
    const name = /\/vols\/([^/]+)\/info$/.exec(file)?.[1];
    if (name === undefined) return [];
    const pairs = lines.map((line): readonly [string, string] => {
      const cut = line.indexOf('=');
      return [line.slice(0, cut), line.slice(cut + 1)];
    });
    const values = new Map(pairs);
    const count = (key: string): number => Number(values.get(key) ?? 0) || 0;
    return [
      {
        name,
        type: values.get('type') === replicateType ? 'Replicate' : 'other',
        started: values.get('status') === startedStatus,
        replicaCount: count('replica_count'),
        arbiterCount: count('arbiter_count'),
        bricks: pairs.flatMap(([key, value]) => (/^brick-\d+$/.test(key) ? [value] : [])),
        options: Object.fromEntries(pairs.filter(([key]) => key.includes('.'))),
      },
    ];
  });
}

/**
 * Builds a healthy volume without querying glusterd, if a client (glfsheal) is connected to every brick and each
 * reported its counts. Returns null in any other case, and the caller then queries glusterd.
 */
export function healthyVolumeFromHealCounts(
  info: VolumeInfo,
  heal: ReadonlyMap<string, HealCounts> | null,
  nameOf: (host: string) => HostName,
): NonNullable<GlusterVolumeFacts['volume']> | null {
  if (heal === null || !info.started || info.type !== 'Replicate' || heal.size !== info.bricks.length) return null;
  // A brick list that does not fill whole replica sets was truncated.
  if (info.bricks.length === 0 || info.bricks.length % info.replicaCount !== 0) return null;
  const counts = [...heal.values()];
  if (counts.some((each) => !each.connected || each.pending === null || each.splitBrain === null)) return null;
  const bricks = new Map([...heal.keys()].map((brick) => [brick, {online: true, pid: null}]));
  return joinVolume({...info, bricks: [...heal.keys()]}, {bricks, selfHeal: new Map()}, heal, nameOf);
}

export type VolumeStatus = {
  /** The process of each `host:/path`. A brick on a disconnected controller has no row. */
  readonly bricks: ReadonlyMap<string, {readonly online: boolean; readonly pid: number | null}>;
  /** Whether the self-heal daemon runs, by host name as gluster prints it (`localhost` for the observer). */
  readonly selfHeal: ReadonlyMap<string, boolean>;
};

/** Parses `gluster --xml volume status NAME`. */
export function parseVolumeStatus(text: string, where: string): VolumeStatus {
  const output = parseCliOutput(text, where, 'gluster volume status');
  const volume = children(child(child(output, 'volStatus'), 'volumes'), 'volume')[0];
  const bricks = new Map<string, {online: boolean; pid: number | null}>();
  const selfHeal = new Map<string, boolean>();
  for (const node of statusRows(volume)) {
    const host = childText(node, 'hostname');
    const path = childText(node, 'path');
    const online = childText(node, 'status') === '1';
    if (path.startsWith('/')) bricks.set(`${host}:${path}`, {online, pid: pidOf(node)});
    else if (host === 'Self-heal Daemon') selfHeal.set(path, online);
  }
  return {bricks, selfHeal};
}

/** Rows are `node` elements. Older versions nest some of them inside another `node`. */
function statusRows(volume: XmlNode | undefined): readonly XmlNode[] {
  return children(volume, 'node').flatMap((node) => [node, ...statusRows(node)]);
}

/** gluster prints pid -1 for a process that is not running. */
function pidOf(node: XmlNode): number | null {
  const pid = childCount(node, 'pid');
  return pid === null || pid <= 0 ? null : pid;
}

export type HealCounts = {
  readonly connected: boolean;
  readonly pending: number | null;
  readonly splitBrain: number | null;
};

/**
 * Parses `gluster --xml volume heal NAME info summary` into counts by brick. A disconnected brick's counts are null.
 */
export function parseHealSummary(text: string, where: string): ReadonlyMap<string, HealCounts> {
  const output = parseCliOutput(text, where, 'gluster volume heal info summary');
  return new Map(
    children(child(child(output, 'healInfo'), 'bricks'), 'brick').map((brick) => [
      childText(brick, 'name'),
      {
        connected: childText(brick, 'status') === 'Connected',
        pending: pendingTotal(
          childCount(brick, 'numberOfEntriesInHealPending'),
          childCount(brick, 'numberOfEntriesPossiblyHealing'),
        ),
        splitBrain: childCount(brick, 'numberOfEntriesInSplitBrain'),
      },
    ]),
  );
}

/** Entries that are being healed still count as pending. */
function pendingTotal(pending: number | null, healing: number | null): number | null {
  return pending === null ? null : pending + (healing ?? 0);
}

/** Maps gluster's host names to the configured ones. gluster may use an address, and calls the observer localhost. */
export function hostNamer(config: ClusterConfig, observer: HostName): (name: string) => HostName {
  return (name) => {
    if (name === 'localhost') return observer;
    return controllerNamed(config, name)?.hostname ?? name;
  };
}

/**
 * Combines info, status and heal summary. Without a heal summary the counts are null (unknown), except for a volume
 * without replicas, which has nothing to heal.
 */
export function joinVolume(
  info: VolumeInfo,
  status: VolumeStatus | null,
  heal: ReadonlyMap<string, HealCounts> | null,
  nameOf: (host: string) => HostName,
): NonNullable<GlusterVolumeFacts['volume']> {
  const {bricks, ...rest} = info;
  const defaultCount = info.type === 'Distribute' ? 0 : null;
  return {
    ...rest,
    bricks: bricks.map((brick): GlusterBrickFacts => {
      const cut = brick.indexOf(':');
      const row = status?.bricks.get(brick);
      const counts = heal?.get(brick);
      const host = nameOf(brick.slice(0, cut));
      const path = brick.slice(cut + 1);
      return {
        host,
        path,
        ...(brick === `${host}:${path}` ? {} : {registeredAs: brick}),
        online: row?.online ?? false,
        ...(status !== null && row === undefined ? {untold: true} : {}),
        ...(counts === undefined ? {} : {clientsConnect: counts.connected}),
        pid: row?.pid ?? null,
        sizeBytes: null,
        freeBytes: null,
        healPending: counts?.pending ?? defaultCount,
        splitBrain: counts?.splitBrain ?? defaultCount,
      };
    }),
    selfHealDaemons: Object.fromEntries([...(status?.selfHeal ?? [])].map(([host, runs]) => [nameOf(host), runs])),
  };
}
