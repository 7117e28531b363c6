// Asks one elected controller about the volume: bricks, self-heal daemons, heal counts. Pool-wide locks, so never all at once.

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
import {answersOf, mustHave} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import {
  type HealCounts,
  hostNamer,
  joinVolume,
  parseHealSummary,
  parseVolumeFiles,
  parseVolumeInfo,
  parseVolumeStatus,
  type VolumeInfo,
  type VolumeStatus,
  volumeBySigns,
} from './parse.ts';

// Nothing to heal, by the bricks' own signs: good enough to say "well", never to say "ill" or "how much".

/** Twice the interval of the controllers' own probe: what is older says nothing about now. */
const freshMs = 10_000;

/** Files that are being written are in an index too; whether some are left over from a dead writer glfsheal is asked this often. */
const writesTrustedMs = 30_000;

export type QuietBricks = {
  readonly counts: ReadonlyMap<string, HealCounts>;
  /** When it was last certain that nothing is pending. */
  readonly since: Instant;
};

type Asked = Pick<ClusterProbeContext<'glusterVolume'>, 'config' | 'now' | 'before'>;

/**
 * What glfsheal would say of a healthy volume, told by those who know it first: every brick's process runs on its controller, no
 * brick's index lists anything that another one missed, and the vantage's mount is connected to every brick. null: a doubt, and
 * then glfsheal is asked. Writes under way are no doubt for as long as it was certain a moment ago that nothing was pending.
 */
export function healBySigns(
  volumes: readonly VolumeInfo[],
  own: OwnReports,
  observer: HostName,
  {config, now, before}: Asked,
): QuietBricks | null {
  const info = volumes.find((volume) => volume.name === config.storage.gluster.volume_name);
  if (info === undefined) return null;
  const fresh = (host: HostName): GlusterFacts | null => freshWord(own[host], now());
  const links = fresh(observer)?.brickLinks ?? [];
  if (links.length !== info.bricks.length || links.includes(false)) return null;
  const nameOf = hostNamer(config, observer);
  const counts = new Map<string, HealCounts>();
  let isWritten = false;
  for (const brick of info.bricks) {
    const cut = brick.indexOf(':');
    const host = brick.slice(0, cut);
    const quiet = quietBrick(fresh(nameOf(host)), brick.slice(cut + 1));
    if (quiet === null) return null;
    isWritten ||= quiet.pending === 'writes';
    counts.set(`${host}:${quiet.path}`, {connected: true, pending: 0, splitBrain: 0});
  }
  if (counts.size !== info.bricks.length) return null;
  if (!isWritten) return {counts, since: now()};
  const since = before?.nothingPendingAt;
  return since !== undefined && now() - since <= writesTrustedMs ? {counts, since} : null;
}

function freshWord(reading: Reading<GlusterFacts> | undefined, now: Instant): GlusterFacts | null {
  return reading?.kind === 'seen' && now - reading.at <= freshMs ? reading.value : null;
}

/** The brick's path, if it runs there and its index lists nothing missed. glusterd's files write paths with dashes for slashes. */
function quietBrick(facts: GlusterFacts | null, dashed: string): GlusterFacts['brickIndex'] {
  const path = facts?.brickProcesses.find((each) => each.replaceAll('/', '-') === dashed);
  if (path === undefined || facts?.brickIndex?.path !== path) return null;
  return facts.brickIndex.pending === 'entries' ? null : facts.brickIndex;
}

const attempts = 4;

export const glusterVolumeProbe: PerClusterProbeDefinition<'glusterVolume'> = {
  per: 'cluster',
  id: 'glusterVolume',
  service: 'glusterfs',
  intervalMs: 10_000,
  watchedMs: 20_000,
  timeoutMs: 9_000,
  observers,
  isWhole,
  read: async (reader, context, signal) => {
    const [files, own] = await Promise.all([
      reader.readAll([catalogue.glusterVolumeFilesCommand()], signal),
      Promise.race([context.ownReports(), pause(quickReportsMs, signal).then(() => null)]),
    ]);
    const volumes = parseVolumeFiles(
      mustHave(answersOf(files), catalogue.glusterVolumeFilesCommand(), reader.host).stdout,
    );
    const hosts = volumes.flatMap(({bricks}) => bricks.map((brick) => brick.slice(0, brick.indexOf(':'))));
    const config = await withAliases(reader, context.config, hosts, signal);
    const quiet = own === null ? null : healBySigns(volumes, own, reader.host, {...context, config});
    const well = quiet === null ? null : bySigns(volumes, quiet.counts, reader, config);
    if (quiet !== null && well !== null) return {...well, nothingPendingAt: quiet.since};
    const byClient = await askClient(volumes, reader, config, signal);
    return byClient === 'not-deployed' || !isAllQuiet(byClient)
      ? byClient
      : {...byClient, nothingPendingAt: context.now()};
  },
};

/** Every brick told its count, and it was none. */
function isAllQuiet({volume}: GlusterVolumeFacts): boolean {
  return volume?.bricks.every(({healPending, splitBrain}) => healPending === 0 && splitBrain === 0) === true;
}

