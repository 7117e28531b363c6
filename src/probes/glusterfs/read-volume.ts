// Reads the volume from one observer: bricks, self-heal daemons and heal counts. Some of these commands take the
// pool-wide lock, so they never run on all controllers concurrently.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {isHpchaError} from '../../core/error.ts';
import type {GlusterFacts, GlusterVolumeFacts} from '../../core/facts/services.ts';
import type {Instant, Reading} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import type {HostReader} from '../../transport/host.ts';
import {withAliases} from '../host-names.ts';
import {type ClusterProbeContext, type OwnReports, type PerClusterProbeDefinition, pause} from '../probe.ts';
import {requiredOutput, resultsByName} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import {
  type HealCounts,
  healthyVolumeFromHealCounts,
  hostNamer,
  joinVolume,
  parseHealSummary,
  parseVolumeFiles,
  parseVolumeInfo,
  parseVolumeStatus,
  type VolumeInfo,
  type VolumeStatus,
} from './parse.ts';

/** Older per-host readings are not trusted. This is twice the interval of the per-host probe. */
const maxReadingAgeMs = 10_000;

/** Files being written also appear in the index. glfsheal runs this often to find entries left by a crashed writer. */
const writesTrustedMs = 30_000;

export type InferredHealCounts = {
  readonly counts: ReadonlyMap<string, HealCounts>;
  /** The last time at which it was certain that no heal was pending. */
  readonly since: Instant;
};

type VolumeProbeContext = Pick<ClusterProbeContext<'glusterVolume'>, 'config' | 'now' | 'before'>;

/**
 * Infers the heal summary of a healthy volume without running glfsheal. It requires that every brick process runs, that
 * no brick's index lists a missed write, and that the observer's mount is connected to every brick. Otherwise it
 * returns null, and the caller runs glfsheal. Writes in progress are accepted only if nothing was pending a short time
 * ago.
 */
export function inferHealCounts(
  volumes: readonly VolumeInfo[],
  own: OwnReports,
  observer: HostName,
  {config, now, before}: VolumeProbeContext,
): InferredHealCounts | null {
  const info = volumes.find((volume) => volume.name === config.storage.gluster.volume_name);
  if (info === undefined) return null;
  const fresh = (host: HostName): GlusterFacts | null => freshFacts(own[host], now());
  const links = fresh(observer)?.brickLinks ?? [];
  if (links.length !== info.bricks.length || links.includes(false)) return null;
  const nameOf = hostNamer(config, observer);
  const counts = new Map<string, HealCounts>();
  let hasWritesInProgress = false;
  for (const brick of info.bricks) {
    const cut = brick.indexOf(':');
    const host = brick.slice(0, cut);
    const inferred = cleanBrickIndex(fresh(nameOf(host)), brick.slice(cut + 1));
    if (inferred === null) return null;
    hasWritesInProgress ||= inferred.pending === 'writes';
    counts.set(`${host}:${inferred.path}`, {connected: true, pending: 0, splitBrain: 0});
  }
  if (counts.size !== info.bricks.length) return null;
  if (!hasWritesInProgress) return {counts, since: now()};
  const since = before?.nothingPendingAt;
  return since !== undefined && now() - since <= writesTrustedMs ? {counts, since} : null;
}

function freshFacts(reading: Reading<GlusterFacts> | undefined, now: Instant): GlusterFacts | null {
  return reading?.kind === 'seen' && now - reading.at <= maxReadingAgeMs ? reading.value : null;
}

/** Returns the brick's index if the brick runs and lists no missed write. glusterd's files replace `/` with `-`. */
function cleanBrickIndex(facts: GlusterFacts | null, dashed: string): GlusterFacts['brickIndex'] {
  const path = facts?.brickProcesses.find((each) => each.replaceAll('/', '-') === dashed);
  if (path === undefined || facts?.brickIndex?.path !== path) return null;
  return facts.brickIndex.pending === 'entries' ? null : facts.brickIndex;
}

const maxLockAttempts = 4;

export const glusterVolumeProbe: PerClusterProbeDefinition<'glusterVolume'> = {
  per: 'cluster',
  id: 'glusterVolume',
  service: 'glusterfs',
  intervalMs: 10_000,
  watchedMs: 20_000,
  timeoutMs: 9_000,
  observers,
  isWhole: seesMajorityOfBricks,
  read: async (reader, context, signal) => {
    const [files, own] = await Promise.all([
      reader.readAll([catalogue.glusterVolumeFilesCommand()], signal),
      Promise.race([context.ownReports(), pause(quickReportsMs, signal).then(() => null)]),
    ]);
    const volumes = parseVolumeFiles(
      requiredOutput(resultsByName(files), catalogue.glusterVolumeFilesCommand(), reader.host).stdout,
    );
    const hosts = volumes.flatMap(({bricks}) => bricks.map((brick) => brick.slice(0, brick.indexOf(':'))));
    const config = await withAliases(reader, context.config, hosts, signal);
    const inferred = own === null ? null : inferHealCounts(volumes, own, reader.host, {...context, config});
    const healthy = inferred === null ? null : healthyVolumeFacts(volumes, inferred.counts, reader, config);
    if (inferred !== null && healthy !== null) return {...healthy, nothingPendingAt: inferred.since};
    const byClient = await readWithGlfsheal(volumes, reader, config, signal);
    return byClient === 'not-deployed' || !hasNoPendingHeals(byClient)
      ? byClient
      : {...byClient, nothingPendingAt: context.now()};
  },
};

