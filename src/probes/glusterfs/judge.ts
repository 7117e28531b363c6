// Judges GlusterFS: the pool from every controller, the volume from one observer, and each mount separately
// (docs/services.md#gluster-thresholds).

import {
  areApart,
  brickSets,
  hostSlack,
  isAsymmetric,
  mountFault,
  type Pair,
  type PeerMatrix,
  pairsOf,
  peerMatrix,
  poolSlack,
} from '../../cluster/glusterfs.ts';
import {controllersOf} from '../../config/order.ts';
import type {GlusterFacts} from '../../core/facts/services.ts';
import {asFinding, type CodeWith, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {Cell} from '../../core/verdict.ts';
import {joined, word} from '../../text/cells.ts';
import {
  confirmation,
  inactiveServiceLine,
  type JudgeInput,
  type JudgePart,
  lostCell,
  noneCell,
  serviceJudgement,
  votesAboveMajority,
  worstLevelOn,
} from '../judge-kit.ts';
import {repairFindings} from './judge-repair.ts';
import {
  type BrickView,
  brickView,
  countEntries,
  lostVolumeFindings,
  type ReportedVolume,
  resolveBrickStates,
  type Volume,
  volumeFindings,
} from './judge-volume.ts';

export function peerFindings(input: JudgeInput): readonly Finding[] {
  const members = controllersOf(input.config, 'glusterfs');
  const matrix = peerMatrix(input.snapshot, members);
  const before = input.history[0] === undefined ? undefined : peerMatrix(input.history[0], members);
  return [
    ...pairsOf(matrix.voices).flatMap((pair) => pairFindings(input, matrix, before, pair)),
    ...members.flatMap(({hostname}) => rejectedFindings(input, hostname)),
  ];
}

function pairFindings(
  input: JudgeInput,
  matrix: PeerMatrix,
  before: PeerMatrix | undefined,
  pair: Pair,
): readonly Finding[] {
  const [a, b] = pair;
  const isConfirmed = (rule: (matrix: PeerMatrix, pair: Pair) => boolean): boolean =>
    confirmation(input, () => (before === undefined ? undefined : rule(before, pair))) === 'confirmed';
  const evidence = {
    command: 'gluster pool list',
    raw: `${a} sees ${b}: ${matrix.see(a, b)}\n${b} sees ${a}: ${matrix.see(b, a)}`,
  };
  const peerFinding = (code: CodeWith<'peer'>, level: Finding['level']): readonly Finding[] => [
    asFinding({code, level, where: b, service: 'glusterfs', params: {peer: a}, evidence, remedy: 'start'}),
  ];
  if (matrix.see(a, b) === 'absent' || matrix.see(b, a) === 'absent')
    return peerFinding('GlusterPeerMissing', 'critical');
  // The two daemons are not read at the same instant, so they disagree briefly while a link goes down or comes up.
  if (isAsymmetric(matrix, pair))
    return peerFinding('GlusterPeerAsymmetry', isConfirmed(isAsymmetric) ? 'critical' : 'warning');
  return areApart(matrix, pair) ? peerFinding('GlusterPeersApart', 'warning') : [];
}

function rejectedFindings(input: JudgeInput, host: HostName): readonly Finding[] {
  const reading = readingOf(input.snapshot, 'glusterfs', host);
  if (reading.kind !== 'seen') return [];
  return reading.value.peers
    .filter((peer) => /Rejected/i.test(peer.state))
    .map((peer) => ({
      code: 'GlusterPeerRejected',
      level: 'critical',
      where: host,
      service: 'glusterfs',
      params: {peer: peer.hostname, state: peer.state},
      evidence: {command: 'gluster pool list', raw: `${peer.hostname} ${peer.uuid} ${peer.state}`, at: reading.at},
    }));
}

/** The write check runs every 10 s and may take 5 s. This threshold means that three checks were missed. */
const writeCheckWarningSeconds = 35;

type MountFinding = <Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  params: FindingParams<Code, 'path'>,
  raw: string,
) => Finding;

export function memberFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  return [
    ...daemonFindings(host, facts),
    ...selfHealFindings(input, host, facts),
    ...mountFindings(input, host, facts),
  ];
}

function daemonFindings(host: HostName, facts: GlusterFacts): readonly Finding[] {
  if (isRunning(facts.unit)) return [];
  const evidence = {command: 'systemctl show glusterd', raw: `${facts.unit.active} (${facts.unit.sub})`};
  const params = {state: facts.unit.active};
  return [
    {code: 'GlusterdDown', level: 'warning', where: host, service: 'glusterfs', params, evidence, remedy: 'start'},
  ];
}

/** Every host with a brick needs a self-heal daemon, or its replicas are not repaired. The process list shows it. */
function selfHealFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  const {volume_name, replica_count} = input.config.storage.gluster;
  if (facts.selfHealProcess || facts.brickProcesses.length === 0 || replica_count < 2) return [];
  const params = {volume: volume_name};
  return [{code: 'GlusterSelfHealDown', level: 'warning', where: host, service: 'glusterfs', params, remedy: 'start'}];
}

function mountFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  const path = input.config.storage.gluster.mount_point;
  const finding: MountFinding = (code, level, params, raw) => {
    const evidence = {command: 'grep /proc/mounts; stat -f', raw};
    return asFinding({
      code,
      level,
      where: host,
      service: 'glusterfs',
      params: {path, ...params},
      evidence,
      remedy: 'start',
    });
  };
  if (facts.mount === null)
    return [finding('GlusterMountMissing', slurmRunsOn(input, host) ? 'critical' : 'warning', {}, 'not mounted')];
  if (facts.mount.fstype !== 'fuse.glusterfs') {
    return [
      finding(
        'GlusterMountForeign',
        'critical',
        {fstype: facts.mount.fstype},
        `${facts.mount.source} ${facts.mount.fstype}`,
      ),
    ];
  }
  if (facts.mountAnswers === false)
    return [finding('GlusterMountHung', 'critical', {error: facts.mountError ?? ''}, String(facts.mountError ?? ''))];
  return [
    ...writeCheckFindings(facts, finding),
    ...(facts.mountInFstab
      ? singleVolfileServerFindings(input, facts, finding)
      : [finding('GlusterMountNotInFstab', 'info', {}, '')]),
  ];
}

/**
 * L17: mount.glusterfs fetches the volume file from one server, unless backup servers are listed (mount.glusterfs(8)).
 */
function singleVolfileServerFindings(
  {config}: JudgeInput,
  {fstabOptions = ''}: GlusterFacts,
  finding: MountFinding,
): readonly Finding[] {
  const alone = config.nodes.controllers.filter(({services}) => services.glusterfs).length < 2;
  if (alone || fstabOptions === '' || /(^|,)backup-?volfile-servers?=/.test(fstabOptions)) return [];
  return [finding('GlusterMountOneServer', 'info', {}, fstabOptions)];
}

function writeCheckFindings(facts: GlusterFacts, finding: MountFinding): readonly Finding[] {
  const age = facts.writeCheckAgeSeconds;
  if (age === null || age < writeCheckWarningSeconds) return [];
  const level = mountFault(facts)?.kind === 'refuses-writes' ? 'critical' : 'warning';
  return [finding('GlusterWriteCheckStale', level, {seconds: Math.round(age)}, `last success ${age} s ago`)];
}

/** Whether slurmctld is active or standby on the host. Without the mount it would run without its state. */
function slurmRunsOn({snapshot}: JudgeInput, host: HostName): boolean {
  const reading = readingOf(snapshot, 'slurm', host);
  return reading.kind === 'seen' && isRunning(reading.value.slurmctld);
}

/** A mount is expected only once the volume exists or fstab lists it. */
export function isDeployed(facts: GlusterFacts): boolean {
  return facts.peers.length > 0 || facts.mountInFstab || facts.brickProcesses.length > 0 || facts.mount !== null;
}

/**
 * Returns null if unknown. With stale replicas the tolerance is 0, because the next failure may hit the only good one.
 */
export function glusterTolerance(input: JudgeInput, volume: Volume | null, bricks: BrickView): number | null {
  const pool = poolTolerance(input);
  if (volume === null) return toleranceFromProcesses(input, bricks, pool);
  if (!volume.started) return 0;
  const pending = countEntries(volume, (brick) => brick.healPending);
  const sets = brickSets(reachedBricks(input, volume), volume).map((set) => hostSlack(set, volume));
  const slack = Math.min(...sets, ...(volume.options['cluster.server-quorum-type'] === 'server' ? [pool ?? 0] : []));
  // With stale replicas or no spare ones, no failure is tolerated. With spare replicas of unknown freshness, the
  // tolerance is unknown.
  if (slack === 0 || (pending ?? 0) > 0) return 0;
  return pending === null ? null : slack;
}

/** The volume reading may predate a controller failure, so bricks on unreachable controllers count as offline. */
function reachedBricks({snapshot}: JudgeInput, {bricks}: Volume): Volume['bricks'] {
  return bricks.map((brick) =>
    readingOf(snapshot, 'reach', brick.host).kind === 'lost' ? {...brick, online: false} : brick,
  );
}

/** The volume could not be read, but its processes were. A conservative estimate is more useful than none. */
function toleranceFromProcesses(input: JudgeInput, bricks: BrickView, pool: number | null): number | null {
  if (input.snapshot.shared.glusterVolume.kind !== 'lost' || bricks.total === 0) return null;
  return Math.min(votesAboveMajority(bricks.online, bricks.total), pool ?? 0);
}

/** Uses the peer count of the best-connected controller. Returns null if no glusterd responded. */
function poolTolerance(input: JudgeInput): number | null {
  const members = controllersOf(input.config, 'glusterfs');
  const matrix = peerMatrix(input.snapshot, members);
  const counts = matrix.voices.map(
    (from: HostName) => 1 + members.filter((to) => matrix.see(from, to.hostname) === 'connected').length,
  );
  if (counts.length === 0) return null;
  return Math.max(0, poolSlack(Math.max(...counts), members.length));
}

export function judgeGluster(input: JudgeInput): JudgePart {
  const members = controllersOf(input.config, 'glusterfs').map((controller) => controller.hostname);
  const deployed = isPoolDeployed(input, members);
  const observedVolume = seenValue(input.snapshot.shared.glusterVolume)?.volume ?? null;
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
    const facts = seenValue(readingOf(input.snapshot, 'glusterfs', host));
    return facts !== undefined && isDeployed(facts);
  });
  return any || (seenValue(input.snapshot.shared.glusterVolume)?.volume ?? null) !== null;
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

function serviceFacts(volume: Volume | null, bricks: BrickView): JudgePart['verdict']['facts'] {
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
