// Reads on which file system each controller has the brick's path, before a plan creates a brick there.

import {shellProgram} from '../../actions/command-operations.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {BrickMountReading} from '../../base/core/facts/brick-mount.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Transport} from '../transport/host.ts';

const timeoutMs = 10_000;

export async function readBrickMounts(
  snapshot: Snapshot,
  {config, transport}: {readonly config: ClusterConfig; readonly transport: Pick<Transport, 'connection'>},
  signal: AbortSignal,
): Promise<Readonly<Record<HostName, BrickMountReading>>> {
  const path = config.storage.gluster.brick_path;
  const read = async (host: HostName): Promise<BrickMountReading> => {
    try {
      const {inspector} = transport.connection(host);
      const {stdout} = await inspector.inspect(shellProgram('glusterfs/brick-mount', path), {timeoutMs}, signal);
      const [, place, fstype, options] = /^(system|own) (\S+) (\S+)$/.exec(stdout.trim()) ?? [];
      if (fstype === undefined || options === undefined) return {unreadable: t('findmnt failed for {path}', {path})};
      return {isSystemDisk: place === 'system', fstype, options: options.split(',')};
    } catch (thrown) {
      return {unreadable: toHpchaError(thrown, host).text};
    }
  };
  const reached = controllersWith(config, 'glusterfs')
    .map(({hostname}) => hostname)
    .filter((host) => readingOf(snapshot, 'reach', host).kind === 'seen');
  return Object.fromEntries(await Promise.all(reached.map(async (host) => [host, await read(host)] as const)));
}
