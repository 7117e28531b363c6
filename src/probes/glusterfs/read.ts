// Asks one controller for its own view of Gluster: daemon, pool, mount, processes. Nothing here takes a pool-wide lock.

import {posix} from 'node:path';
import {controllerNamed} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {isHpchaError} from '../../core/error.ts';
import type {GlusterFacts, GlusterPeerFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {isRunning} from '../../core/service.ts';
import type {HostReader} from '../../transport/host.ts';
import {canonical, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {type Answers, answersOf, linesByFile, mustHave} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {type PoolView, parsePool} from './parse.ts';
import {parseRepairReport} from './repair-report.ts';

// Reads a controller's mounts, fstab, identity and Gluster processes.

/** The mount on that path, as the last line of /proc/mounts has it: a later mount hides an earlier one. */
export function mountAt(lines: readonly string[], path: string): GlusterFacts['mount'] {
  for (const line of [...lines].reverse()) {
    const [source = '', target = '', fstype = '', options = ''] = line.split(' ').map(unescapeMount);
    if (target === path) return {path, source, fstype, options};
  }
  return null;
}

/** The kernel and fstab write blanks as \040. */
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

/** The options of that path's line, further servers before the volume among them; undefined where there is no such line. */
export function fstabOptions(lines: readonly string[], path: string): string | undefined {
  const [source = '', , , options] = fstabEntry(lines, path) ?? [];
  const others = source.split(':')[0]?.split(',').slice(1) ?? [];
  return others.length === 0 ? options : `${options ?? 'defaults'},backup-volfile-servers=${others.join(':')}`;
}

/** `glusterd.info` holds UUID= and operating-version=. */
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
  /** A daemon that is stopped, dead or stuck in the kernel holds its connections and answers nothing. */
  readonly daemonStuck: boolean;
};

/** `ps -o stat=,comm=,args=`: bricks (`--brick-name PATH`), the self-heal daemon (`--process-name glustershd`), glusterd's state. */
export function parseGlusterProcesses(text: string): GlusterProcesses {
  const lines = text.split('\n');
  // A process that is stopped (T) serves nothing, whatever its arguments say.
  const working = lines.filter((line) => !/^[TtZX]/.test(line));
  return {
    brickProcesses: working.flatMap((line) => / --brick-name (\S+)/.exec(line)?.[1] ?? []),
    selfHealProcess: working.some((line) => / --process-name glustershd( |$)/.test(line)),
    daemonStuck: lines.some((line) => /^[TtZXD]\S* +glusterd( |$)/.test(line)),
  };
}

/** `stat -c '%Y %n' MARK NOW`: seconds since the last success, by the host's own clock; null where there is no mark. */
export function writeCheckAge(text: string, mark: string, now: string): number | null {
  const times = new Map(
    text.split('\n').flatMap((line): readonly (readonly [string, number])[] => {
      const match = /^(\d+) (.+)$/.exec(line);
      return match?.[1] === undefined || match[2] === undefined ? [] : [[match[2], Number(match[1])]];
    }),
  );
  const then = times.get(mark);
  const asked = times.get(now);
  return then === undefined || asked === undefined ? null : Math.max(0, asked - then);
}

/**
 * `find` over the brick's index. Only an index that shows its parts and no entry is empty; one that could not be read, or is not
 * there (a brick that never started), proves nothing. Parts are walked in order, so an entry of `dirty` is the first only where the
 * others have none. `entry-changes` is missing where granular heal was never used; then exit 1 is no failure.
 */
export function brickIndex(text: string, path: string): GlusterFacts['brickIndex'] {
  const lines = text.split('\n');
  const index = `${path}/.glusterfs/indices`;
  const whole = ['xattrop', 'dirty'].every((part) => lines.includes(`d ${index}/${part}`));
  const entry = lines.find((line) => line.startsWith('e '));
  if (entry !== undefined) return {path, pending: entry.startsWith(`e ${index}/dirty/`) ? 'writes' : 'entries'};
  return whole ? {path, pending: 'empty'} : null;
}

/** `connected = 0|1` of each client translator of the mount, in the volume's order of bricks. */
export function brickLinks(text: string): GlusterFacts['brickLinks'] {
  const links = new Map<number, boolean>();
  for (const line of text.split('\n')) {
    const match = /-client-(\d+)\/private:connected = (\d+)$/.exec(line);
    if (match !== null) links.set(Number(match[1]), match[2] === '1');
  }
  if (links.size === 0) return null;
  return Array.from({length: Math.max(...links.keys()) + 1}, (_unused, index) => links.get(index) ?? false);
}

// The pool by its cheap signs: glusterd's own files and its open connections. Good enough to say "well", never to say "ill".

/** GD_FRIEND_STATE_BEFRIENDED: the only state in which a peer is a member with nothing pending. */
const befriended = '3';

/**
 * Peers as the files in peers/ list them, if every one is befriended and glusterd holds an idle connection to it. null: a doubt,
 * and then the daemon itself must be asked (a peer that is away, rejected, unknown by name, or whose data pile up unread).
 */
export function peersBySigns(
  files: ReadonlyMap<string, readonly string[]>,
  links: string,
  config: ClusterConfig,
): readonly GlusterPeerFacts[] | null {
  const connected = linkedAddresses(links);
  if (connected === null) return null;
  const peers: GlusterPeerFacts[] = [];
  for (const [file, lines] of files) {
    if (!/\/peers\/[^/]+$/.test(file)) continue;
    const peer = peerOf(lines, connected, config);
    if (peer === null) return null;
    peers.push(peer);
  }
  return peers;
}

function peerOf(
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

/** Addresses to which glusterd itself holds a connection, from `ss -Htnp`; null where one of them has data that nobody reads. */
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
    const [results, mountAnswer, links] = await Promise.all([
      reader.readAll([...localCommands, catalogue.glusterIndexCommand(config)], signal),
      askMount(reader, config, signal),
      askClients(reader, config, signal),
    ]);
    const answers = answersOf(results);
    const show = mustHave(answers, catalogue.glusterUnitCommand(), reader.host).stdout;
    const unit = parseUnitShow(show, catalogue.glusterUnits, reader.host).get('glusterd.service');
    if (unit === undefined || unit.active === 'not-found') return 'not-deployed';
    const files = linesByFile(mustHave(answers, catalogue.glusterFilesCommand(), reader.host).stdout);
    const info = glusterdInfo(files.get('/var/lib/glusterd/glusterd.info') ?? []);
    const mount = mountAt(files.get('/proc/mounts') ?? [], config.storage.gluster.mount_point);
    const {daemonStuck, ...processes} = parseGlusterProcesses(
      mustHave(answers, catalogue.glusterProcessesCommand(), reader.host).stdout,
    );
    const signs = daemonStuck ? null : signsOf(answers, files, reader, config);
    const listed = isRunning(unit) ? (signs ?? (await askPool(reader, signal)).peers) : [];
    const known = await withAliases(
      reader,
      config,
      listed.map(({hostname}) => hostname),
      signal,
    );
    const peers = listed.map((peer) => ({...peer, hostname: canonical(known, peer.hostname, 'hostname')}));
    const options = fstabOptions(files.get('/etc/fstab') ?? [], config.storage.gluster.mount_point);
    const repair = parseRepairReport(mustHave(answers, catalogue.glusterRepairReportCommand(), reader.host).stdout);
    return {
      unit,
      version: info.version,
      uuid: info.uuid,
      peers,
      mount,
      mountInFstab: inFstab(files.get('/etc/fstab') ?? [], config.storage.gluster.mount_point),
      ...(options === undefined ? {} : {fstabOptions: options}),
      mountAnswers: mount === null ? null : mountAnswer.answers,
      mountError: mount === null ? null : mountAnswer.error,
      ...processes,
      brickIndex: indexOf(answers, reader, config),
      brickLinks: mount === null ? null : links,
      writeCheckAgeSeconds: writeCheckAge(
        mustHave(answers, catalogue.glusterWriteCheckCommand(), reader.host).stdout,
        catalogue.writeCheckMark,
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

function signsOf(
  answers: Answers,
  files: ReadonlyMap<string, readonly string[]>,
  reader: HostReader,
  config: ClusterConfig,
): GlusterFacts['peers'] | null {
  return peersBySigns(files, mustHave(answers, catalogue.glusterLinksCommand(), reader.host).stdout, config);
}

/** glusterd runs, so it must say who its peers are: no answer is a lost reading, never "no peers". */
async function askPool(reader: HostReader, signal: AbortSignal): Promise<PoolView> {
  return parsePool((await reader.read(catalogue.glusterPoolCommand(), signal)).stdout, reader.host);
}

function indexOf(answers: Answers, reader: HostReader, config: ClusterConfig): GlusterFacts['brickIndex'] {
  const output = mustHave(answers, catalogue.glusterIndexCommand(config), reader.host);
  return brickIndex(output.stdout, config.storage.gluster.brick_path);
}

/** A mount that does not say it is the mount's fault and is judged elsewhere; here it only means that we do not know. */
async function askClients(reader: HostReader, config: ClusterConfig, signal: AbortSignal) {
  try {
    return brickLinks((await reader.read(catalogue.glusterClientsCommand(config), signal)).stdout);
  } catch (thrown) {
    if (!isHpchaError(thrown) || (thrown.code !== 'command' && thrown.code !== 'timeout')) throw thrown;
    return null;
  }
}

type MountAnswer = {readonly answers: boolean; readonly error: Text | null};

/** A mount that fails or hangs is a fact about the mount; it must not cost us the other facts. */
async function askMount(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<MountAnswer> {
  try {
    const output = await reader.read(catalogue.glusterMountCommand(config), signal);
    return {answers: true, error: output.stderr.trim() || null};
  } catch (thrown) {
    if (!isHpchaError(thrown) || (thrown.code !== 'command' && thrown.code !== 'timeout')) throw thrown;
    return {answers: false, error: thrown.what};
  }
}
