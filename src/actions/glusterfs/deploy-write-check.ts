// Installs the write check: a service that writes to the mount every few seconds and records its last success.
// The same service restarts the local brick if it has crashed.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {allHostsSupport} from '../platform.ts';
import {render, renderPlain} from '../render.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';

export const writeCheckUnit = 'hpcha-gluster-write-check.service';
const writeCheckScript = '/usr/local/lib/hpcha/gluster-write-check';
const mark = 'hpcha-gluster-write-check';

/** The Gluster probe and keepalived's check read the age of this file, so they never access the mount themselves. */
const lastWriteFile = '/run/hpcha/checks/gluster-write';
/** Holds the error of the last write, and is empty if it succeeded. */
export const writeErrorFile = '/run/hpcha/checks/gluster-write-error';

/**
 * A probe must not write, and any process that accesses a hung mount hangs too. So one dedicated process writes, and
 * all others read the time of its last success.
 */
export function writeCheckSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const data = {
    mount: config.storage.gluster.mount_point,
    mark: lastWriteFile,
    errorFile: writeErrorFile,
    script: writeCheckScript,
    seconds: 10,
    brickRestart: renderPlain('glusterfs/restart-brick.sh', {
      volume: config.storage.gluster.volume_name,
      wrongPort: !allHostsSupport(snapshot, [on], 'brickPortRecord'),
    }),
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
    ...startOrRestartSteps(
      stage,
      on,
      {unit: writeCheckUnit, mark},
      {
        start: {title: t('start the write check'), after: [check('file-fresh', {path: lastWriteFile, seconds: 60})]},
        restart: {title: t('restart the write check if it changed')},
      },
    ),
  ];
}
