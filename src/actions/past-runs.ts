// Refuses an operation because of earlier ones: during a cooldown, or after a failed run that no operator has
// acknowledged.

import type {ActionInput} from '../base/core/action-form.ts';
import {applyOverrides, asFinding, type Finding, type FindingCode, type FindingParams} from '../base/core/finding.ts';
import {endedUnsuccessfully, isAcknowledgedOrUndone, type PastOperation} from '../base/core/past-operation.ts';
import type {Plan, PlanResult} from '../base/core/plan.ts';
import type {Instant} from '../base/core/reading.ts';
import {phraseOf} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {ActionContext} from './action.ts';
import type {OperationClass} from './operation-classes.ts';
import {labCooldownSeconds, neverBlockedInLab, operationClasses} from './operation-classes.ts';

export type PastRunQuery = {
  readonly action: string;
  readonly input: ActionInput;
  readonly config: ClusterConfig;
  readonly past: readonly PastOperation[];
  /** The console's clock, like the times in `past`. */
  readonly now: Instant;
};

/** Both kinds of blocker can be overridden. The override and its reason are then recorded in the audit log. */
export function pastRunBlockers(query: PastRunQuery): readonly Finding[] {
  const blockingClasses = operationClasses.filter(({closes}) => closes(query.action, query.input));
  const findings = blockingClasses.flatMap((each) => [
    ...unacknowledgedFailure(query, each),
    ...cooldownBlockers(query, each),
  ]);
  return [...new Map(findings.map((finding) => [`${finding.code} ${finding.params['run']}`, finding])).values()];
}

/** Only the latest run that changed something counts, so a successful run after a failed one unblocks the class. */
function unacknowledgedFailure({past, config}: PastRunQuery, {members}: OperationClass): readonly Finding[] {
  if (config.lab && members.every((member) => neverBlockedInLab.includes(member))) return [];
  const latest = latestOf(past.filter(({action, touched, safe}) => members.includes(action) && touched && !safe));
  if (latest === undefined || !endedUnsuccessfully(latest) || isAcknowledgedOrUndone(latest, past)) return [];
  const {runId: run, title, operator, result, stop} = latest;
  return [blocker('OperationUnresolved', {run, title, operator, result: phraseOf(result), why: stop ?? '-'})];
}

function cooldownBlockers({action, past, config, now}: PastRunQuery, {cooldown}: OperationClass): readonly Finding[] {
  const seconds = config.lab ? Math.min(labCooldownSeconds, cooldown(config)) : cooldown(config);
  const last = latestOf(past.filter((each) => each.action === action && each.touched && !each.safe));
  if (last === undefined || seconds === 0) return [];
  // Another console's clock may be ahead of ours, which must not extend the cooldown.
  const ago = Math.max(0, Math.round((now - last.at) / 1000));
  if (ago >= seconds) return [];
  return [blocker('OperationJustNow', {action, ago, left: seconds - ago, run: last.runId, operator: last.operator})];
}

function latestOf(past: readonly PastOperation[]): PastOperation | undefined {
  return past.toSorted((a, b) => b.at - a.at)[0];
}

function blocker<Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding {
  return asFinding({code, level: 'critical', where: 'cluster', params, overridable: true});
}

type PlanFunction = (context: ActionContext<ActionInput>) => PlanResult;

/** Wraps an action's planning function with the blockers from earlier runs. */
export function withPastRunBlockers(action: string, plan: PlanFunction): PlanFunction {
  return (context) => {
    const {snapshot, config, input, overrides, past = []} = context;
    const result = plan(context);
    const {blockers, accepted} = applyOverrides(
      pastRunBlockers({action, input, config, past, now: snapshot.at}),
      overrides,
    );
    if (blockers.length > 0) return withMoreBlockers(result, blockers);
    if (result.kind !== 'plan') return result;
    const forced = accepted.length > 0 || (overrides.length > 0 && isRefused(plan({...context, overrides: []})));
    return forced
      ? {kind: 'plan', plan: withDestructiveConfirmation(result.plan, config.cluster.name, accepted)}
      : result;
  };
}

function isRefused({kind}: PlanResult): boolean {
  return kind === 'refusal';
}

/** A refusal lists every unmet condition: the action's own, and those from earlier runs. */
function withMoreBlockers(result: PlanResult, blockers: readonly Finding[]): PlanResult {
  if (result.kind !== 'refusal') return {kind: 'refusal', findings: blockers};
  return {...result, findings: [...result.findings, ...blockers]};
}

/** An override requires the destructive confirmation: the cluster's name and a reason. */
function withDestructiveConfirmation(plan: Plan, cluster: string, accepted: readonly Finding[]): Plan {
  const notes = [...plan.notes, ...accepted.map((finding): Finding => ({...finding, level: 'warning'}))];
  return {...plan, danger: 'destructive', target: cluster, notes};
}
