// Judges the volume as one vantage told it: bricks, quorum, heals, split-brain, options (docs/services.md#gluster-quorum).

import {brickSets, hasQuorum} from '../../cluster/glusterfs.ts';
import {witnessOf} from '../../cluster/presence.ts';
import {brickControllers, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {GlusterVolumeFacts} from '../../core/facts/services.ts';
import {
  asFinding,
  type Evidence,
  type Finding,
  type FindingCode,
  type FindingLevel,
  type FindingParams,
} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {confirmation, type JudgeInput, type LostReading} from '../judge-kit.ts';

export type Volume = NonNullable<GlusterVolumeFacts['volume']>;

export function volumeFindings(input: JudgeInput, {volume, unseen}: ReportedVolume): readonly Finding[] {
  if (!volume.started) return [found('GlusterVolumeStopped', 'critical', 'cluster', {volume: volume.name}, 'start')];
  return [
    ...brickFindings(volume, unseen),
    ...healFindings(input, volume),
    ...[...shapeFindings(input.config, volume), ...optionFindings(volume)].map((finding) => ({
      ...finding,
      evidence: settingsOf(volume),
    })),
  ];
}

/** Quorum is only said to be lost if it is lost even with every unseen brick counted as up. */
function brickFindings(volume: Volume, unseen: readonly HostName[]): readonly Finding[] {
  const isUnseen = (host: HostName): boolean => unseen.includes(host);
  return brickSets(volume.bricks, volume).flatMap((set) => {
    const down = set.filter((brick) => !brick.online && !isUnseen(brick.host));
    const each = set
      .filter((brick) => !brick.online)
      .map((brick) => {
        const params = {brick: brick.path, volume: volume.name};
        return isUnseen(brick.host)
          ? found('GlusterBrickUnseen', 'unknown', brick.host, params)
          : found(
              brick.pid !== null && brick.clientsConnect === false ? 'GlusterBrickUnreachable' : 'GlusterBrickDown',
              'warning',
              brick.host,
              params,
              'start',
            );
      });
    const best = set.map((brick) => ({...brick, online: brick.online || isUnseen(brick.host)}));
    if (hasQuorum(best, volume)) return each;
    const names = down.map((brick) => brick.host).join(', ');
    return [...each, found('GlusterQuorumLost', 'critical', 'cluster', {volume: volume.name, names}, 'start')];
  });
}

type Count = (brick: Volume['bricks'][number]) => number | null;

/**
 * Entries of the volume: every good brick of a replica set lists the same ones, so the set's largest list counts. null as soon
 * as one connected brick did not tell: unknown is not 0.
 */
export function entriesOf(volume: Volume, count: Count): number | null {
  let sum = 0;
  for (const set of brickSets(volume.bricks, volume)) {
    if (set.some((brick) => brick.online && brick.untold !== true && count(brick) === null)) return null;
    sum += Math.max(0, ...set.map((brick) => count(brick) ?? 0));
  }
  return sum;
}

function healFindings(input: JudgeInput, volume: Volume): readonly Finding[] {
  const split = volume.bricks.filter((brick) => (brick.splitBrain ?? 0) > 0);
  const pending = entriesOf(volume, (brick) => brick.healPending);
  const splitFindings = split.map((brick) =>
    found('GlusterSplitBrainFiles', 'critical', brick.host, {count: brick.splitBrain ?? 0, volume: volume.name}),
  );
  if (pending === null)
    return [...splitFindings, found('GlusterHealUnknown', healUnknownLevel(volume), 'cluster', {volume: volume.name})];
  if (pending === 0) return splitFindings;
  return [
    ...splitFindings,
    found('GlusterHealPending', healLevel(input, volume), 'cluster', {count: pending, volume: volume.name}),
  ];
}

/** While a brick is down there is no tolerance left and heals must wait anyway; glfsheal then needs 10 s and more to answer. */
function healUnknownLevel(volume: Volume): FindingLevel {
  return volume.bricks.some((brick) => !brick.online) ? 'info' : 'unknown';
}

/**
 * While a brick is down heals must wait, and the brick's own finding warns. With all bricks up a pending heal means that a copy
 * is stale, so another loss may cost data: a warning, once it was seen twice (a write in flight looks the same for a moment).
 */
function healLevel(input: JudgeInput, volume: Volume): FindingLevel {
  if (volume.bricks.some((brick) => !brick.online)) return 'info';
  const twice = confirmation(input, (earlier) => {
    const before = seenValue(earlier.shared.glusterVolume)?.volume;
    return before === null || before === undefined
      ? undefined
      : (entriesOf(before, (brick) => brick.healPending) ?? 0) > 0;
  });
  return twice === 'confirmed' ? 'warning' : 'info';
}

/** Gluster counts an arbiter among the replicas: what is configured as 2 with an arbiter it calls replica 3. */
function shapeFindings(config: ClusterConfig, volume: Volume): readonly Finding[] {
  const {replica_count, arbiter} = config.storage.gluster;
  const [wanted, arbiters] = [replica_count + (arbiter ? 1 : 0), arbiter ? 1 : 0];
  const replica = Math.max(1, volume.replicaCount);
  if (replica === wanted && volume.arbiterCount === arbiters) return [];
  const shown = (count: number, arbiters: number): string =>
    arbiters > 0 ? `${count} arbiter ${arbiters}` : `${count}`;
  const params = {replica: shown(replica, volume.arbiterCount), wanted: shown(wanted, arbiters)};
  return [found('GlusterShapeDiffers', 'warning', 'cluster', {volume: volume.name, ...params})];
}

/**
 * Settings without which replicas can diverge (L15, docs/services.md#posture-lints). What is not set has gluster's default: quorum `auto`
 * for replica 3.
 */
function optionFindings(volume: Volume): readonly Finding[] {
  if (volume.replicaCount < 2) return [];
  const option = (name: string): string | undefined => volume.options[name];
  const wrong: Finding[] = [];
  const finding = (name: string, value: string, wanted: string, level: FindingLevel): void => {
    wrong.push(found('GlusterOption', level, 'cluster', {option: name, value, wanted, volume: volume.name}, 'start'));
  };
  const quorum = option('cluster.quorum-type');
  if (quorum !== undefined && quorum !== 'auto') finding('cluster.quorum-type', quorum, 'auto', 'warning');
  if (volume.replicaCount === 2 && quorum !== 'auto')
    wrong.push(found('GlusterTwoCopies', 'warning', 'cluster', {volume: volume.name}));
  const server = option('cluster.server-quorum-type');
  if (server !== 'server' && volume.replicaCount >= 3)
    finding('cluster.server-quorum-type', server ?? 'not set', 'server', 'warning');
  const policy = option('cluster.favorite-child-policy');
  if (policy !== undefined && policy !== 'none') finding('cluster.favorite-child-policy', policy, 'none', 'warning');
  if (/^(off|false|no|0|disable)$/.test(option('cluster.self-heal-daemon') ?? '')) {
    finding('cluster.self-heal-daemon', 'off', 'on', 'warning');
  }
  return wrong;
}

function found<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  remedy?: string,
): Finding {
  return asFinding({code, level, where, service: 'glusterfs', params, ...(remedy === undefined ? {} : {remedy})});
}

