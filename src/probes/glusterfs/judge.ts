// Judges GlusterFS: the pool from every vantage, the volume from one, each mount by itself (docs/services.md#gluster-thresholds).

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
  type JudgeInput,
  type JudgePart,
  levelOn,
  lostCell,
  majoritySlack,
  noneCell,
  partOf,
  quietLine,
} from '../judge-kit.ts';
import {repairFindings} from './judge-repair.ts';
import {
  type BrickView,
  brickView,
  entriesOf,
  lostVolumeFindings,
  type ReportedVolume,
  reportBricks,
  type Volume,
  volumeFindings,
} from './judge-volume.ts';

// Judges the pool: asymmetry, rejected peers, members that do not know each other, stopped daemons.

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
  const held = (rule: (matrix: PeerMatrix, pair: Pair) => boolean): boolean =>
    confirmation(input, () => (before === undefined ? undefined : rule(before, pair))) === 'confirmed';
  const evidence = {
    command: 'gluster pool list',
    raw: `${a} sees ${b}: ${matrix.see(a, b)}\n${b} sees ${a}: ${matrix.see(b, a)}`,
  };
  const make = (code: CodeWith<'peer'>, level: Finding['level']): readonly Finding[] => [
    asFinding({code, level, where: b, service: 'glusterfs', params: {peer: a}, evidence, remedy: 'start'}),
  ];
  if (matrix.see(a, b) === 'absent' || matrix.see(b, a) === 'absent') return make('GlusterPeerMissing', 'critical');
  // Two daemons are not asked at the same instant: while a link goes or comes back they differ for a moment.
  if (isAsymmetric(matrix, pair)) return make('GlusterPeerAsymmetry', held(isAsymmetric) ? 'critical' : 'warning');
  return areApart(matrix, pair) ? make('GlusterPeersApart', 'warning') : [];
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

// Judges one controller's daemon and mount: a mount that hangs or lacks is what stops Slurm (docs/services.md#gluster-mount).

/** The write check runs every 10 s and may take 5: three missed ones are a trouble. */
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

/** Where a brick runs, a self-heal daemon must: without it copies there are not repaired. Seen by its process, no lock needed. */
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
    ...(facts.mountInFstab ? oneServer(input, facts, finding) : [finding('GlusterMountNotInFstab', 'info', {}, '')]),
  ];
}

/** L17: mount.glusterfs asks one server for the volume's shape; the others only if it is told their names (mount.glusterfs(8)). */
function oneServer({config}: JudgeInput, {fstabOptions = ''}: GlusterFacts, finding: MountFinding): readonly Finding[] {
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

/** slurmctld there is active or standby: it would take over without its state. */
function slurmRunsOn({snapshot}: JudgeInput, host: HostName): boolean {
  const reading = readingOf(snapshot, 'slurm', host);
  return reading.kind === 'seen' && isRunning(reading.value.slurmctld);
}

/** A mount is only expected once the volume exists or fstab promises it. */
export function isDeployed(facts: GlusterFacts): boolean {
  return facts.peers.length > 0 || facts.mountInFstab || facts.brickProcesses.length > 0 || facts.mount !== null;
}

// How many more controllers Gluster may lose abruptly: bricks of the worst replica set, and the pool's own quorum.

/** null: not known. A volume with stale copies tolerates nothing more, because the next loss may be the only good one. */
export function glusterTolerance(input: JudgeInput, volume: Volume | null, bricks: BrickView): number | null {
  const pool = poolTolerance(input);
  if (volume === null) return unseenTolerance(input, bricks, pool);
  if (!volume.started) return 0;
  const pending = entriesOf(volume, (brick) => brick.healPending);
  const sets = brickSets(reachedBricks(input, volume), volume).map((set) => hostSlack(set, volume));
  const slack = Math.min(...sets, ...(volume.options['cluster.server-quorum-type'] === 'server' ? [pool ?? 0] : []));
  // Stale copies, or none to spare: nothing more may go. With copies to spare, not knowing how current they are is not knowing.
  if (slack === 0 || (pending ?? 0) > 0) return 0;
  return pending === null ? null : slack;
}

/** The volume's word may be older than the loss of a controller: a brick on one that is lost now is none to count on. */
function reachedBricks({snapshot}: JudgeInput, {bricks}: Volume): Volume['bricks'] {
  return bricks.map((brick) =>
    readingOf(snapshot, 'reach', brick.host).kind === 'lost' ? {...brick, online: false} : brick,
  );
}

/** The volume is silent but its processes were seen: better one cautious number than none. */
function unseenTolerance(input: JudgeInput, bricks: BrickView, pool: number | null): number | null {
  if (input.snapshot.shared.glusterVolume.kind !== 'lost' || bricks.total === 0) return null;
  return Math.min(majoritySlack(bricks.online, bricks.total), pool ?? 0);
}

/** Connected members as the best-connected controller counts them; null where no glusterd was heard. */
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
  const asked = seenValue(input.snapshot.shared.glusterVolume)?.volume ?? null;
  const brickReport = asked === null ? null : reportBricks(input, asked);
  const volume = brickReport?.volume ?? null;
  const findings: Finding[] = deployed
    ? [...peerFindings(input), ...sharedFindings(input, brickReport), ...repairFindings(input)]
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
      if (deployed && reading.why === 'not-deployed') findings.push(notHere(hostname));
    } else if (!deployed) cells[hostname] = noneCell('not-deployed');
    else {
      findings.push(...memberFindings(input, hostname, reading.value));
      cells[hostname] = seenCell(reading.value, reading.at, findings, hostname, bricks);
    }
  }
  const tolerance = deployed ? glusterTolerance(input, volume, bricks) : null;
  return partOf({cells, findings, tolerance, line: lineOf(cells, volume, bricks), facts: factsOf(volume, bricks)});
}

