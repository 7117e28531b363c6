// Steps that keep the users who log in to a controller from overloading its services.

import {defaultLoginLimits} from '../../base/core/login-limits.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {packageStep} from '../package-step.ts';
import {distributionOn, surveyOf} from '../platform.ts';
import {step} from '../step.ts';

/** The limits are on each user's slice. Services and Slurm jobs are in system.slice, so they are not affected. */
export function loginLimitSteps(
  stage: string,
  {hostname: on, ssh}: ControllerConfig,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const survey = surveyOf(snapshot, on);
  const canEnforce = survey?.cgroupControllersDelegated === true || survey?.cgroupV1Writable === true;
  if (!canEnforce || on === config.nodes.witness?.hostname) return [];
  const limits = (['memory_percent', 'cpu_percent', 'tasks'] as const).map((key) =>
    String(config.login_limits?.[key] ?? defaultLoginLimits[key]),
  );
  const operation = idempotentProgram('host/login-limits', 'apply', ...limits, ssh.user);
  return [
    packageStep(stage, on, distributionOn(snapshot, on)?.packages.loginLimits ?? []),
    step({stage, on, title: t("limit the memory, CPU time and tasks of users' sessions"), operation}),
  ];
}
