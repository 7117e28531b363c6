// Judges the volume as one observer reported it: bricks, quorum, heals, split-brain and options
// (docs/development/services.md#gluster-quorum).

import type {Evidence, Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {amendFinding, asFinding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {brickSets, hasQuorum, usesServerQuorum} from '../../engine/cluster/glusterfs.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {brickControllers, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {LostReading} from '../cells.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import type {ReportedVolume, Volume} from './brick-states.ts';
import {withIndexCounts} from './heal-backlog.ts';

export function volumeFindings(input: JudgeInput, {volume, unseen}: ReportedVolume): readonly Finding[] {
  if (!volume.started)
    return [glusterFinding('GlusterVolumeStopped', 'critical', 'cluster', {volume: volume.name}, 'start')];
  return [
    ...brickFindings(volume, unseen),
    ...healFindings(input, volume),
    ...[...layoutFindings(input.config, volume), ...optionFindings(volume)].map((finding) =>
      amendFinding(finding, {evidence: optionsEvidence(volume)}),
    ),
  ];
}

/** Reports lost quorum only if it is lost even when every brick of unknown state is counted as online. */
function brickFindings(volume: Volume, unseen: readonly HostName[]): readonly Finding[] {
  const isUnknown = (host: HostName): boolean => unseen.includes(host);
  return brickSets(volume.bricks, volume).flatMap((set) => {
    const down = set.filter((brick) => !brick.online && !isUnknown(brick.host));
    const each = set
      .filter((brick) => !brick.online)
      .map((brick) => {
        const params = {brick: brick.path, volume: volume.name};
        return isUnknown(brick.host)
          ? glusterFinding('GlusterBrickUnseen', 'unknown', brick.host, params)
          : glusterFinding(
              brick.pid !== null && brick.clientsConnect === false ? 'GlusterBrickUnreachable' : 'GlusterBrickDown',
              'warning',
              brick.host,
              params,
              'start',
            );
      });
    const bestCase = set.map((brick) => ({...brick, online: brick.online || isUnknown(brick.host)}));
    if (hasQuorum(bestCase, volume)) return each;
    const names = down.map((brick) => brick.host).join(', ');
    return [...each, glusterFinding('GlusterQuorumLost', 'critical', 'cluster', {volume: volume.name, names}, 'start')];
  });
}

type Count = (brick: Volume['bricks'][number]) => number | null;

/**
 * Counts entries across the volume. Every good brick of a replica set lists the same entries, so each set contributes
 * its largest count. Returns null if a connected brick reported no count, or no brick did, because unknown is not 0.
 */
export function countEntries(volume: Volume, count: Count): number | null {
  let sum = 0;
  for (const set of brickSets(volume.bricks, volume)) {
    if (set.some((brick) => brick.online && brick.untold !== true && count(brick) === null)) return null;
    if (set.every((brick) => count(brick) === null)) return null;
    sum += Math.max(0, ...set.map((brick) => count(brick) ?? 0));
  }
  return sum;
}

function healFindings(input: JudgeInput, volume: Volume): readonly Finding[] {
  if (volume.bricks.every((brick) => !brick.online)) return [];
  const split = volume.bricks.filter((brick) => (brick.splitBrain ?? 0) > 0);
  const pending = countEntries(volume, (brick) => brick.healPending);
  const splitFindings = split.map((brick) =>
    glusterFinding('GlusterSplitBrainFiles', 'critical', brick.host, {
      count: brick.splitBrain ?? 0,
      volume: volume.name,
    }),
  );
  if (pending === null)
    return [
      ...splitFindings,
      glusterFinding('GlusterHealUnknown', healUnknownLevel(volume), 'cluster', {volume: volume.name}),
    ];
  if (pending === 0) return splitFindings;
  return [
    ...splitFindings,
    glusterFinding('GlusterHealPending', healLevel(input, volume), 'cluster', {count: pending, volume: volume.name}),
  ];
}

/** While a brick is down, the tolerance is already 0 and heals cannot proceed. glfsheal then takes 10 s or more. */
function healUnknownLevel(volume: Volume): FindingLevel {
  return volume.bricks.some((brick) => !brick.online) ? 'info' : 'unknown';
}

/**
 * While a brick is down, heals cannot proceed and the brick has its own warning. With all bricks online, a pending heal
 * means that a replica is stale, so another failure may lose data. That is a warning from the second sample on, because
 * a write in progress looks the same for a moment.
 */
function healLevel(input: JudgeInput, volume: Volume): FindingLevel {
  if (volume.bricks.some((brick) => !brick.online)) return 'info';
  const pendingBefore = confirmation(input, (earlier) => {
    const before = readingValue(earlier.shared.glusterVolume)?.volume;
    if (before === null || before === undefined) return undefined;
    const bricks = withIndexCounts(before.bricks, earlier);
    return (countEntries({...before, bricks}, (brick) => brick.healPending) ?? 0) > 0;
  });
  return pendingBefore === 'confirmed' ? 'warning' : 'info';
}

/** Gluster counts an arbiter among the replicas, so it reports 2 replicas plus an arbiter as replica 3. */
function layoutFindings(config: ClusterConfig, volume: Volume): readonly Finding[] {
  const {replica_count, arbiter} = config.storage.gluster;
  const [wanted, arbiters] = [replica_count + (arbiter ? 1 : 0), arbiter ? 1 : 0];
  const replica = Math.max(1, volume.replicaCount);
  if (replica === wanted && volume.arbiterCount === arbiters) return [];
  const shown = (count: number, arbiters: number): string =>
    arbiters > 0 ? `${count} arbiter ${arbiters}` : `${count}`;
  const params = {replica: shown(replica, volume.arbiterCount), wanted: shown(wanted, arbiters)};
  return [glusterFinding('GlusterShapeDiffers', 'warning', 'cluster', {volume: volume.name, ...params})];
}

/**
 * Checks the options without which replicas can diverge (L15, docs/development/services.md#posture-lints). An unset
 * option has Gluster's default, which is quorum `auto` for replica 3.
 */
function optionFindings(volume: Volume): readonly Finding[] {
  if (volume.replicaCount < 2) return [];
  const option = (name: string): string | undefined => volume.options[name];
  const wrong: Finding[] = [];
  const finding = (name: string, value: string, wanted: string, level: FindingLevel): void => {
    wrong.push(
      glusterFinding('GlusterOption', level, 'cluster', {option: name, value, wanted, volume: volume.name}, 'start'),
    );
  };
  const quorum = option('cluster.quorum-type');
  if (quorum !== undefined && quorum !== 'auto') finding('cluster.quorum-type', quorum, 'auto', 'warning');
  if (volume.replicaCount === 2 && quorum !== 'auto')
    wrong.push(glusterFinding('GlusterTwoCopies', 'warning', 'cluster', {volume: volume.name}));
  const server = option('cluster.server-quorum-type');
  if (!usesServerQuorum(volume) && volume.replicaCount >= 3)
    finding('cluster.server-quorum-type', server ?? 'not set', 'server', 'warning');
  const policy = option('cluster.favorite-child-policy');
  if (policy !== undefined && policy !== 'none') finding('cluster.favorite-child-policy', policy, 'none', 'warning');
  if (/^(off|false|no|0|disable)$/.test(option('cluster.self-heal-daemon') ?? '')) {
    finding('cluster.self-heal-daemon', 'off', 'on', 'warning');
  }
  return wrong;
}

function glusterFinding<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  remedy?: string,
): Finding {
  return asFinding({code, level, where, service: 'glusterfs', params, ...(remedy === undefined ? {} : {remedy})});
}

/**
 * Judges a failed volume reading. The result is unknown, with one exception. After a controller fails, glusterd's
 * pool-wide commands hang for a while although data is still served. So if peers confirm the failure and every
 * reachable mount responds, the result is a warning.
 */
export function lostVolumeFindings(input: JudgeInput, reading: LostReading): readonly Finding[] {
  const members = controllersWith(input.config, 'glusterfs').map((controller) => controller.hostname);
  const downHosts = members.filter((host) => presenceFromPeers(input, host).presence === 'lost');
  const isExplained =
    downHosts.length > 0 &&
    allMountsRespond(
      input,
      members.filter((host) => !downHosts.includes(host)),
    );
  const evidence = {command: 'gluster volume status', raw: String(reading.error.what), at: reading.at};
  return [
    {
      code: isExplained ? 'GlusterVolumeBusy' : 'GlusterVolumeUnseen',
      level: isExplained ? 'warning' : 'unknown',
      where: 'cluster',
      service: 'glusterfs',
      params: {volume: input.config.storage.gluster.volume_name, error: reading.error.what, gone: downHosts.join(', ')},
      evidence,
    },
    ...downHostBrickFindings(input, downHosts),
  ];
}

/** A controller that is confirmed down serves no brick. This needs no volume reading. */
function downHostBrickFindings({config}: JudgeInput, downHosts: readonly HostName[]): readonly Finding[] {
  const {volume_name: volume, brick_path: brick} = config.storage.gluster;
  return brickControllers(config)
    .filter(({hostname}) => downHosts.includes(hostname))
    .map(({hostname}) => ({
      code: 'GlusterBrickDown',
      level: 'warning',
      where: hostname,
      service: 'glusterfs',
      params: {brick, volume},
      remedy: 'start',
    }));
}

function allMountsRespond(input: JudgeInput, hosts: readonly HostName[]): boolean {
  return (
    hosts.length > 0 &&
    hosts.every((host) => readingValue(readingOf(input.snapshot, 'glusterfs', host))?.mountAnswers === true)
  );
}

function optionsEvidence({name, type, replicaCount, options}: Volume): Evidence {
  const lines = Object.entries(options).map(([option, value]) => `${option}: ${value}`);
  return {command: `gluster volume info ${name}`, raw: [`${type}, replica ${replicaCount}`, ...lines].join('\n')};
}
