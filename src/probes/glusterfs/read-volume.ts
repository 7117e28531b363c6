// Reads the volume from one observer: bricks, self-heal daemons and heal counts. Some of these commands take the
// pool-wide lock, so they never run on all controllers concurrently.

import {isHpchaError} from '../../base/core/error.ts';
import type {GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {retry} from '../../base/system/retry.ts';
import {sleep} from '../../base/system/sleep.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {withAliases} from '../host-names.ts';
import type {PerClusterProbeDefinition} from '../probe.ts';
import {requiredOutput, resultsByName} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import {skipsListing} from './heal-backlog.ts';
import {inferHealCounts} from './infer-heal-counts.ts';
import type {HealCounts, VolumeInfo, VolumeStatus} from './parse.ts';
import {
  healthyVolumeFromHealCounts,
  hostNamer,
  joinVolume,
  parseHealSummary,
  parseVolumeFiles,
  parseVolumeInfo,
  parseVolumeStatus,
} from './parse.ts';

const maxLockAttempts = 4;

/** glfsheal is slow during a heal. The probe stops waiting for it this early, to return the brick states. */
const returnMarginMs = 200;
/** A read with less time than this times out instead, so that a quick second sample does not replace known counts. */
const shortestCountMs = 3_000;

export const glusterVolumeProbe: PerClusterProbeDefinition<'glusterVolume'> = {
  per: 'cluster',
  id: 'glusterVolume',
  service: 'glusterfs',
  intervalMs: 10_000,
  watchedMs: 20_000,
  timeoutMs: 9_000,
  observers,
  isRepresentative: seesMajorityOfBricks,
  read: async (reader, context, signal) => {
    const countDeadline = context.now() + Math.max(shortestCountMs, context.timeoutMs - returnMarginMs);
    const [files, own] = await Promise.all([
      reader.readAll([catalogue.glusterVolumeFilesCommand()], signal),
      Promise.race([context.ownReports(), sleep(reportsWaitMs(context.before), signal).then(() => null)]),
    ]);
    const volumes = parseVolumeFiles(
      requiredOutput(resultsByName(files), catalogue.glusterVolumeFilesCommand(), reader.host).stdout,
    );
    const hosts = volumes.flatMap(({bricks}) => bricks.map((brick) => brick.slice(0, brick.indexOf(':'))));
    const config = await withAliases(reader, context.config, hosts, signal);
    const inferred = own === null ? null : inferHealCounts(volumes, own, reader.host, {...context, config});
    const healthy = inferred === null ? null : healthyVolumeFacts(volumes, inferred.counts, reader, config);
    if (inferred !== null && healthy !== null) return {...healthy, nothingPendingAt: inferred.since};
    const listingFailedAt = context.before?.listingFailedAt;
    if (own !== null && skipsListing(own, context.before, context.now())) {
      const byDaemon = await queryGlusterdWithRetry(reader, config, signal);
      return byDaemon === 'not-deployed'
        ? byDaemon
        : {...volumeFacts(byDaemon, null, reader, config), ...(listingFailedAt !== undefined && {listingFailedAt})};
    }
    const byClient = await readWithGlfsheal(volumes, reader, config, countDeadline - context.now(), signal);
    if (byClient === 'not-deployed') return byClient;
    if (hasNoPendingHeals(byClient)) return {...byClient, nothingPendingAt: context.now()};
    const hasFailed = byClient.volume?.bricks.every(({online, healPending}) => online && healPending === null);
    return hasFailed ? {...byClient, listingFailedAt: context.now()} : byClient;
  },
};

/** Whether every brick reported a count of zero. */
function hasNoPendingHeals({volume}: GlusterVolumeFacts): boolean {
  return volume?.bricks.every(({healPending, splitBrain}) => healPending === 0 && splitBrain === 0) === true;
}

/** In a healthy cluster the per-host readings arrive within this time. If they do not, glfsheal is used. */
const quickReportsMs = 1_000;

/** A heal makes the hosts slow, and that is when glfsheal does the most harm. A brick that is down never reports. */
function reportsWaitMs(before: GlusterVolumeFacts | null): number {
  const isHealing = before?.volume?.bricks.every(({online}) => online) === true && !hasNoPendingHeals(before);
  return isHealing ? 3 * quickReportsMs : quickReportsMs;
}

/**
 * Gets the pending heals from glfsheal, which is a real client. If its result is not clearly healthy, queries glusterd.
 */
async function readWithGlfsheal(
  volumes: readonly VolumeInfo[],
  reader: HostReader,
  config: ClusterConfig,
  countTimeoutMs: number,
  signal: AbortSignal,
): Promise<GlusterVolumeFacts | 'not-deployed'> {
  const countTimeout = sleep(Math.max(0, countTimeoutMs), signal).then(() => null);
  const heal = Promise.race([readHealSummary(reader, config, signal), countTimeout]);
  // The code below may throw before it awaits this promise. Where it is awaited, its rejection is handled.
  heal.catch(() => undefined);
  const early = await Promise.race([heal, sleep(quickHealMs, signal).then(() => 'slow' as const)]);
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

function queryGlusterdWithRetry(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterdReport | 'not-deployed'> {
  // Another client may hold the pool-wide lock (docs/development/services.md#gluster-thresholds).
  const retryIf = (thrown: unknown): boolean => isHpchaError(thrown) && thrown.code === 'locked';
  const pauses = {pauseMs: 80, maxPauseMs: 500, randomize: true};
  return retry(() => queryGlusterd(reader, config, signal), {retryIf, attempts: maxLockAttempts, signal, ...pauses});
}

/** Controllers whose glusterd was last seen running come first. Otherwise the configured order applies. */
function observers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = controllersWith(config, 'glusterfs').map((controller) => controller.hostname);
  const runs = (host: HostName): boolean => {
    const reading = readingOf(snapshot, 'glusterfs', host);
    return reading.kind === 'seen' && isRunning(reading.value.unit);
  };
  return [...hosts.filter(runs), ...hosts.filter((host) => !runs(host))];
}

/**
 * An observer that reaches only a minority of the bricks may be partitioned, so its view is not the cluster's state
 * (docs/development/services.md#principles).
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