// Bricks that the vantage could not tell of: their own controllers and the peers are asked instead.

export type ReportedVolume = {
  readonly volume: Volume;
  /** Controllers whose bricks nobody can tell of: not online for any count, and not down either. */
  readonly unseen: readonly HostName[];
};

/**
 * The volume as its clients have it. An untold brick counts as its own controller sees it: a brick process that runs there is online, one that does not
 * is down. Where that controller is silent too, only peers that confirm its loss make it down; else it is unseen.
 */
export function reportBricks(
  given: {readonly snapshot: Snapshot; readonly config: ClusterConfig},
  volume: Volume,
): ReportedVolume {
  const unseen: HostName[] = [];
  const bricks = volume.bricks.map((brick) => {
    // The volume's word may be twenty seconds older than the loss that the peers confirm: nobody serves that brick now.
    if (brick.online && witnessOf(given, brick.host).presence === 'lost') return {...brick, online: false};
    // Its process runs, and nobody can read or write through it: for the volume it is down.
    if (brick.untold !== true && brick.clientsConnect === false) return {...brick, online: false};
    if (brick.untold !== true) return brick;
    const facts = seenValue(readingOf(given.snapshot, 'glusterfs', brick.host));
    if (facts !== undefined) return {...brick, online: facts.brickProcesses.includes(brick.path)};
    if (witnessOf(given, brick.host).presence !== 'lost') unseen.push(brick.host);
    return brick;
  });
  return {volume: {...volume, bricks}, unseen};
}

