// The Runner's input: the confirmed plan, who confirmed it, and the dependencies for executing it.

import type {Text} from '../../base/core/message.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import type {Actor} from '../../base/core/run-event.ts';
import type {SecretValues} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Clock} from '../../base/system/clock.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckRegistry, Transport} from '../transport/host.ts';
import {actorText} from './actor.ts';
import type {DrillSupport} from './drill/drill-deps.ts';
import type {SecretGenerator} from './generated-secrets.ts';
import type {LockRecord} from './lock/read-locks.ts';
import type {ProgramSource} from './operations/contract.ts';

export type RunRequest = {
  readonly runId: string;
  readonly state: string;
  readonly cluster: string;
  readonly plan: Plan;
  /** The hash of the plan that was shown and confirmed. */
  readonly planHash: string;
  readonly actor: Actor;
  readonly reason?: string;
};

export type RunnerDeps = {
  readonly transport: Transport;
  readonly checks: CheckRegistry;
  readonly secrets: SecretValues;
  readonly clock: Clock;
  /** All controllers in configuration order. */
  readonly controllers: readonly HostName[];
  /** Probes the cluster and plans the action again. */
  replan(signal: AbortSignal): Promise<PlanResult>;
  /** The contents of the revisions of the configuration that the plan stores. */
  revisions?(signal: AbortSignal): Promise<SecretValues>;
  /** This build's single executable, for plans that install it on controllers. */
  readonly program?: ProgramSource;
  /** Generates the secrets that depend on the configuration, and all others. */
  readonly generateSecret?: SecretGenerator;
  /** Without drill support, a plan that contains a drill fails. */
  readonly drill?: DrillSupport;
};

/** The record that describes this run in the lock on every controller. */
export function lockRecord(request: RunRequest, startedAt: number): Omit<LockRecord, 'epoch'> {
  const {runId, plan, actor, reason} = request;
  return {
    opId: runId,
    action: plan.action,
    title: plan.title,
    operator: actorText(actor),
    consoleHost: actor.console,
    ...(reason === undefined ? {} : {reason}),
    startedAt: new Date(startedAt).toISOString(),
    planHash: request.planHash,
    pid: process.pid,
  };
}

/** The status that other operators see in the lock, such as `stage 3 of 14: install packages`. */
export function stageText({plan: {stages}}: RunRequest, id: string): Text {
  const index = stages.findIndex((stage) => stage.id === id);
  return t('stage {number} of {count}: {title}', {
    number: index + 1,
    count: stages.length,
    title: stages[index]?.title ?? id,
  });
}
