// What earlier operations say against a new one: too soon after the last, or a bad end that nobody has acknowledged; and acknowledge.

import type {ClusterConfig} from '../config/schema.ts';
import type {ActionInput} from '../core/action-form.ts';
import {applyOverrides, asFinding, type Finding, type FindingCode, type FindingParams} from '../core/finding.ts';
import type {Plan, PlanResult} from '../core/plan.ts';
import type {Instant} from '../core/reading.ts';
import {endedBadly, isSettled, type PastOperation} from '../core/run-event.ts';
import {phraseOf, t} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';

// Which operations stand in each other's way for a while, and for how long: cooldowns by class (docs/services.md#cooldowns).

export type OperationClass = {
  /** Whose bad end keeps the class closed, and whose later good end opens it again. */
  readonly members: readonly string[];
  /** What is refused while it is closed. Ways back are never among them. */
  readonly closes: (action: string, input: ActionInput) => boolean;
  /** Seconds after a change by the same action in which the next one is refused. */
  readonly cooldown: (config: ClusterConfig) => number;
};

const none = (): number => 0;
const only =
  (...actions: readonly string[]) =>
  (action: string): boolean =>
    actions.includes(action);

/**
 * Not here: phases and stop, which converge and are run again to finish what failed; nodes and jobs of Slurm; undo and
 * repair-vip, which are ways back. How long ago the address moved its owner's own log says (failover-vip); how long ago the last
 * drill was, the drill's preflight asks the controllers.
 */
export const operationClasses: readonly OperationClass[] = [
  {
    members: ['failover-vip', 'align-primary', 'repair-vip'],
    closes: only('failover-vip', 'align-primary'),
    cooldown: none,
  },
  {
    members: ['switch-redis'],
    closes: only('switch-redis'),
    // Until then the sentinels themselves refuse another failover of that master (Redis, sentinel.c).
    cooldown: ({redis}) => (2 * redis.sentinel.failover_timeout) / 1000,
  },
  {
    members: ['takeover-slurm', 'align-primary'],
    closes: only('takeover-slurm', 'align-primary'),
    cooldown: ({slurm}) => 2 * slurm.controller_timeout,
  },
  {
    members: ['bootstrap-galera', 'resolve-split-brain'],
    closes: only('bootstrap-galera', 'resolve-split-brain'),
    // One recovery takes several runs, and a cooldown would only prolong the outage.
    cooldown: none,
  },
  {members: ['resolve-split-brain'], closes: only('resolve-split-brain'), cooldown: () => 600},
  {members: ['restart-galera'], closes: only('restart-galera'), cooldown: () => 60},
  {
    members: ['replace-brick', 'settle-gluster-entry'],
    closes: only('replace-brick', 'settle-gluster-entry'),
    cooldown: none,
  },
  {
    members: ['maintenance'],
    closes: (action, {mode}) => action === 'maintenance' && mode === 'on',
    cooldown: none,
  },
  {members: ['drill'], closes: only('drill'), cooldown: none},
];

/** In a lab nobody waits, and what is broken there is broken on purpose: a drill that failed keeps nobody from the next. */
export const labCooldownSeconds = 3;
export const classesOpenInLab: readonly string[] = ['drill'];

// What earlier operations say against one that is asked for now: too soon after the last, or a bad end that nobody has looked at.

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

// acknowledge: says that somebody has looked at a run that ended badly, which opens its class again.

export const acknowledgeNeeds = ['reach'] as const;

/** No step: what counts is the line in the audit journal, with who and why, which every run leaves on every controller. */
export function planAcknowledge({input, past = []}: ActionContext<ActionInput>): PlanResult {
  const given = String(input['run'] ?? '').trim();
  const found = past.filter(({runId}) => given !== '' && runId.startsWith(given));
  const [run] = found;
  if (run === undefined || found.length > 1) {
    const open = past.filter((each) => endedBadly(each) && !isSettled(each, past)).map(({runId}) => runId);
    return refused('AcknowledgeUnknown', {run: given, open: open.join(', ') || t('none')});
  }
  if (!endedBadly(run) || isSettled(run, past)) return refused('AcknowledgeNothing', {run: run.runId});
  return {
    kind: 'plan',
    plan: {
      action: 'acknowledge',
      title: t('acknowledge run {run}: {title} ({result})', {
        run: run.runId,
        title: run.title,
        result: phraseOf(run.result),
      }),
      danger: 'disruptive',
      target: run.action,
      stages: [],
      steps: [],
      mayLose: t('Nothing. {action} is allowed again, and will start from the state that this run left behind.', {
        action: run.action,
      }),
      notes: [],
      decidedBy: {acknowledges: run.runId},
    },
  };
}

function refused<Code extends FindingCode>(code: Code, params: FindingParams<Code>): PlanResult {
  return {kind: 'refusal', findings: [asFinding({code, level: 'critical', where: 'cluster', params})]};
}