/** What the controllers say of their own bricks is there within this on a healthy cluster; whoever takes longer is a doubt. */
const quickReportsMs = 1_000;

/** glfsheal, a real client, tells what is pending; where it finds a doubt too, glusterd has the word. */
async function askClient(
  volumes: readonly VolumeInfo[],
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterVolumeFacts | 'not-deployed'> {
  const heal = askHeal(reader, config, signal);
  // The rest may fail before anybody waits for it; where it is waited for, its failure is seen there.
  heal.catch(() => undefined);
  const early = await Promise.race([heal, pause(quickHealMs, signal).then(() => 'slow' as const)]);
  const well = early === 'slow' ? null : bySigns(volumes, early, reader, config);
  if (well !== null) return well;
  const byDaemon = await askDaemonPatiently(reader, config, signal);
  if (byDaemon === 'not-deployed') return byDaemon;
  // A brick that is down makes glfsheal wait for it (10 s and more); its counts then decide nothing that must be known now.
  const summary = early !== 'slow' ? early : byDaemon.status === null || hasGap(byDaemon) ? null : await heal;
  return joined(byDaemon, summary, reader, config);
}

/** A healthy volume's heal summary takes a tenth of this. */
const quickHealMs = 800;

async function askDaemonPatiently(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<DaemonWord | 'not-deployed'> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await askDaemon(reader, config, signal);
    } catch (thrown) {
      if (!isHpchaError(thrown) || thrown.code !== 'locked' || attempt === attempts) throw thrown;
      // Somebody else holds the pool's lock: a little later, and not at the same moment as they (docs/services.md#gluster-thresholds).
      await pause(60 + Math.random() * 140 * attempt, signal);
    }
  }
}

/** Controllers whose glusterd was last seen running come first; the order is otherwise the columns'. */
function observers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = controllersOf(config, 'glusterfs').map((controller) => controller.hostname);
  const runs = (host: HostName): boolean => {
    const reading = readingOf(snapshot, 'glusterfs', host);
    return reading.kind === 'seen' && isRunning(reading.value.unit);
  };
  return [...hosts.filter(runs), ...hosts.filter((host) => !runs(host))];
}

/** One node's opinion is never the cluster's state (docs/services.md#principles): a vantage that reaches a minority of bricks may be cut off. */
function isWhole({volume}: GlusterVolumeFacts): boolean {
  if (volume === null || !volume.started) return true;
  const known = volume.bricks.filter((brick) => brick.untold !== true).length;
  return known > volume.bricks.length / 2;
}

type HealSummary = ReadonlyMap<string, HealCounts> | null;

/** All is well by the signs, or null: then somebody who knows more is asked. */
function bySigns(
  volumes: readonly VolumeInfo[],
  heal: HealSummary,
  reader: HostReader,
  config: ClusterConfig,
): GlusterVolumeFacts | null {
  const info = volumes.find((volume) => volume.name === config.storage.gluster.volume_name);
  const volume = info === undefined ? null : volumeBySigns(info, heal, hostNamer(config, reader.host));
  return volume === null ? null : {askedOf: reader.host, volumes: volumes.map((each) => each.name), volume};
}

/** What glusterd says of the pool's volumes; `status` is null where the volume is missing or not started. */
type DaemonWord = {
  readonly volumes: readonly string[];
  readonly info: VolumeInfo | undefined;
  readonly status: VolumeStatus | null;
};

async function askDaemon(
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<DaemonWord | 'not-deployed'> {
  const commands = [catalogue.glusterVolumeInfoCommand(), catalogue.glusterVolumeStatusCommand(config)];
  const answers = answersOf(await reader.readAll(commands, signal));
  const asked = answers.get(catalogue.glusterVolumeInfoCommand().name);
  if (asked?.kind === 'error' && asked.error.code === 'missing') return 'not-deployed';
  const text = mustHave(answers, catalogue.glusterVolumeInfoCommand(), reader.host).stdout;
  const all = parseVolumeInfo(text, reader.host);
  const info = all.find((volume) => volume.name === config.storage.gluster.volume_name);
  const volumes = all.map((volume) => volume.name);
  if (info === undefined || !info.started) return {volumes, info, status: null};
  const status = mustHave(answers, catalogue.glusterVolumeStatusCommand(config), reader.host).stdout;
  return {volumes, info, status: parseVolumeStatus(status, reader.host)};
}

function hasGap({info, status}: DaemonWord): boolean {
  return info === undefined || info.bricks.some((brick) => status?.bricks.get(brick)?.online !== true);
}

function joined(
  reported: DaemonWord,
  heal: HealSummary,
  reader: HostReader,
  config: ClusterConfig,
): GlusterVolumeFacts {
  const {info, status, volumes} = reported;
  const volume = info === undefined ? null : joinVolume(info, status, heal, hostNamer(config, reader.host));
  return {askedOf: reader.host, volumes, volume};
}

/** A heal summary that fails leaves the counts unknown; the bricks are still worth knowing. */
async function askHeal(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<HealSummary> {
  try {
    return parseHealSummary((await reader.read(catalogue.glusterHealCommand(config), signal)).stdout, reader.host);
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    return null;
  }
}
