// Describes the storage that was discovered: the Gluster volume, and the site's file systems that the cluster needs.

import {isWithin} from '../../engine/config/storage.ts';
import {parseSlurmConf} from '../../probes/slurm/conf.ts';
import type {DiscoveredHost} from './machine.ts';

/** The mounts get no `source`, so hpcha-tui only checks them and leaves /etc/fstab to the site. */
export function describeStorage(
  glusterHost: DiscoveredHost | undefined,
  volumeName: string | undefined,
  slurmHost: DiscoveredHost | undefined,
): object | undefined {
  const gluster = describeVolume(glusterHost, volumeName);
  const siteMounts = slurmHost?.siteMounts ?? [];
  const state = parseSlurmConf(slurmHost?.inventory.slurm.conf ?? '').stateSaveLocation ?? undefined;
  const [stateMount] = siteMounts.filter((path) => isWithin(state ?? '', path)).sort((a, b) => b.length - a.length);
  const homes = siteMounts.find((path) => path === '/home');
  const mounts = [
    ...(homes === undefined ? [] : [{path: homes}]),
    ...(stateMount === undefined || stateMount === homes ? [] : [{path: stateMount, hosts: 'controllers'}]),
  ];
  // `adopt` copies a state from a local disk to the volume, if there is one.
  const keptState = stateMount !== undefined || gluster === undefined ? state : undefined;
  if (gluster === undefined && keptState === undefined && mounts.length === 0) return undefined;
  return {gluster, mounts: mounts.length === 0 ? undefined : mounts, homes, slurm_state: keptState};
}

function describeVolume(machine: DiscoveredHost | undefined, name: string | undefined): object | undefined {
  const volume = machine?.volumes.find((each) => each.name === name);
  if (volume === undefined) return undefined;
  return {
    volume_name: volume.name,
    replica_count: volume.replicaCount - volume.arbiterCount,
    arbiter: volume.arbiterCount > 0,
    brick_path: volume.bricks[0]?.replace(/^[^/]*/, ''),
    mount_point: machine?.mounts.get(volume.name),
  };
}
