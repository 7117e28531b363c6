// The plans that the controllers run without an operator. They are those of `bootstrap-galera`, limited to the rows of
// its decision table that need no human judgment.

import type {Finding} from '../../base/core/finding.ts';
import {automaticRecoveryAction, candidateDirectory, heldFile} from '../../base/core/galera-recovery.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {
  decideAutomatically,
  recoveringHosts,
  recoveryDeferred,
} from '../../engine/cluster/galera-bootstrap/automatic.ts';
import {bootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import type {ActionContext} from '../action.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {pastRunBlockers} from '../past-runs.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {type ActionableDecision, planDecision} from './bootstrap-galera.ts';
import {bootstrapTable} from './bootstrap-table.ts';
import {withHeldStop} from './held-stops.ts';

/** `bootstrap-galera` takes several runs, and releases the lock while the operator reads the next plan. */
const operatorPauseMs = 60_000;
const retry = {firstMs: 15_000, longestMs: 600_000, forgetAfterMs: 3_600_000} as const;

export function planAutomaticRecovery(context: ActionContext<object>): PlanResult {
  const {snapshot, config} = context;
  if (!config.database.auto_recovery)
    return {kind: 'refusal', findings: [galeraFinding('GaleraRecoveryDisabled', 'cluster', {})]};
  const bootstrap = bootstrapCase(snapshot, config, []);
  const decision = decideAutomatically(bootstrap);
  if (decision.kind === 'refuse')
    return {kind: 'refusal', findings: decision.findings, evidence: bootstrapTable(bootstrap)};
  const blockers = [...operatorBlockers(context, decision), ...retryBlockers(context)];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers, evidence: bootstrapTable(bootstrap)};
  const result = planDecision(decision, bootstrap, config);
  const hosts = recoveringHosts(bootstrap);
  const steps = result.plan.steps.map((step) => (hosts.includes(step.on) ? withHeldStop(step) : step));
  const withIntent = inSequence(recordIntent(decision, hosts), {stages: result.plan.stages, steps});
  return {...result, plan: {...result.plan, ...withIntent, action: automaticRecoveryAction}};
}

function operatorBlockers(
  {snapshot, config, past = []}: ActionContext<object>,
  decision: ActionableDecision,
): readonly Finding[] {
  const unresolved = pastRunBlockers({action: 'bootstrap-galera', input: {}, config, past, now: snapshot.at});
  // The operator's console has its own clock, which may be ahead of this one.
  const recent = past.findLast(
    ({action, at}) => action === 'bootstrap-galera' && Math.abs(snapshot.at - at) < operatorPauseMs,
  );
  if (recent === undefined || decision.kind === 'join') return unresolved;
  return [...unresolved, recoveryDeferred(t('{operator} has just run bootstrap-galera', {operator: recent.operator}))];
}

/** The pause doubles with each failure, so that a server that cannot start does not fill the audit log. */
function retryBlockers({snapshot, past = []}: ActionContext<object>): readonly Finding[] {
  const failures = past.filter(
    ({action, result, touched, at}) =>
      action === automaticRecoveryAction &&
      result !== 'done' &&
      touched &&
      Math.abs(snapshot.at - at) < retry.forgetAfterMs,
  );
  const last = failures.at(-1);
  if (last === undefined) return [];
  const pauseMs = Math.min(retry.longestMs, retry.firstMs * 2 ** (failures.length - 1));
  if (Math.abs(snapshot.at - last.at) >= pauseMs) return [];
  return [
    recoveryDeferred(t('run {run} failed less than {seconds} s ago', {run: last.runId, seconds: pauseMs / 1000})),
  ];
}

/** Runs before anything is stopped or started, so that the next attempt can recognize an interrupted one. */
function recordIntent(decision: ActionableDecision, hosts: readonly HostName[]): PlanFragment {
  const title = t('record the intent of the automatic recovery');
  const record = (on: readonly HostName[], ...candidate: readonly HostName[]): PlanFragment => {
    const operation = verifyCommand(shellProgram('mariadb/record-intent', heldFile, candidateDirectory, ...candidate));
    return stageFragment(
      'galera-intent',
      title,
      on.map((host) => ({on: host, title, operation})),
    );
  };
  switch (decision.kind) {
    case 'stop':
      return record(decision.on);
    case 'bootstrap':
      return record(hosts, decision.on);
    default:
      return inSequence();
  }
}
