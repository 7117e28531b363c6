// A Plan is data: dry run prints it, the confirmation shows it, the journal records it, the Runner receives it.

import {createHash} from 'node:crypto';
import type {Finding} from './finding.ts';
import {memoized} from './many.ts';
import type {Text} from './message.ts';
import type {Check, Operation} from './operation.ts';
import type {HostName} from './service.ts';

export type Danger = 'safe' | 'disruptive' | 'destructive';

/**
 * Steps of one stage run at the same time on different hosts and one after another on the same host;
 * a stage starts when the one before it has ended (but see `lane`). `rolling` finishes one host before it begins the next.
 */
export type Stage = {
  readonly id: string;
  readonly title: Text;
  readonly mode: 'parallel' | 'rolling';
  /** The phase it belongs to, 0–7, for the log copied to the controllers. Absent for other actions. */
  readonly phase?: number;
  /**
   * Neighbouring stages with lanes run side by side, lane beside lane, in order within a lane. For phases that know nothing of
   * each other: a database's state transfer has its script's fixed 10 s of sleep, in which Redis can be built.
   */
  readonly lane?: string;
  /** At most so many hosts at once (parallel only); default: `hostsAtOnce`. */
  readonly atOnce?: number;
  /**
   * Absent: done while all goes well. `always`: also after a failure or a wish to stop (flags that must not be left behind).
   * `after-failure`: only then (the way back); in a run in which all went well its steps are no steps at all.
   */
  readonly when?: 'always' | 'after-failure';
  /** A failure in a stage with a group ends only the stages of that group: scenarios that have nothing to do with each other. */
  readonly group?: string;
};

export type Step = {
  /** Unique within the plan and stable between two plans of the same state. */
  readonly id: string;
  readonly stage: string;
  readonly on: HostName;
  /** Imperative, lower case: `install packages`, `write galera.cnf`. */
  readonly title: Text;
  readonly operation: Operation;
  /** Asked again at that moment, never remembered; if one does not hold the step fails before it acts. */
  readonly before: readonly Check[];
  /** What proves that it worked; polled until `timeoutMs` is over. */
  readonly after: readonly Check[];
  /** Offered afterwards, never done by itself. */
  readonly undo?: Operation;
  /** What proves that it was taken back; absent: the operation's own look is the proof. */
  readonly undoAfter?: readonly Check[];
  /** For the operation and its `after` checks together. */
  readonly timeoutMs: number;
  /**
   * The folder that a state transfer fills. The unit prolongs its own start while it receives, so systemd alone ends the operation, and
   * `timeoutMs` counts from there.
   */
  readonly receives?: string;
};

/** What was seen, as a table: one row a candidate or a node. Shown before anything is asked; no part of the plan's hash. */
export type EvidenceTable<Cell = Text> = {
  readonly head: readonly Cell[];
  readonly rows: readonly (readonly Cell[])[];
};

export type Plan = {
  readonly action: string;
  readonly title: Text;
  readonly danger: Danger;
  /** What a disruptive or destructive confirmation must name: a host or the cluster. */
  readonly target: string;
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
  /** One sentence: what may be lost. */
  readonly mayLose: Text;
  /** What the operator should know beside the steps; warnings do not stop it. */
  readonly notes: readonly Finding[];
  readonly evidence?: EvidenceTable;
  /** Controllers that the operator attested to be off: the lock is not asked for there, and its majority is counted without them. */
  readonly without?: readonly HostName[];
  /** What is to be done next depends on what this leaves: the action is asked again, under the same confirmation. */
  readonly continues?: true;
  /** Compute nodes: a failure there ends only the steps of that machine. */
  readonly failAlone?: readonly HostName[];
  /** The facts that decided the steps, for the hash: not ids, not times, not numbers that move and change nothing. */
  readonly decidedBy: Readonly<Record<string, string | number | boolean>>;
};

/** A third answer of an action: a small safe plan that collects what is missing, after which it is asked again. */
export type PlanResult =
  | {readonly kind: 'plan'; readonly plan: Plan}
  | {readonly kind: 'needs-evidence'; readonly plan: Plan; readonly why: Text}
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]; readonly evidence?: EvidenceTable};

/**
 * Covers what a plan does and the facts that decided it. The Runner plans again under the lock and compares the hashes.
 * Titles and other texts for people are left out, so rewording one does not change the hash.
 */
export function planHash(plan: Plan): string {
  const {packed} = packPlan(plan);
  const basis = {
    action: plan.action,
    stages: plan.stages.map(({title: _title, ...stage}) => stage),
    steps: packed === undefined ? plan.steps.map(withoutTexts) : packedWithoutTexts(packed),
    decidedBy: plan.decidedBy,
  };
  return sha256(canonicalJson(basis)).slice(0, 16);
}