/** Whether every brick reported a count of zero. */
function hasNoPendingHeals({volume}: GlusterVolumeFacts): boolean {
  return volume?.bricks.every(({healPending, splitBrain}) => healPending === 0 && splitBrain === 0) === true;
}

/** In a healthy cluster the per-host readings arrive within this time. If they do not, glfsheal is used. */
const quickReportsMs = 1_000;

/**
 * Gets the pending heals from glfsheal, which is a real client. If its result is not clearly healthy, queries glusterd.
 */
async function readWithGlfsheal(
  volumes: readonly VolumeInfo[],
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterVolumeFacts | 'not-deployed'> {
  const heal = readHealSummary(reader, config, signal);
  // The code below may throw before it awaits this promise. Where it is awaited, its rejection is handled.
  heal.catch(() => undefined);
  const early = await Promise.race([heal, pause(quickHealMs, signal).then(() => 'slow' as const)]);
  const healthy = early === 'slow' ? null : healthyVolumeFacts(volumes, early, reader, config);
  if (healthy !== null) return healthy;
  const byDaemon = await queryGlusterdWithRetry(reader, config, signal);
  if (byDaemon === 'not-deployed') return byDaemon;
  // glfsheal waits 10 s or more for an offline brick. Its counts are not urgent in that case.
  const summary = early !== 'slow' ? early : byDaemon.status === null || hasOfflineBrick(byDaemon) ? null : await heal;
  return volumeFacts(byDaemon, summary, reader, config);
}

/** The heal summary of a healthy volume takes a tenth of this. */
const quickHealMs = 800;

async function queryGlusterdWithRetry(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterdReport | 'not-deployed'> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await queryGlusterd(reader, config, signal);
    } catch (thrown) {
      if (!isHpchaError(thrown) || thrown.code !== 'locked' || attempt === maxLockAttempts) throw thrown;
      // Another client holds the pool-wide lock. Retry after a random delay (docs/services.md#gluster-thresholds).
      await pause(60 + Math.random() * 140 * attempt, signal);
    }
  }
}

/** Controllers whose glusterd was last seen running come first. Otherwise the configured order applies. */
function observers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = controllersOf(config, 'glusterfs').map((controller) => controller.hostname);
  const runs = (host: HostName): boolean => {
    const reading = readingOf(snapshot, 'glusterfs', host);
    return reading.kind === 'seen' && isRunning(reading.value.unit);
  };
  return [...hosts.filter(runs), ...hosts.filter((host) => !runs(host))];
}

/**
 * An observer that reaches only a minority of the bricks may be partitioned, so its view is not the cluster's state
 * (docs/services.md#principles).
 */
function seesMajorityOfBricks({volume}: GlusterVolumeFacts): boolean {
  if (volume === null || !volume.started) return true;
  const known = volume.bricks.filter((brick) => brick.untold !== true).length;
  return known > volume.bricks.length / 2;
}

type HealSummary = ReadonlyMap<string, HealCounts> | null;

/** Returns the facts of a clearly healthy volume, or null if a more expensive query is needed. */
function healthyVolumeFacts(
  volumes: readonly VolumeInfo[],
  heal: HealSummary,
  reader: HostReader,
  config: ClusterConfig,
): GlusterVolumeFacts | null {
  const info = volumes.find((volume) => volume.name === config.storage.gluster.volume_name);
  const volume = info === undefined ? null : healthyVolumeFromHealCounts(info, heal, hostNamer(config, reader.host));
  return volume === null ? null : {askedOf: reader.host, volumes: volumes.map((each) => each.name), volume};
}

/** The volumes as glusterd reports them. `status` is null if the volume is missing or not started. */
type GlusterdReport = {
  readonly volumes: readonly string[];
  readonly info: VolumeInfo | undefined;
  readonly status: VolumeStatus | null;
};

async function queryGlusterd(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterdReport | 'not-deployed'> {
  const commands = [catalogue.glusterVolumeInfoCommand(), catalogue.glusterVolumeStatusCommand(config)];
  const results = resultsByName(await reader.readAll(commands, signal));
  const infoResult = results.get(catalogue.glusterVolumeInfoCommand().name);
  if (infoResult?.kind === 'error' && infoResult.error.code === 'missing') return 'not-deployed';
  const text = requiredOutput(results, catalogue.glusterVolumeInfoCommand(), reader.host).stdout;
  const all = parseVolumeInfo(text, reader.host);
  const info = all.find((volume) => volume.name === config.storage.gluster.volume_name);
  const volumes = all.map((volume) => volume.name);
  if (info === undefined || !info.started) return {volumes, info, status: null};
  const status = requiredOutput(results, catalogue.glusterVolumeStatusCommand(config), reader.host).stdout;
  return {volumes, info, status: parseVolumeStatus(status, reader.host)};
}

function hasOfflineBrick({info, status}: GlusterdReport): boolean {
  return info === undefined || info.bricks.some((brick) => status?.bricks.get(brick)?.online !== true);
}

function volumeFacts(
  reported: GlusterdReport,
  heal: HealSummary,
  reader: HostReader,
  config: ClusterConfig,
): GlusterVolumeFacts {
  const {info, status, volumes} = reported;
  const volume = info === undefined ? null : joinVolume(info, status, heal, hostNamer(config, reader.host));
  return {askedOf: reader.host, volumes, volume};
}

/** If the heal summary fails, the counts are unknown but the brick states are still useful. */
async function readHealSummary(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<HealSummary> {
  try {
    return parseHealSummary((await reader.read(catalogue.glusterHealCommand(config), signal)).stdout, reader.host);
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    return null;
  }
}