/** Installed packages alone are no deployment: a pool, a volume, a mount or its promise in fstab is. */
function isPoolDeployed(input: JudgeInput, members: readonly HostName[]): boolean {
  const any = members.some((host) => {
    const facts = seenValue(readingOf(input.snapshot, 'glusterfs', host));
    return facts !== undefined && isDeployed(facts);
  });
  return any || (seenValue(input.snapshot.shared.glusterVolume)?.volume ?? null) !== null;
}

function sharedFindings(input: JudgeInput, reported: ReportedVolume | null): readonly Finding[] {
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

function notHere(host: HostName): Finding {
  return {
    code: 'GlusterNotDeployedHere',
    level: 'warning',
    where: host,
    service: 'glusterfs',
    params: {},
    remedy: 'start',
  };
}

function seenCell(
  facts: GlusterFacts,
  at: number,
  findings: readonly Finding[],
  host: HostName,
  bricks: BrickView,
): Cell {
  const brick = bricks.byHost.get(host);
  return {
    reading: 'seen',
    level: levelOn(findings, host),
    word: wordOf(facts, brick, findings, host),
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

function wordOf(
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

function lineOf(cells: Readonly<Record<HostName, Cell>>, volume: Volume | null, bricks: BrickView): Message {
  if (Object.values(cells).every((cell) => cell.level === 'none')) return quietLine(cells);
  const up = {online: bricks.online, total: bricks.total};
  if (volume === null) return bricks.total === 0 ? word('gluster.no-volume') : word('gluster.bricks-blind', up);
  if (!volume.started) return word('gluster.volume-stopped', {volume: volume.name});
  const pending = entriesOf(volume, (brick) => brick.healPending);
  const heal = pending === null ? word('gluster.heal-unknown') : word('gluster.heal', {count: pending});
  return joined([word('gluster.bricks', up), heal]);
}

function factsOf(volume: Volume | null, bricks: BrickView): JudgePart['verdict']['facts'] {
  return {
    volume: volume?.name ?? null,
    started: volume?.started ?? null,
    bricks_online: bricks.total === 0 ? null : bricks.online,
    bricks: bricks.total === 0 ? null : bricks.total,
    replica: volume?.replicaCount ?? null,
    heal_pending: volume === null ? null : entriesOf(volume, (brick) => brick.healPending),
    split_brain: volume === null ? null : entriesOf(volume, (brick) => brick.splitBrain),
  };
}
