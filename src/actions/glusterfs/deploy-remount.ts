// Installs the remount service, which mounts the volume again after a mount has failed.

import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {runRemountService} from '../storage/remount-service.ts';
import {readyUnit} from './deploy-mount.ts';
import {writeCheckUnit} from './deploy-write-check.ts';

const remountName = 'hpcha-gluster-keep-mounted';
const remountUnit = `${remountName}.service`;
const script = `/usr/local/lib/hpcha/${remountName.replace('hpcha-', '')}`;
const remountMark = remountName;

/** On a controller, the mount also fails when the wait for quorum times out. */
export function controllerRemountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const mount = config.storage.gluster.mount_point;
  return remountSteps(stage, on, {mount, alsoFailed: ` ${readyUnit}`, partOf: writeCheckUnit});
}

type RemountOptions = {
  readonly mount: string;
  /** Other units whose failure also requires a remount. Each name is preceded by a space. */
  readonly alsoFailed: string;
  /** The unit with which it starts and stops; null if it always runs. */
  readonly partOf: string | null;
};

/** After a total power failure, a node may boot before any controller, and systemd tries a mount only once. */
export function remountSteps(
  stage: string,
  on: HostName,
  {mount, alsoFailed, partOf}: RemountOptions,
): readonly Step[] {
  const owned = {owner: 'root', group: 'root', marks: [remountMark]};
  const file = (title: Text, path: string, template: string, data: object, mode: string): Step =>
    step({stage, on, title, operation: {kind: 'file', path, content: render(template, data), mode, ...owned}});
  return [
    file(t('write the remount script'), script, 'glusterfs/keep-mounted.sh', {mount, alsoFailed, seconds: 5}, '0755'),
    file(
      t('write the unit of the remount service'),
      `/etc/systemd/system/${remountUnit}`,
      'glusterfs/keep-mounted.service',
      {script, partOf},
      '0644',
    ),
    ...runRemountService(stage, on, remountName),
  ];
}
