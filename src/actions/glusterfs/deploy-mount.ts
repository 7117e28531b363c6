// Steps that mount the volume, keep it mounted, and check that it takes writes.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {allCan} from '../platform.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';

const readyUnit = 'hpcha-gluster-ready.service';
const readyScript = '/usr/local/lib/hpcha/gluster-ready';

export function mountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point, volume_name} = config.storage.gluster;
  return [
    ...readySteps(stage, on, config),
    mountPointStep(stage, on, mount_point),
    {
      ...mountStep(stage, on, config, {server: 'localhost', options: mountOptions(on, config)}),
      before: [check('gluster-volume-started', {volume: volume_name})],
    },
  ];
}

/** `server` gives the volume's description; from then on the client talks to all bricks itself. */
export function mountStep(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {server, options}: {readonly server: HostName; readonly options: string},
): Step {
  const {mount_point: path, volume_name} = config.storage.gluster;
  const servers = controllersOf(config, 'glusterfs').flatMap(({hostname, ip_address}) => [hostname, ip_address]);
  return step({
    stage,
    on,
    title: t('mount the volume'),
    operation: {kind: 'mount', path, source: `${server}:/${volume_name}`, fstype: 'glusterfs', options, servers},
    after: [check('mounted', {path, fstype: 'fuse.glusterfs'})],
  });
}

/** Immutable while nothing is mounted: what is written there then would lie on this machine alone. */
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
 * The other controllers can serve the volume's description too. At boot the mount waits for a pool that has quorum; services
 * that keep state there say RequiresMountsFor (docs/services.md#gluster-mount). No automount: it hides failures.
 */
function mountOptions(on: HostName, config: ClusterConfig): string {
  const others = controllersOf(config, 'glusterfs')
    .map(({hostname}) => hostname)
    .filter((name) => name !== on);
  return [
    'defaults',
    '_netdev',
    ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`]),
    // Else pam_nologin keeps everybody but root out for as long as the mount waits for quorum.
    'nofail',
    // Only after glusterd, not requiring it: a mount is served by bricks, and one that requires glusterd is unmounted when glusterd
    // stops, with everything that keeps its state there (seen by drill D11). The wait for quorum requires glusterd at boot.
    'x-systemd.after=glusterd.service',
    `x-systemd.requires=${readyUnit}`,
    'x-systemd.mount-timeout=90',
  ].join(',');
}

function readySteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const volume = config.storage.gluster.volume_name;
  const members = controllersOf(config, 'glusterfs').length;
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

// Steps that mount the volume on a compute node: jobs find their folders and leave their output at the same path as on the controllers.

const keeper = 'hpcha-gluster-keep-mounted';
const keeperUnit = `${keeper}.service`;
const script = `/usr/local/lib/hpcha/${keeper.replace('hpcha-', '')}`;
const keeperMark = keeper;

/** The node runs no glusterd: any controller gives it the volume's description, and it talks to all bricks itself. */
export function nodeMountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point} = config.storage.gluster;
  const [first, ...others] = controllersOf(config, 'glusterfs').map(({hostname}) => hostname);
  if (first === undefined) return [];
  return [
    mountPointStep(stage, on, mount_point),
    mountStep(stage, on, config, {server: first, options: nodeMountOptions(others)}),
    ...keeperSteps(stage, on, {mount: mount_point, alsoFailed: '', partOf: null}),
  ];
}

/** Not `nofail`: services that start after the remote file systems would no longer wait for this one. */
function nodeMountOptions(others: readonly HostName[]): string {
  return [
    'defaults',
    '_netdev',
    ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`]),
    'x-systemd.mount-timeout=90',
  ].join(',');
}

/** On a controller the mount also fails to start when its wait for quorum gives up. */
export function controllerKeeperSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const mount = config.storage.gluster.mount_point;
  return keeperSteps(stage, on, {mount, alsoFailed: ` ${readyUnit}`, partOf: writeCheckUnit});
}

type Keeper = {
  readonly mount: string;
  /** Further units, each after a blank, whose failure means that the volume must be mounted again. */
  readonly alsoFailed: string;
  /** The unit with which it starts and stops; null if it always runs. */
  readonly partOf: string | null;
};

/** After a power failure of everything the node may be up before any controller, and systemd tries a mount once. */
function keeperSteps(stage: string, on: HostName, {mount, alsoFailed, partOf}: Keeper): readonly Step[] {
  const owned = {owner: 'root', group: 'root', marks: [keeperMark]};
  const file = (title: Text, path: string, template: string, data: object, mode: string): Step =>
    step({stage, on, title, operation: {kind: 'file', path, content: render(template, data), mode, ...owned}});
  return [
    file(t('write the remount script'), script, 'glusterfs/keep-mounted.sh', {mount, alsoFailed, seconds: 5}, '0755'),
    file(
      t('write the unit of the remount service'),
      `/etc/systemd/system/${keeperUnit}`,
      'glusterfs/keep-mounted.service',
      {script, partOf},
      '0644',
    ),
    step({
      stage,
      on,
      title: t('start the remount service'),
      operation: {kind: 'unit', unit: keeperUnit, state: 'started', enabled: true, clears: [keeperMark]},
      after: [check('unit-active', {unit: keeperUnit})],
    }),
    step({
      stage,
      on,
      title: t('restart the remount service if it changed'),
      operation: {kind: 'restart', unit: keeperUnit, mark: keeperMark, how: 'restart'},
    }),
  ];
}

// Steps for the write check: a small service that writes to the mount every few seconds and says when it last could.

export const writeCheckUnit = 'hpcha-gluster-write-check.service';
const writeCheckScript = '/usr/local/lib/hpcha/gluster-write-check';
const mark = 'hpcha-gluster-write-check';

/** Its age is read by the Gluster probe and by keepalived's check, which never touch the mount themselves. */
const writeCheckMark = '/run/hpcha/checks/gluster-write';

/**
 * A look may not write, and whoever touches a hung mount hangs with it: so one process of its own does, and
 * everybody else reads the age of its last success.
 */
export function writeCheckSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const data = {
    mount: config.storage.gluster.mount_point,
    mark: writeCheckMark,
    script: writeCheckScript,
    seconds: 10,
    volume: config.storage.gluster.volume_name,
    wrongPort: !allCan(snapshot, [on], 'brickPortRecord'),
  };
  const owned = {owner: 'root', group: 'root', marks: [mark]};
  return [
    step({
      stage,
      on,
      title: t('install the write-check script'),
      operation: {
        kind: 'file',
        path: writeCheckScript,
        content: render('glusterfs/write-check.sh', data),
        mode: '0755',
        ...owned,
      },
    }),
    step({
      stage,
      on,
      title: t('install the write-check unit'),
      operation: {
        kind: 'file',
        path: `/etc/systemd/system/${writeCheckUnit}`,
        content: render('glusterfs/write-check.service', data),
        mode: '0644',
        ...owned,
      },
    }),
    step({
      stage,
      on,
      title: t('start the write check'),
      operation: {kind: 'unit', unit: writeCheckUnit, state: 'started', enabled: true, clears: [mark]},
      after: [check('file-fresh', {path: writeCheckMark, seconds: 60})],
    }),
    step({
      stage,
      on,
      title: t('restart the write check if it changed'),
      operation: {kind: 'restart', unit: writeCheckUnit, mark, how: 'restart'},
    }),
  ];
}
