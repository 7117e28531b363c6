// Installs the remount service, which mounts the volume again after a mount has failed.

import type {ClusterConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {readyUnit} from './deploy-mount.ts';
import {writeCheckUnit} from './deploy-write-check.ts';

const keeper = 'hpcha-gluster-keep-mounted';
const keeperUnit = `${keeper}.service`;
const script = `/usr/local/lib/hpcha/${keeper.replace('hpcha-', '')}`;
const keeperMark = keeper;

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
export function keeperSteps(stage: string, on: HostName, {mount, alsoFailed, partOf}: Keeper): readonly Step[] {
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