function withoutTexts({title: _title, ...step}: Step): object {
  if (step.operation.kind !== 'drill') return step;
  const {title: _drillTitle, unwatched = {}, ...spec} = step.operation.spec;
  return {...step, operation: {kind: 'drill', spec: {...spec, unwatched: Object.keys(unwatched).sort()}}};
}

/** Models that differ only in their title and host count as one, because titles affect how a plan is packed. */
function packedWithoutTexts({models, hosts, order}: Packed): object {
  const indexByDigest = new Map<string, number>();
  const indexOfModel = models.map((model) => {
    const digest = sha256(canonicalJson(withoutTexts(copyFor(model, ''))));
    const index = indexByDigest.get(digest) ?? indexByDigest.size;
    indexByDigest.set(digest, index);
    return index;
  });
  return {
    models: [...indexByDigest.keys()],
    hosts,
    modelOfStep: order.map(([model]) => indexOfModel[model]).join(),
    hostOfStep: order.map(([, host]) => host).join(),
  };
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value)
      .filter(([, inner]) => inner !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1));
    return `{${entries.map(([key, inner]) => `${JSON.stringify(key)}:${canonicalJson(inner)}`).join(',')}}`;
  }
  return JSON.stringify(value) ?? 'null';
}

// A large plan as it is hashed, sent and journaled: what many machines get stands in it once (docs/formats.md).

/** Some 150 machines. */
export function isLarge({steps}: Plan): boolean {
  return steps.length > 5000;
}

/** `order`: for each step the place of its model and the place of its host. */
type Packed = {
  readonly format: 2;
  readonly models: readonly Step[];
  readonly hosts: readonly HostName[];
  readonly order: readonly (readonly [number, number])[];
};
export type PackedPlan = Plan & {readonly packed?: Packed};

export const packPlan = memoized((plan: Plan): PackedPlan => {
  if (!isLarge(plan)) return plan;
  const models: Step[] = [];
  const hosts = new Map<HostName, number>();
  const modelByOperation = new Map<Operation, number>();
  const modelByName = new Map<string, number>();
  const ifMatching = (index: number | undefined, step: Step): number | undefined => {
    const model = index === undefined ? undefined : models[index];
    return model !== undefined && isCopyOf(model, step) ? index : undefined;
  };
  const findOrAddModel = (step: Step): number => {
    const name = idFor(step, '');
    const index = ifMatching(modelByName.get(name), step) ?? models.push(step) - 1;
    modelByName.set(name, index);
    modelByOperation.set(step.operation, index);
    return index;
  };
  const order = plan.steps.map((step) => {
    // Most equal steps share one operation object, which is faster to look up than the name.
    const index = ifMatching(modelByOperation.get(step.operation), step) ?? findOrAddModel(step);
    const host = hosts.get(step.on) ?? hosts.size;
    hosts.set(step.on, host);
    return [index, host] as const;
  });
  return {...plan, steps: [], packed: {format: 2, models, hosts: [...hosts.keys()], order}};
});

export function unpackPlan({packed, ...plan}: PackedPlan): Plan {
  if (packed === undefined) return plan;
  return {
    ...plan,
    steps: packed.order.flatMap(([index, host]) => {
      const model = packed.models[index];
      return model === undefined ? [] : copyFor(model, packed.hosts[host] ?? '');
    }),
  };
}

/** For `--json`. From some thousand machines on, all operations would not fit into one text: each names the first step that has it. */
export function operationJson(plan: Plan, step: Step, index: number): object {
  const {packed} = packPlan(plan);
  const model = plan.steps.length > 35_000 ? packed?.models[packed.order[index]?.[0] ?? -1] : undefined;
  return model === undefined || model.id === step.id ? step.operation : {kind: step.operation.kind, sameAs: model.id};
}

function copyFor(model: Step, on: HostName): Step {
  return {...model, on, id: idFor(model, on)};
}

function idFor(model: Step, on: HostName): string {
  return model.id.replace(`/${model.on}/`, `/${on}/`);
}

function isCopyOf(model: Step, step: Step): boolean {
  return isSame(model, step, placement) && step.id === idFor(model, step.on);
}

const placement = ['id', 'on'];

/** Equal in depth, but for the own members named in `except`. Called millions of times for a large plan. */
export function isSame(one: unknown, other: unknown, except?: readonly string[]): boolean {
  if (one === other) return true;
  if (!isObject(one) || !isObject(other)) return false;
  if (Array.isArray(one) && Array.isArray(other)) return areSame(one, other);
  let members = 0;
  for (const key in one) {
    if (one[key] !== other[key] && !except?.includes(key) && !isSame(one[key], other[key])) return false;
    members += 1;
  }
  for (const _ in other) members -= 1;
  return members === 0;
}

function areSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  for (let at = 0; at < one.length; at += 1) if (!isSame(one[at], other[at])) return false;
  return one.length === other.length;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
