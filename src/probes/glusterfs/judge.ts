// Judges GlusterFS: the pool from every controller, the volume from one observer, and each mount separately
// (docs/development/services.md#gluster-thresholds).

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Cell} from '../../base/core/verdict.ts';
import {joined, word} from '../../base/text/cells.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {lostCell, noneCell} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement, worstLevelOn} from '../service-judgement.ts';
import type {BrickView, ReportedVolume, Volume} from './brick-states.ts';
import {brickView, resolveBrickStates} from './brick-states.ts';
import {memberFindings} from './judge-member.ts';
import {peerFindings} from './judge-pool.ts';
import {repairFindings} from './judge-repair.ts';
import {countEntries, lostVolumeFindings, volumeFindings} from './judge-volume.ts';
import {glusterTolerance} from './tolerance.ts';

/** A mount is expected only once the volume exists or fstab lists it. */
export function isDeployed(facts: GlusterFacts): boolean {
  return facts.peers.length > 0 || facts.mountInFstab || facts.brickProcesses.length > 0 || facts.mount !== null;
}

export function judgeGluster(input: JudgeInput): ServiceJudgement {
  const members = controllersWith(input.config, 'glusterfs').map((controller) => controller.hostname);
  const deployed = isPoolDeployed(input, members);
  const observedVolume = readingValue(input.snapshot.shared.glusterVolume)?.volume ?? null;
  const brickReport = observedVolume === null ? null : resolveBrickStates(input, observedVolume);
  const volume = brickReport?.volume ?? null;
  const findings: Finding[] = deployed
    ? [...peerFindings(input), ...volumeReadingFindings(input, brickReport), ...repairFindings(input)]
    : [];
  const bricks = brickView(input, volume);
  const cells: Record<HostName, Cell> = {};
  for (const {hostname} of input.config.nodes.controllers) {
    const reading = readingOf(input.snapshot, 'glusterfs', hostname);
    if (reading.kind === 'lost') {
      const lost = lostCell(input, 'glusterfs', hostname, reading);
      cells[hostname] = lost.cell;
      findings.push(...lost.findings);
    } else if (reading.kind === 'none') {
      cells[hostname] = noneCell(reading.why);
      if (deployed && reading.why === 'not-deployed') findings.push(notDeployedFinding(hostname));
    } else if (!deployed) cells[hostname] = noneCell('not-deployed');
    else {
      findings.push(...memberFindings(input, hostname, reading.value));
      cells[hostname] = controllerCell(reading.value, reading.at, findings, hostname, bricks);
    }
  }
  const tolerance = deployed ? glusterTolerance(input, volume, bricks) : null;
  return serviceJudgement({
    cells,
    findings,
    tolerance,
    line: summaryLine(cells, volume, bricks),
    facts: serviceFacts(volume, bricks),
  });
}

/** Installed packages are not a deployment. A pool, a volume, a mount or an fstab entry is. */
function isPoolDeployed(input: JudgeInput, members: readonly HostName[]): boolean {
  const any = members.some((host) => {
    const facts = readingValue(readingOf(input.snapshot, 'glusterfs', host));
    return facts !== undefined && isDeployed(facts);
  });
  return any || (readingValue(input.snapshot.shared.glusterVolume)?.volume ?? null) !== null;
}

function volumeReadingFindings(input: JudgeInput, reported: ReportedVolume | null): readonly Finding[] {
  const reading = input.snapshot.shared.glusterVolume;
  if (reading.kind === 'lost') return lostVolumeFindings(input, reading);
  if (reported !== null) return volumeFindings(input, reported);
  if (reading.kind !== 'seen') return [];
  const params = {volume: input.config.storage.gluster.volume_name, volumes: reading.value.volumes.join(', ') || '–'};
  const evidence = {command: 'gluster volume info', raw: params.volumes, at: reading.at};
  return [
    {
      code: 'GlusterVolumeMissing',
      level: 'critical',
      where: 'cluster',
      service: 'glusterfs',
      params,
      evidence,
      remedy: 'start',
    },
  ];
}

function notDeployedFinding(host: HostName): Finding {
  return {
    code: 'GlusterNotDeployedHere',
    level: 'warning',
    where: host,
    service: 'glusterfs',
    params: {},
    remedy: 'start',
  };
}

function controllerCell(
  facts: GlusterFacts,
  at: number,
  findings: readonly Finding[],
  host: HostName,
  bricks: BrickView,
): Cell {
  const brick = bricks.byHost.get(host);
  return {
    reading: 'seen',
    level: worstLevelOn(findings, host),
    word: cellLabel(facts, brick, findings, host),
    at,
    facts: {
      glusterd: facts.unit.active,
      brick: brick === undefined ? null : brick.online ? 'online' : 'offline',
      brick_path: brick?.path ?? null,
      heal_pending: brick?.healPending ?? null,
      split_brain: brick?.splitBrain ?? null,
      peers_connected: facts.peers.filter((peer) => peer.connected).length,
      peers: facts.peers.length,
      mount: facts.mount === null ? 'none' : facts.mountAnswers === false ? 'hung' : 'mounted',
      mount_source: facts.mount?.source ?? null,
      self_heal: facts.selfHealProcess,
      write_check_age_seconds: facts.writeCheckAgeSeconds,
      op_version: facts.version,
    },
  };
}

function cellLabel(
  facts: GlusterFacts,
  brick: {readonly online: boolean} | undefined,
  findings: readonly Finding[],
  host: HostName,
): Message {
  if (facts.mount !== null && facts.mountAnswers === false) return word('gluster.mount-hangs');
  if (brick !== undefined && !brick.online) return word('gluster.brick-down');
  if (!isRunning(facts.unit)) return word('gluster.glusterd-down');
  const rejected = findings.some((finding) => finding.where === host && finding.code === 'GlusterPeerRejected');
  if (rejected) return word('gluster.rejected');
  if (brick === undefined) return word(facts.mount === null ? 'gluster.no-mount' : 'gluster.mount');
  return word(facts.mount === null ? 'gluster.brick-no-mount' : 'gluster.brick-mount');
}

function summaryLine(cells: Readonly<Record<HostName, Cell>>, volume: Volume | null, bricks: BrickView): Message {
  if (Object.values(cells).every((cell) => cell.level === 'none')) return inactiveServiceLine(cells);
  const up = {online: bricks.online, total: bricks.total};
  if (volume === null) return bricks.total === 0 ? word('gluster.no-volume') : word('gluster.bricks-blind', up);
  if (!volume.started) return word('gluster.volume-stopped', {volume: volume.name});
  const pending = countEntries(volume, (brick) => brick.healPending);
  const heal = pending === null ? word('gluster.heal-unknown') : word('gluster.heal', {count: pending});
  return joined([word('gluster.bricks', up), heal]);
}

function serviceFacts(volume: Volume | null, bricks: BrickView): ServiceJudgement['verdict']['facts'] {
  return {
    volume: volume?.name ?? null,
    started: volume?.started ?? null,
    bricks_online: bricks.total === 0 ? null : bricks.online,
    bricks: bricks.total === 0 ? null : bricks.total,
    replica: volume?.replicaCount ?? null,
    heal_pending: volume === null ? null : countEntries(volume, (brick) => brick.healPending),
    split_brain: volume === null ? null : countEntries(volume, (brick) => brick.splitBrain),
  };
}
