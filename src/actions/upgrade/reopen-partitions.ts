// The step of phase 4 that reopens the partitions which a failed release upgrade has left closed.

import type {Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {step} from '../step.ts';
import {slurmAdminHost} from './release-context.ts';

export function reopenPartitionSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = slurmAdminHost(config);
  const operation = idempotentProgram('upgrade/reopen-queue', 'reopen', slurmPaths(config).bin);
  const title = t('reopen the partitions that an upgrade has closed');
  return on === undefined ? [] : [step({stage, on, title, operation})];
}
