// The step that moves the lease, and with it slurmctld, to another controller.

import type {Operation} from '../../../base/core/operation.ts';
import type {Step} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {exitsZero} from '../../command-operations.ts';
import {check, step} from '../../step.ts';
import {slurmPaths} from '../paths.ts';
import {leaseCommand, supervisorIsActive, supervisorIsReady} from './command.ts';

function moveTo(host: HostName): Operation {
  return {kind: 'exec', argv: leaseCommand('switchover', host), unless: exitsZero(leaseCommand('is-holder', host))};
}

/** The active slurmctld, on `from`, saves its state and stops before the lease moves, so no job is lost. */
export function switchoverStep(stage: string, from: HostName | undefined, to: HostName, config: ClusterConfig): Step {
  const responds = check('slurm-in-control', {bin: slurmPaths(config).bin});
  return step({
    stage,
    on: to,
    title: t('become the active controller'),
    operation: moveTo(to),
    before: [supervisorIsReady],
    after: [supervisorIsActive(to), responds],
    ...(from !== undefined && {undo: moveTo(from), undoAfter: [supervisorIsActive(from), responds]}),
    timeoutMs: 180_000,
  });
}
