// Reads the XML of the gluster command line: the pool, the volume, its status and what is left to heal.

import {XMLParser} from 'fast-xml-parser';
import {controllerNamed} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import type {GlusterBrickFacts, GlusterPeerFacts, GlusterVolumeFacts} from '../../core/facts/services.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {linesByFile} from '../read-kit.ts';

/** An element of the tree: text, or children by name; a name that occurs once or often is always a list here. */
export type XmlNode = {readonly [name: string]: readonly (XmlNode | string)[]};

const parser = new XMLParser({ignoreAttributes: true, parseTagValue: false, isArray: (name) => name !== '?xml'});

/** Words by which gluster says that somebody else holds the pool-wide lock: worth asking again (docs/services.md#gluster-thresholds). */
const busyPattern = /Another transaction is in progress|Locking failed|Another operation is in progress/i;

/** The content of cliOutput. Throws `command` where opRet is not 0, `parse` where it is no such document. */
export function parseCliOutput(text: string, where: string, what: string): XmlNode {
  const root = tree(text, where, what);
  const output = child(root, 'cliOutput');
  if (output === undefined) throw new HpchaError({code: 'parse', where, what: `${what}: ${oneLine(text)}`});
  if (textOf(output, 'opRet') !== '0') {
    const reason = textOf(output, 'opErrstr') || `opRet ${textOf(output, 'opRet')}`;
    const busy = busyPattern.test(reason);
    throw new HpchaError({
      code: busy ? 'locked' : 'command',
      where,
      what: `${what}: ${reason}`,
    });
  }
  return output;
}

function tree(text: string, where: string, what: string): XmlNode {
  if (!text.trimStart().startsWith('<'))
    throw new HpchaError({code: 'command', where, what: `${what}: ${oneLine(text)}`});
  if (!text.includes('</cliOutput>'))
    throw new HpchaError({code: 'parse', where, what: t('{command}: the output is not valid XML', {command: what})});
  try {
    return toNode(parser.parse(text));
  } catch (cause) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('{command}: the output is not valid XML', {command: what}),
      cause,
    });
  }
}

function toNode(value: unknown): XmlNode {
  if (typeof value !== 'object' || value === null) return {};
  const entries = Object.entries(value).map(([name, content]): [string, readonly (XmlNode | string)[]] => [
    name,
    (Array.isArray(content) ? content : [content]).map((each: unknown) =>
      typeof each === 'object' && each !== null ? toNode(each) : String(each ?? ''),
    ),
  ]);
  return Object.fromEntries(entries);
}

function oneLine(text: string): string {
  return text.trim().split('\n')[0]?.slice(0, 200) ?? '';
}

/** First child element of that name. */
export function child(node: XmlNode | undefined, name: string): XmlNode | undefined {
  const first = node?.[name]?.[0];
  return typeof first === 'object' ? first : undefined;
}

/** All child elements of that name. */
export function children(node: XmlNode | undefined, name: string): readonly XmlNode[] {
  return (node?.[name] ?? []).filter((each): each is XmlNode => typeof each === 'object');
}

/** Text of the first child of that name; '' where there is none. */
export function textOf(node: XmlNode | undefined, name: string): string {
  const first = node?.[name]?.[0];
  if (typeof first === 'string') return first;
  const text = first?.['#text']?.[0];
  return typeof text === 'string' ? text : '';
}

/** A whole number, or null: `-` and `N/A` are not 0. */
export function countOf(node: XmlNode | undefined, name: string): number | null {
  const text = textOf(node, name).trim();
  return /^\d+$/.test(text) ? Number(text) : null;
}

// Reads `gluster --xml pool list`: this node's own identity and how it sees every other member.

export type PoolView = {readonly uuid: string; readonly peers: readonly GlusterPeerFacts[]};

/** The entry `localhost` is the node itself; without it the answer is no answer. */
export function parsePool(text: string, where: string): PoolView {
  const output = parseCliOutput(text, where, 'gluster pool list');
  const members = children(child(output, 'peerStatus'), 'peer').map((peer) => ({
    uuid: textOf(peer, 'uuid'),
    hostname: textOf(peer, 'hostname'),
    connected: textOf(peer, 'connected') === '1',
    state: textOf(peer, 'stateStr'),
  }));
  const self = members.find((member) => member.hostname === 'localhost');
  if (self === undefined)
    throw new HpchaError({code: 'parse', where, what: t('gluster pool list: localhost is missing')});
  return {uuid: self.uuid, peers: members.filter((member) => member !== self)};
}

// Reads volume info, volume status and heal summary, and joins them into one picture of the volume.

export type VolumeInfo = {
  readonly name: string;
  readonly type: string;
  readonly started: boolean;
  readonly replicaCount: number;
  readonly arbiterCount: number;
  readonly disperse?: {readonly count: number; readonly redundancy: number};
  /** `host:/path` as gluster writes it, in the order of creation. */
  readonly bricks: readonly string[];
  readonly options: Readonly<Record<string, string>>;
};

/** `gluster --xml volume info`: every volume of the pool. */
export function parseVolumeInfo(text: string, where: string): readonly VolumeInfo[] {
  const output = parseCliOutput(text, where, 'gluster volume info');
  return children(child(child(output, 'volInfo'), 'volumes'), 'volume').map((volume) => ({
    name: textOf(volume, 'name'),
    type: textOf(volume, 'typeStr'),
    started: textOf(volume, 'statusStr') === 'Started',
    replicaCount: countOf(volume, 'replicaCount') ?? 0,
    arbiterCount: countOf(volume, 'arbiterCount') ?? 0,
    ...((countOf(volume, 'disperseCount') ?? 0) > 0
      ? {disperse: {count: countOf(volume, 'disperseCount') ?? 0, redundancy: countOf(volume, 'redundancyCount') ?? 0}}
      : {}),
    bricks: children(child(volume, 'bricks'), 'brick').map((brick) => textOf(brick, 'name')),
    options: Object.fromEntries(
      children(child(volume, 'options'), 'option').map((option) => [
        textOf(option, 'name'),
        textOf(option, 'value').replace(' (DEFAULT)', ''),
      ]),
    ),
  }));
}

