// The step that moves the lease, and with it slurmctld, to another controller.

import type {ClusterConfig} from '../../../config/schema.ts';
import type {Step} from '../../../core/plan.ts';
import type {HostName} from '../../../core/service.ts';
import {t} from '../../../text/phrases.ts';
import {check, step, succeeds} from '../../step.ts';
import {slurmPaths} from '../paths.ts';
import {leaseCommand, supervisorIsActive, supervisorIsReady} from './command.ts';

/** The active slurmctld saves its state and stops before the lease moves, so no job is lost. */
export function switchoverStep(stage: string, to: HostName, config: ClusterConfig): Step {
  return step({
    stage,
    on: to,
    title: t('take control'),
    operation: {kind: 'exec', argv: leaseCommand('switchover', to), unless: succeeds(leaseCommand('is-holder', to))},
    before: [supervisorIsReady],
    after: [supervisorIsActive(to), check('slurm-in-control', {bin: slurmPaths(config).bin})],
    timeoutMs: 180_000,
  });
}
