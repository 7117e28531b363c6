// Reads one controller's view of Gluster: daemon, pool, mount and processes. Nothing here takes a pool-wide lock.

import {isHpchaError} from '../../base/core/error.ts';
import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {Text} from '../../base/core/message.ts';
import {isRunning} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import type {ResultsByName} from '../read-kit.ts';
import {linesByFile, requiredOutput, resultsByName} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import * as catalogue from './commands.ts';
import {inferConnectedPeers} from './infer-peers.ts';
import type {PoolView} from './parse.ts';
import {parsePool} from './parse.ts';
import {
  brickIndex,
  brickLinks,
  fstabOptions,
  glusterdInfo,
  inFstab,
  mountAt,
  parseGlusterProcesses,
  writeCheckAge,
} from './parse-local.ts';
import {parseRepairReport} from './repair-report.ts';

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
      brickIndex: await readBrickIndex(answers, reader, config, signal),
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

async function readBrickIndex(
  answers: ResultsByName,
  reader: HostReader,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GlusterFacts['brickIndex']> {
  const output = requiredOutput(answers, catalogue.glusterIndexCommand(config), reader.host);
  const index = brickIndex(output.stdout, config.storage.gluster.brick_path);
  if (index?.pending !== 'entries') return index;
  const [counted] = await reader.readAll([catalogue.glusterIndexCountCommand(config)], signal);
  return counted === undefined || counted.kind === 'error' ? index : {...index, count: counted.output.stdout.length};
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
