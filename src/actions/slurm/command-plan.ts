// Builds the one-step plan that runs a Slurm command on the active controller. Nodes, jobs and reservations use it.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Operation} from '../../base/core/operation.ts';
import type {Danger, PlanResult} from '../../base/core/plan.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {neverSkip} from '../command-operations.ts';
import {check, step} from '../step.ts';
import {slurmControl} from './control.ts';
import {slurmPaths} from './paths.ts';

export const slurmCommandNeeds: readonly ProbeId[] = ['reach', 'slurm'];

type SlurmCommand = {
  readonly action: string;
  readonly title: Text;
  readonly danger: Danger;
  readonly target: string;
  readonly operation: Operation;
  readonly undo?: Operation;
  readonly after?: readonly Check[];
  readonly mayLose: Text;
};

/** For a command that slurmctld completes before it replies. It runs every time, and its output is shown. */
export function alwaysRun(argv: Argv, config: ClusterConfig): Pick<SlurmCommand, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: neverSkip, tells: true},
    after: [check('slurm-in-control', {bin: slurmPaths(config).bin})],
  };
}

/**
 * Runs the command on the active controller. The result is checked afterwards, because a successful exit may only mean
 * that Slurm received the request.
 */
export function planSlurmCommand({snapshot, config}: ActionContext<object>, command: SlurmCommand): PlanResult {
  const {inControl} = slurmControl(snapshot, config);
  if (inControl === undefined) {
    const finding: Finding = {
      code: 'SlurmNobodySeenInControl',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {},
    };
    return {kind: 'refusal', findings: [finding]};
  }
  const {action, title, danger, target, operation, undo, mayLose} = command;
  return {
    kind: 'plan',
    plan: {
      action,
      title,
      danger,
      target,
      stages: [{id: 'slurm-work', title, mode: 'parallel'}],
      steps: [
        step({
          stage: 'slurm-work',
          on: inControl,
          title,
          operation,
          ...(undo === undefined ? {} : {undo}),
          after: command.after ?? [],
          timeoutMs: 30_000,
        }),
      ],
      mayLose,
      notes: [],
      decidedBy: {inControl},
    },
  };
}