/** GF_CLUSTER_TYPE_REPLICATE and GLUSTERD_STATUS_STARTED, as glusterd numbers them in its files. */
const replicate = '2';
const startedStatus = '1';

/** `vols/NAME/info` files. Bricks are `host:-path-with-dashes` there, so only their number is of use. */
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
        type: values.get('type') === replicate ? 'Replicate' : 'other',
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
 * The volume by its cheap signs: a real client (glfsheal) is connected to every brick and each told its counts. null: a doubt,
 * and then glusterd is asked.
 */
export function volumeBySigns(
  info: VolumeInfo,
  heal: ReadonlyMap<string, HealCounts> | null,
  nameOf: (host: string) => HostName,
): NonNullable<GlusterVolumeFacts['volume']> | null {
  if (heal === null || !info.started || info.type !== 'Replicate' || heal.size !== info.bricks.length) return null;
  // A list of bricks that fills no whole sets was cut off.
  if (info.bricks.length === 0 || info.bricks.length % info.replicaCount !== 0) return null;
  const counts = [...heal.values()];
  if (counts.some((each) => !each.connected || each.pending === null || each.splitBrain === null)) return null;
  const bricks = new Map([...heal.keys()].map((brick) => [brick, {online: true, pid: null}]));
  return joinVolume({...info, bricks: [...heal.keys()]}, {bricks, selfHeal: new Map()}, heal, nameOf);
}

export type VolumeStatus = {
  /** `host:/path` → process; a brick whose controller is away has no row at all. */
  readonly bricks: ReadonlyMap<string, {readonly online: boolean; readonly pid: number | null}>;
  /** Host as gluster writes it (`localhost` for the vantage) → its self-heal daemon runs. */
  readonly selfHeal: ReadonlyMap<string, boolean>;
};

/** `gluster --xml volume status NAME`. */
export function parseVolumeStatus(text: string, where: string): VolumeStatus {
  const output = parseCliOutput(text, where, 'gluster volume status');
  const volume = children(child(child(output, 'volStatus'), 'volumes'), 'volume')[0];
  const bricks = new Map<string, {online: boolean; pid: number | null}>();
  const selfHeal = new Map<string, boolean>();
  for (const node of nodesOf(volume)) {
    const host = textOf(node, 'hostname');
    const path = textOf(node, 'path');
    const online = textOf(node, 'status') === '1';
    if (path.startsWith('/')) bricks.set(`${host}:${path}`, {online, pid: pidOf(node)});
    else if (host === 'Self-heal Daemon') selfHeal.set(path, online);
  }
  return {bricks, selfHeal};
}

/** Rows are `node` elements, some of them nested in a `node` of their own in older versions. */
function nodesOf(volume: XmlNode | undefined): readonly XmlNode[] {
  return children(volume, 'node').flatMap((node) => [node, ...nodesOf(node)]);
}

/** gluster writes pid -1 for a process that does not run. */
function pidOf(node: XmlNode): number | null {
  const pid = countOf(node, 'pid');
  return pid === null || pid <= 0 ? null : pid;
}

export type HealCounts = {
  readonly connected: boolean;
  readonly pending: number | null;
  readonly splitBrain: number | null;
};

/** `gluster --xml volume heal NAME info summary`: brick → counts; `-` of an unconnected brick is null. */
export function parseHealSummary(text: string, where: string): ReadonlyMap<string, HealCounts> {
  const output = parseCliOutput(text, where, 'gluster volume heal info summary');
  return new Map(
    children(child(child(output, 'healInfo'), 'bricks'), 'brick').map((brick) => [
      textOf(brick, 'name'),
      {
        connected: textOf(brick, 'status') === 'Connected',
        pending: sumOf(
          countOf(brick, 'numberOfEntriesInHealPending'),
          countOf(brick, 'numberOfEntriesPossiblyHealing'),
        ),
        splitBrain: countOf(brick, 'numberOfEntriesInSplitBrain'),
      },
    ]),
  );
}

/** What is being healed right now is still pending. */
function sumOf(pending: number | null, healing: number | null): number | null {
  return pending === null ? null : pending + (healing ?? 0);
}

/** Names of hosts as this cluster's configuration has them: gluster may know them by address, and the vantage as localhost. */
export function hostNamer(config: ClusterConfig, observer: HostName): (name: string) => HostName {
  return (name) => {
    if (name === 'localhost') return observer;
    return controllerNamed(config, name)?.hostname ?? name;
  };
}

/** One picture. Without a heal summary every count is null: not known, never 0; but of one copy there is nothing that could be healed. */
export function joinVolume(
  info: VolumeInfo,
  status: VolumeStatus | null,
  heal: ReadonlyMap<string, HealCounts> | null,
  nameOf: (host: string) => HostName,
): NonNullable<GlusterVolumeFacts['volume']> {
  const {bricks, ...rest} = info;
  const unheard = info.type === 'Distribute' ? 0 : null;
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
        healPending: counts?.pending ?? unheard,
        splitBrain: counts?.splitBrain ?? unheard,
      };
    }),
    selfHealDaemons: Object.fromEntries([...(status?.selfHeal ?? [])].map(([host, runs]) => [nameOf(host), runs])),
  };
}
