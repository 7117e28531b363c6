// Steps that mount the volume on a controller. At boot, the mount waits until the storage pool has quorum.

import type {Step} from '../../base/core/plan.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {glusterName, replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';

export const readyUnit = 'hpcha-gluster-ready.service';
const readyScript = '/usr/local/lib/hpcha/gluster-ready';

export function mountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point, volume_name} = config.storage.gluster;
  return [
    ...quorumWaitSteps(stage, on, config),
    mountPointStep(stage, on, mount_point),
    {
      ...mountStep(stage, on, config, {server: 'localhost', options: mountOptions(on, config)}),
      before: [check('gluster-volume-started', {volume: volume_name})],
    },
  ];
}

/** `server` only provides the volfile. After that, the client connects to all bricks directly. */
export function mountStep(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {server, options}: {readonly server: HostName; readonly options: string},
): Step {
  const {mount_point: path, volume_name, acl, replica_count} = config.storage.gluster;
  const servers = controllersWith(config, 'glusterfs').flatMap((each) => [glusterName(each), replicationAddress(each)]);
  // With readdirp, a listing takes all sizes from one brick, even if that brick has missed writes, and `tar` then reads
  // short files. A lookup asks all bricks. An existing mount keeps its options until it is mounted again.
  const lookUpEachName = replica_count > 1 ? ['use-readdirp=no'] : [];
  // Otherwise every brick sends a small file's content with each lookup, although no read may use it (volume-options.ts).
  const withoutContent = replica_count > 1 ? [`xlator-option=${volume_name}-quick-read.max-file-size=0`] : [];
  return step({
    stage,
    on,
    title: t('mount the volume'),
    operation: {
      kind: 'mount',
      path,
      source: `${server}:/${volume_name}`,
      fstype: 'glusterfs',
      options: [options, ...lookUpEachName, ...withoutContent, ...(acl ? ['acl'] : [])].join(','),
      servers,
    },
    after: [check('mounted', {path, fstype: 'fuse.glusterfs'})],
  });
}

/**
 * The directory is immutable while nothing is mounted on it, because files written then would exist only on this host.
 */
export function mountPointStep(stage: string, on: HostName, path: string): Step {
  return step({
    stage,
    on,
    title: t('create the mount point (immutable while unmounted)'),
    operation: {
      kind: 'directory',
      path,
      mode: '0755',
      owner: 'root',
      group: 'root',
      immutableWhenUnmounted: true,
    },
  });
}

/**
 * The other controllers can also provide the volfile. At boot, the mount waits until the pool has quorum, and services
 * that keep state on it use RequiresMountsFor (docs/development/services.md#gluster-mount). Automount is not used,
 * because it hides failures.
 */
function mountOptions(on: HostName, config: ClusterConfig): string {
  const others = controllersWith(config, 'glusterfs')
    .filter(({hostname}) => hostname !== on)
    .map(glusterName);
  return [
    'defaults',
    '_netdev',
    ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`]),
    // Without nofail, pam_nologin blocks all logins except root's while the mount waits for quorum.
    'nofail',
    // The mount is ordered after glusterd but does not require it. Bricks serve the mount, and a mount that required
    // glusterd would be unmounted when glusterd stops, along with every service that uses it (observed in drill D11).
    // The unit that waits for quorum requires glusterd at boot.
    'x-systemd.after=glusterd.service',
    `x-systemd.requires=${readyUnit}`,
    'x-systemd.mount-timeout=90',
  ].join(',');
}

function quorumWaitSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const volume = config.storage.gluster.volume_name;
  const members = controllersWith(config, 'glusterfs').length;
  const data = {volume, quorum: majorityOf(members), script: readyScript};
  const owned = {owner: 'root', group: 'root'};
  return [
    step({
      stage,
      on,
      title: t('write the script that waits for quorum'),
      operation: {
        kind: 'file',
        path: readyScript,
        content: render('glusterfs/gluster-ready.sh', data),
        mode: '0755',
        ...owned,
      },
    }),
    step({
      stage,
      on,
      title: t('write the unit that waits for quorum'),
      operation: {
        kind: 'file',
        path: `/etc/systemd/system/${readyUnit}`,
        content: render('glusterfs/gluster-ready.service', data),
        mode: '0644',
        ...owned,
      },
    }),
  ];
}
