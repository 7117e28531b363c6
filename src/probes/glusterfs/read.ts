// Reads one controller's view of Gluster: daemon, pool, mount and processes. Nothing here takes a pool-wide lock.

import {posix} from 'node:path';
import {controllerNamed} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {isHpchaError} from '../../core/error.ts';
import type {GlusterFacts, GlusterPeerFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {isRunning} from '../../core/service.ts';
import type {HostReader} from '../../transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {linesByFile, type ResultsByName, requiredOutput, resultsByName} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {type PoolView, parsePool} from './parse.ts';
import {parseRepairReport} from './repair-report.ts';

/** Returns the last entry of /proc/mounts for the path, because a later mount hides an earlier one. */
export function mountAt(lines: readonly string[], path: string): GlusterFacts['mount'] {
  for (const line of [...lines].reverse()) {
    const [source = '', target = '', fstype = '', options = ''] = line.split(' ').map(unescapeMount);
    if (target === path) return {path, source, fstype, options};
  }
  return null;
}

/** The kernel and fstab write a space as \040. */
function unescapeMount(word: string): string {
  return word.replace(/\\([0-3][0-7]{2})/g, (_all, code: string) => String.fromCodePoint(Number.parseInt(code, 8)));
}

function fstabEntry(lines: readonly string[], path: string): readonly string[] | undefined {
  return lines
    .filter((line) => !line.trim().startsWith('#'))
    .map((line) => line.trim().split(/\s+/).map(unescapeMount))
    .find(([, target = '']) => target.startsWith('/') && posix.resolve(target) === path);
}

export function inFstab(lines: readonly string[], path: string): boolean {
  return fstabEntry(lines, path) !== undefined;
}

/** Returns the fstab options of the path, or undefined. Extra servers in the source become backup-volfile-servers. */
export function fstabOptions(lines: readonly string[], path: string): string | undefined {
  const [source = '', , , options] = fstabEntry(lines, path) ?? [];
  const others = source.split(':')[0]?.split(',').slice(1) ?? [];
  return others.length === 0 ? options : `${options ?? 'defaults'},backup-volfile-servers=${others.join(':')}`;
}

/** Parses UUID= and operating-version= from `glusterd.info`. */
export function glusterdInfo(lines: readonly string[]): {
  readonly uuid: string | null;
  readonly version: string | null;
} {
  const field = (name: string): string | null => {
    const line = lines.find((each) => each.startsWith(`${name}=`));
    return line?.slice(name.length + 1).trim() || null;
  };
  return {uuid: field('UUID'), version: field('operating-version')};
}

export type GlusterProcesses = Pick<GlusterFacts, 'brickProcesses' | 'selfHealProcess'> & {
  /** A stopped, zombie or uninterruptibly sleeping glusterd keeps its connections but does not respond. */
  readonly daemonStuck: boolean;
};

/**
 * Parses `ps -o stat=,comm=,args=` for bricks (`--brick-name PATH`), the self-heal daemon (`--process-name glustershd`)
 * and the process state of glusterd.
 */
export function parseGlusterProcesses(text: string): GlusterProcesses {
  const lines = text.split('\n');
  // A stopped (T) or dead process serves nothing, whatever its arguments are.
  const working = lines.filter((line) => !/^[TtZX]/.test(line));
  return {
    brickProcesses: working.flatMap((line) => / --brick-name (\S+)/.exec(line)?.[1] ?? []),
    selfHealProcess: working.some((line) => / --process-name glustershd( |$)/.test(line)),
    daemonStuck: lines.some((line) => /^[TtZXD]\S* +glusterd( |$)/.test(line)),
  };
}

/**
 * Parses `stat -c '%Y %n' MARKER NOW` into seconds since the last successful write check. Null without a marker file.
 */
export function writeCheckAge(text: string, mark: string, now: string): number | null {
  const times = new Map(
    text.split('\n').flatMap((line): readonly (readonly [string, number])[] => {
      const match = /^(\d+) (.+)$/.exec(line);
      return match?.[1] === undefined || match[2] === undefined ? [] : [[match[2], Number(match[1])]];
    }),
  );
  const lastSuccess = times.get(mark);
  const currentTime = times.get(now);
  return lastSuccess === undefined || currentTime === undefined ? null : Math.max(0, currentTime - lastSuccess);
}

/**
 * Parses `find` over the brick's heal index. The index is empty only if its directories are listed and it has no entry.
 * An unreadable or missing index (a brick that never started) proves nothing.
 * The directories are searched in order, so an entry in `dirty` comes first only if the others are empty.
 * `entry-changes` is missing if granular heal was never used, so exit code 1 is not a failure.
 */
export function brickIndex(text: string, path: string): GlusterFacts['brickIndex'] {
  const lines = text.split('\n');
  const index = `${path}/.glusterfs/indices`;
  const isComplete = ['xattrop', 'dirty'].every((part) => lines.includes(`d ${index}/${part}`));
  const entry = lines.find((line) => line.startsWith('e '));
  if (entry !== undefined) return {path, pending: entry.startsWith(`e ${index}/dirty/`) ? 'writes' : 'entries'};
  return isComplete ? {path, pending: 'empty'} : null;
}

/** Parses `connected = 0|1` for each client translator of the mount, in brick order. */
export function brickLinks(text: string): GlusterFacts['brickLinks'] {
  const links = new Map<number, boolean>();
  for (const line of text.split('\n')) {
    const match = /-client-(\d+)\/private:connected = (\d+)$/.exec(line);
    if (match !== null) links.set(Number(match[1]), match[2] === '1');
  }
  if (links.size === 0) return null;
  return Array.from({length: Math.max(...links.keys()) + 1}, (_unused, index) => links.get(index) ?? false);
}

/** GD_FRIEND_STATE_BEFRIENDED, the only state in which a peer is a full member. */
const befriended = '3';

/**
 * Returns the peers listed in peers/ if all are befriended and glusterd has an idle connection to each. Returns null if
 * a peer is disconnected, rejected or unknown by name, or has unread data queued. The caller then queries glusterd.
 */
export function inferConnectedPeers(
  files: ReadonlyMap<string, readonly string[]>,
  links: string,
  config: ClusterConfig,
): readonly GlusterPeerFacts[] | null {
  const connected = linkedAddresses(links);
  if (connected === null) return null;
  const peers: GlusterPeerFacts[] = [];
  for (const [file, lines] of files) {
    if (!/\/peers\/[^/]+$/.test(file)) continue;
    const peer = connectedPeer(lines, connected, config);
    if (peer === null) return null;
    peers.push(peer);
  }
  return peers;
}

function connectedPeer(
  lines: readonly string[],
  connected: ReadonlySet<string>,
  config: ClusterConfig,
): GlusterPeerFacts | null {
  const value = (key: string): string =>
    lines
      .find((line) => line.startsWith(`${key}=`))
      ?.slice(key.length + 1)
      .trim() ?? '';
  const hostname = value('hostname1');
  const known = controllerNamed(config, hostname);
  const linked =
    known !== undefined && [known.ip_address, ...(known.aliases ?? [])].some((address) => connected.has(address));
  if (value('state') !== befriended || value('uuid') === '' || !linked) return null;
  return {uuid: value('uuid'), hostname, connected: true, state: 'Peer in Cluster'};
}

/** Parses `ss -Htnp` into the addresses that glusterd is connected to. Null if any connection has unread data. */
function linkedAddresses(text: string): ReadonlySet<string> | null {
  const found = new Set<string>();
  for (const line of text.split('\n')) {
    if (!line.includes('(("glusterd",')) continue;
    const [unread, , , remote] = line.trim().split(/\s+/);
    if (unread !== '0') return null;
    if (remote !== undefined) found.add(remote.replace(/:\d+$/, '').replace(/^\[(::ffff:)?(.*)\]$/, '$2'));
  }
  return found;
}

export const glusterProbe: PerHostProbeDefinition<'glusterfs'> = {
  per: 'host',
  id: 'glusterfs',
  service: 'glusterfs',
  intervalMs: 5_000,
  watchedMs: 10_000,
  timeoutMs: 7_000,
  read: async (reader, {config}, signal) => {
    const [results, mountCheck, links] = await Promise.all([
      reader.readAll([...localCommands, catalogue.glusterIndexCommand(config)], signal),
      checkMount(reader, config, signal),
      readBrickLinks(reader, config, signal),
    ]);
    const answers = resultsByName(results);
    const show = requiredOutput(answers, catalogue.glusterUnitCommand(), reader.host).stdout;
    const unit = parseUnitShow(show, catalogue.glusterUnits, reader.host).get('glusterd.service');
    if (unit === undefined || unit.active === 'not-found') return 'not-deployed';
    const files = linesByFile(requiredOutput(answers, catalogue.glusterFilesCommand(), reader.host).stdout);
    const info = glusterdInfo(files.get('/var/lib/glusterd/glusterd.info') ?? []);
    const mount = mountAt(files.get('/proc/mounts') ?? [], config.storage.gluster.mount_point);
    const {daemonStuck, ...processes} = parseGlusterProcesses(
      requiredOutput(answers, catalogue.glusterProcessesCommand(), reader.host).stdout,
    );
    const inferredPeers = daemonStuck ? null : inferPeers(answers, files, reader, config);
    const listed = isRunning(unit) ? (inferredPeers ?? (await queryPool(reader, signal)).peers) : [];
    const known = await withAliases(
      reader,
      config,
      listed.map(({hostname}) => hostname),
      signal,
    );
    const peers = listed.map((peer) => ({...peer, hostname: canonicalName(known, peer.hostname, 'hostname')}));
    const options = fstabOptions(files.get('/etc/fstab') ?? [], config.storage.gluster.mount_point);
    const repair = parseRepairReport(
      requiredOutput(answers, catalogue.glusterRepairReportCommand(), reader.host).stdout,
    );
    return {
      unit,
      version: info.version,
      uuid: info.uuid,
      peers,
      mount,
      mountInFstab: inFstab(files.get('/etc/fstab') ?? [], config.storage.gluster.mount_point),
      ...(options === undefined ? {} : {fstabOptions: options}),
      mountAnswers: mount === null ? null : mountCheck.answers,
      mountError: mount === null ? null : mountCheck.error,
      ...processes,
      brickIndex: readBrickIndex(answers, reader, config),
      brickLinks: mount === null ? null : links,
      writeCheckAgeSeconds: writeCheckAge(
        requiredOutput(answers, catalogue.glusterWriteCheckCommand(), reader.host).stdout,
        catalogue.writeCheckFile,
        catalogue.nowFile,
      ),
      ...(repair === undefined ? {} : {repair}),
    };
  },
};

const localCommands = [
  catalogue.glusterUnitCommand(),
  catalogue.glusterFilesCommand(),
  catalogue.glusterProcessesCommand(),
  catalogue.glusterLinksCommand(),
  catalogue.glusterWriteCheckCommand(),
  catalogue.glusterRepairReportCommand(),
];

function inferPeers(
  answers: ResultsByName,
  files: ReadonlyMap<string, readonly string[]>,
  reader: HostReader,
  config: ClusterConfig,
): GlusterFacts['peers'] | null {
  return inferConnectedPeers(
    files,
    requiredOutput(answers, catalogue.glusterLinksCommand(), reader.host).stdout,
    config,
  );
}

/** glusterd is running, so a failed query fails the reading. It never means that there are no peers. */
async function queryPool(reader: HostReader, signal: AbortSignal): Promise<PoolView> {
  return parsePool((await reader.read(catalogue.glusterPoolCommand(), signal)).stdout, reader.host);
}

function readBrickIndex(answers: ResultsByName, reader: HostReader, config: ClusterConfig): GlusterFacts['brickIndex'] {
  const output = requiredOutput(answers, catalogue.glusterIndexCommand(config), reader.host);
  return brickIndex(output.stdout, config.storage.gluster.brick_path);
}

/** A mount that does not respond is judged elsewhere. Here it only makes the connections unknown. */
async function readBrickLinks(reader: HostReader, config: ClusterConfig, signal: AbortSignal) {
  try {
    return brickLinks((await reader.read(catalogue.glusterClientsCommand(config), signal)).stdout);
  } catch (thrown) {
    if (!isHpchaError(thrown) || (thrown.code !== 'command' && thrown.code !== 'timeout')) throw thrown;
    return null;
  }
}

type MountCheck = {readonly answers: boolean; readonly error: Text | null};

/** A failing or hanging mount is a fact to report. It must not fail the whole reading. */
async function checkMount(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<MountCheck> {
  try {
    const output = await reader.read(catalogue.glusterMountCommand(config), signal);
    return {answers: true, error: output.stderr.trim() || null};
  } catch (thrown) {
    if (!isHpchaError(thrown) || (thrown.code !== 'command' && thrown.code !== 'timeout')) throw thrown;
    return {answers: false, error: thrown.what};
  }
}
