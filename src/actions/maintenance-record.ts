// Steps that keep a controller in maintenance across reboots. Its masks and its flag are in /run, so a generator
// restores them at each boot. The controller is then in the same state as before, for probes and for plans.

import {maintenanceRecordFile} from '../base/core/maintenance-record.ts';
import type {Stage, Step} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {exitsZero, shellProgram} from './command-operations.ts';
import {render} from './render.ts';
import {step} from './step.ts';

const program = 'keepalived/record-maintenance';
const restoredMarker = '/run/hpcha-maintenance-restored';

export const recordStage: Stage = {id: 'leave-record', title: t('keep maintenance after a reboot'), mode: 'parallel'};

export const deleteRecordStage: Stage = {
  id: 'return-record',
  title: t('let the services start at boot again'),
  mode: 'parallel',
};

/** Records every unit that the steps in `leaving` mask. */
export function recordMaintenanceStep(on: HostName, leaving: readonly Step[], config: ClusterConfig): Step {
  const units = leaving.flatMap(({operation}) => (operation.kind === 'unit' && operation.masked ? operation.unit : []));
  const mountPoint = config.storage.gluster.mount_point;
  return step({
    stage: recordStage.id,
    on,
    title: recordStage.title,
    operation: {
      kind: 'exec',
      argv: shellProgram(program, 'write', maintenanceRecordFile, restoredMarker),
      stdin: render('keepalived/maintenance-generator.sh', {units, mountPoint, restoredMarker}),
      unless: exitsZero(['test', '-e', maintenanceRecordFile]),
    },
  });
}

export function deleteMaintenanceRecordStep(on: HostName): Step {
  return step({
    stage: deleteRecordStage.id,
    on,
    title: deleteRecordStage.title,
    operation: {
      kind: 'exec',
      argv: shellProgram(program, 'delete', maintenanceRecordFile),
      unless: exitsZero(['test', '!', '-e', maintenanceRecordFile]),
    },
  });
}