// What is still known of the bricks when the volume itself does not answer: each controller's own processes.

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

/** From the volume where it answered; else from the processes that each controller sees, where a silent one counts as down. */
export function brickView(input: JudgeInput, volume: Volume | null): BrickView {
  if (volume !== null) {
    return {
      total: volume.bricks.length,
      online: volume.bricks.filter((brick) => brick.online).length,
      // Of several bricks on one controller the one that is down speaks for it.
      byHost: new Map(
        volume.bricks.toSorted((a, b) => Number(b.online) - Number(a.online)).map((brick) => [brick.host, brick]),
      ),
    };
  }
  const path = input.config.storage.gluster.brick_path;
  const byHost = new Map<HostName, SeenBrick>();
  for (const {hostname} of brickControllers(input.config)) {
    const facts = seenValue(readingOf(input.snapshot, 'glusterfs', hostname));
    if (facts === undefined) continue;
    byHost.set(hostname, {path, online: facts.brickProcesses.includes(path), healPending: null, splitBrain: null});
  }
  const online = [...byHost.values()].filter((brick) => brick.online).length;
  return {total: byHost.size === 0 ? 0 : brickControllers(input.config).length, online, byHost};
}

/**
 * The volume did not answer. That is unknown, with one exception: after a controller died, glusterd's pool-wide commands hang
 * for a while although the data is served. If the loss is confirmed by peers and every mount that we can reach still answers,
 * it is a warning that says so.
 */
export function lostVolumeFindings(input: JudgeInput, reading: LostReading): readonly Finding[] {
  const members = controllersOf(input.config, 'glusterfs').map((controller) => controller.hostname);
  const gone = members.filter((host) => witnessOf(input, host).presence === 'lost');
  const explained =
    gone.length > 0 &&
    mountsAnswer(
      input,
      members.filter((host) => !gone.includes(host)),
    );
  const evidence = {command: 'gluster volume status', raw: String(reading.error.what), at: reading.at};
  return [
    {
      code: explained ? 'GlusterVolumeBusy' : 'GlusterVolumeUnseen',
      level: explained ? 'warning' : 'unknown',
      where: 'cluster',
      service: 'glusterfs',
      params: {volume: input.config.storage.gluster.volume_name, error: reading.error.what, gone: gone.join(', ')},
      evidence,
    },
    ...goneBricks(input, gone),
  ];
}

/** No volume needs to say so: a controller that its peers have lost serves no brick. */
function goneBricks({config}: JudgeInput, gone: readonly HostName[]): readonly Finding[] {
  const {volume_name: volume, brick_path: brick} = config.storage.gluster;
  return brickControllers(config)
    .filter(({hostname}) => gone.includes(hostname))
    .map(({hostname}) => ({
      code: 'GlusterBrickDown',
      level: 'warning',
      where: hostname,
      service: 'glusterfs',
      params: {brick, volume},
      remedy: 'start',
    }));
}

function mountsAnswer(input: JudgeInput, hosts: readonly HostName[]): boolean {
  return (
    hosts.length > 0 &&
    hosts.every((host) => seenValue(readingOf(input.snapshot, 'glusterfs', host))?.mountAnswers === true)
  );
}

function settingsOf({name, type, replicaCount, options}: Volume): Evidence {
  const lines = Object.entries(options).map(([option, value]) => `${option}: ${value}`);
  return {command: `gluster volume info ${name}`, raw: [`${type}, replica ${replicaCount}`, ...lines].join('\n')};
}
