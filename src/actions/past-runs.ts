// What earlier operations say against a new one: too soon after the last, or a bad end that nobody has acknowledged; and acknowledge.

import type {ClusterConfig} from '../config/schema.ts';
import type {ActionInput} from '../core/action-form.ts';
import {applyOverrides, asFinding, type Finding, type FindingCode, type FindingParams} from '../core/finding.ts';
import type {Plan, PlanResult} from '../core/plan.ts';
import type {Instant} from '../core/reading.ts';
import {endedBadly, isSettled, type PastOperation} from '../core/run-event.ts';
import {phraseOf} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';
import type {OperationClass} from './operation-classes.ts';
import {classesOpenInLab, labCooldownSeconds, operationClasses} from './operation-classes.ts';

export {operationClasses} from './operation-classes.ts'; // FORWARD

export type Asked = {
  readonly action: string;
  readonly input: ActionInput;
  readonly config: ClusterConfig;
  readonly past: readonly PastOperation[];
  /** The console's clock, as that of the lines in `past`. */
  readonly now: Instant;
};

/** Both may be overridden: whoever means it says so, and why, in the same line of the audit journal. */
export function pastObjections(asked: Asked): readonly Finding[] {
  const closing = operationClasses.filter(({closes}) => closes(asked.action, asked.input));
  const findings = closing.flatMap((each) => [...unresolved(asked, each), ...tooSoon(asked, each)]);
  return [...new Map(findings.map((finding) => [`${finding.code} ${finding.params['run']}`, finding])).values()];
}

/** The newest of the class that did something: a good end after a bad one opens the class again. */
function unresolved({past, config}: Asked, {members}: OperationClass): readonly Finding[] {
  if (config.lab && members.every((member) => classesOpenInLab.includes(member))) return [];
  const newest = newestOf(past.filter(({action, touched, safe}) => members.includes(action) && touched && !safe));
  if (newest === undefined || !endedBadly(newest) || isSettled(newest, past)) return [];
  const {runId: run, title, operator, result, stop} = newest;
  return [blocker('OperationUnresolved', {run, title, operator, result: phraseOf(result), why: stop ?? '-'})];
}

function tooSoon({action, past, config, now}: Asked, {cooldown}: OperationClass): readonly Finding[] {
  const seconds = config.lab ? Math.min(labCooldownSeconds, cooldown(config)) : cooldown(config);
  const last = newestOf(past.filter((each) => each.action === action && each.touched && !each.safe));
  if (last === undefined || seconds === 0) return [];
  // Another console's clock may be ahead of ours: that is no reason to wait longer than the cooldown.
  const ago = Math.max(0, Math.round((now - last.at) / 1000));
  if (ago >= seconds) return [];
  return [blocker('OperationJustNow', {action, ago, left: seconds - ago, run: last.runId, operator: last.operator})];
}

function newestOf(past: readonly PastOperation[]): PastOperation | undefined {
  return past.toSorted((a, b) => b.at - a.at)[0];
}

function blocker<Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding {
  return asFinding({code, level: 'critical', where: 'cluster', params, overridable: true});
}

type Ask = (context: ActionContext<ActionInput>) => PlanResult;

/** The same action, which also knows what was done before. */
export function guarded(action: string, ask: Ask): Ask {
  return (context) => {
    const {snapshot, config, input, overrides, past = []} = context;
    const answer = ask(context);
    const {blockers, accepted} = applyOverrides(
      pastObjections({action, input, config, past, now: snapshot.at}),
      overrides,
    );
    if (blockers.length > 0) return refusedToo(answer, blockers);
    if (answer.kind !== 'plan') return answer;
    const forced = accepted.length > 0 || (overrides.length > 0 && isRefused(ask({...context, overrides: []})));
    return forced ? {kind: 'plan', plan: asForced(answer.plan, config.cluster.name, accepted)} : answer;
  };
}

function isRefused({kind}: PlanResult): boolean {
  return kind === 'refusal';
}

/** Every unmet condition at once: its own and those of the past. */
function refusedToo(answer: PlanResult, blockers: readonly Finding[]): PlanResult {
  if (answer.kind !== 'refusal') return {kind: 'refusal', findings: blockers};
  return {...answer, findings: [...answer.findings, ...blockers]};
}

/** An override demands the destructive confirmation: the cluster's name and a reason. */
function asForced(plan: Plan, cluster: string, accepted: readonly Finding[]): Plan {
  const notes = [...plan.notes, ...accepted.map((finding): Finding => ({...finding, level: 'warning'}))];
  return {...plan, danger: 'destructive', target: cluster, notes};
}
