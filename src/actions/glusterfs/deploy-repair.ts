// Steps that let a controller recover its part of the volume without an operator (docs/volume-repair.md).

import {programText} from '../../assets.ts';
import {fullFile, repairStateDirectory, unsettledFile} from '../../base/core/brick-comparison.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {gateCommand, hasReplicatedBrick, settleUnit} from './deploy-comparison.ts';
import {writeCheckUnit} from './deploy-write-check.ts';
import {
  guardScript,
  handlesScript,
  repairArguments,
  repairProgramText,
  restoreHandlesCommand,
  restoreStoreCommand,
  saveStoreCommand,
  scriptFile,
} from './repair-program.ts';
import {brickOwners} from './volume-shape.ts';

const mark = 'hpcha-gluster-repair';
const unit = 'hpcha-gluster-repair.service';
const repairScript = '/usr/local/lib/hpcha/gluster-repair';
const wakeScript = '/usr/local/lib/hpcha/gluster-wake-removals';
const spaceScript = '/usr/local/lib/hpcha/gluster-watch-space';
const loopScript = '/usr/local/lib/hpcha/gluster-repair-loop';

/** Written before glusterd is started, so that `start` also repairs a store that has empty files. */
export function storeGuardSteps(stage: string, on: HostName): readonly Step[] {
  const guardText = scriptFile('sh', programText('glusterfs/guard-store.sh'));
  const dropIn = render('glusterfs/glusterd-power.conf', {restoreStore: restoreStoreCommand.join(' ')});
  return [
    writeStep(stage, on, guardScript, [guardText], [], '0755'),
    writeStep(stage, on, '/etc/systemd/system/glusterd.service.d/hpcha-power.conf', dropIn),
  ];
}

export function repairSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {replica_count, volume_name, brick_path} = config.storage.gluster;
  const isReplicated = replica_count > 1;
  const stallSeconds = Math.ceil(config.thresholds.heal_pending_warning_minutes * 60);
  const restoreHandles = restoreHandlesCommand(config);
  const loop = render('glusterfs/repair-loop.sh', {
    saveStore: saveStoreCommand,
    flush: hasReplicatedBrick(on, config) ? gateCommand('flush', config) : [],
    restoreHandles,
    watchSpace: [spaceScript, brick_path, fullFile, unsettledFile, settleUnit, ...restoreHandles, 'all'],
    wakeRemovals: [wakeScript, volume_name, brick_path, executablePath],
    check: isReplicated
      ? [repairScript, ...repairArguments('check', config, executablePath), String(stallSeconds)]
      : [],
    seconds: 20,
  });
  const service = render('glusterfs/repair.service', {
    script: loopScript,
    state: repairStateDirectory,
    partOf: writeCheckUnit,
  });
  return [
    ...(brickOwners(config).some(({hostname}) => hostname === on) ? [syncDirectoriesStep(stage, on, config)] : []),
    writeStep(stage, on, repairScript, [scriptFile('bash', repairProgramText)], [], '0755'),
    writeStep(stage, on, handlesScript, [scriptFile('bash', programText('glusterfs/restore-handles.sh'))], [], '0755'),
    writeStep(stage, on, wakeScript, [scriptFile('bash', programText('glusterfs/wake-removals.sh'))], [mark], '0755'),
    writeStep(stage, on, spaceScript, [scriptFile('sh', programText('glusterfs/watch-space.sh'))], [mark], '0755'),
    writeStep(stage, on, loopScript, loop, [mark], '0755'),
    writeStep(stage, on, `/etc/systemd/system/${unit}`, service, [mark]),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark},
      {
        start: {title: t('start the automatic repair of the volume'), after: [check('unit-active', {unit})]},
        restart: {title: t('restart the automatic repair of the volume if it changed')},
      },
    ),
  ];
}

function syncDirectoriesStep(stage: string, on: HostName, config: ClusterConfig): Step {
  return step({
    stage,
    on,
    title: t("make changes to the brick's directories synchronous"),
    operation: idempotentProgram('glusterfs/sync-directories', 'apply', config.storage.gluster.brick_path),
    // On an existing volume this visits every directory once.
    timeoutMs: 3_600_000,
  });
}
