// The API for listing, planning and starting actions. They are the same actions as in the CLI.

import * as z from 'zod/mini';
import type {FieldKind} from '../../../src/base/core/action-form.ts';
import {isRecord} from '../../../src/base/core/json.ts';
import type {FindingLevel} from '../../../src/base/core/level.ts';
import type {Danger} from '../../../src/base/core/plan.ts';
import type {ApiRequest} from './call-api.ts';
import {maybe, object, param, record, type Schema, string, text} from './schema.ts';

const message = object({en: string, ko: string});
const danger = z.enum(['safe', 'disruptive', 'destructive'] satisfies Danger[]);

const field = object({
  name: string,
  kind: z.enum(['controller', 'node', 'service', 'choice', 'flag', 'text', 'number'] satisfies FieldKind[]),
  title: message,
  required: z._default(z.boolean(), false),
  requiredIn: z._default(z.array(string), []),
  choices: maybe(z.array(string)),
  inMode: maybe(string),
});

const offer = object({
  id: string,
  title: message,
  explain: message,
  danger,
  services: z._default(z.array(string), []),
  fields: z._default(z.array(field), []),
});

export type ActionInfo = z.infer<typeof offer>;
export type ActionField = z.infer<typeof field>;

/** A finding of a plan. Its text comes from the portal's message catalog. */
const planFinding = object({
  code: string,
  level: z.enum(['ok', 'warning', 'critical', 'unknown', 'info'] satisfies FindingLevel[]),
  where: string,
  service: maybe(string),
  params: z._default(record(param), {}),
  evidence: maybe(object({command: string, raw: string})),
  remedy: maybe(string),
});

export type PlanFinding = z.infer<typeof planFinding>;

const check = object({name: string, on: maybe(string), args: z._default(record(z.unknown()), {})});

const step = object({
  id: string,
  stage: string,
  on: string,
  title: text,
  operation: z.optional(z.unknown()),
  before: z._default(z.array(check), []),
  after: z._default(z.array(check), []),
});

const evidence = object({head: z.array(text), rows: z.array(z.array(text))});

const plan = object({
  action: string,
  title: text,
  danger,
  target: string,
  stages: z.array(object({id: string, title: text, mode: string})),
  steps: z.array(step),
  mayLose: text,
  notes: z._default(z.array(planFinding), []),
  evidence: maybe(evidence),
});

export type ShownPlan = z.infer<typeof plan>;
export type ShownStep = z.infer<typeof step>;
export type ShownEvidence = z.infer<typeof evidence>;

const planned = object({
  kind: z.enum(['plan', 'needs-evidence']),
  plan,
  planHash: string,
  /** `target` requires typing the target's name and a reason. `terminal` cannot be run from the portal. */
  confirmation: z.enum(['none', 'target', 'terminal']),
  why: z.nullable(text),
  lockedBy: z._default(z.array(object({hosts: z.array(string), operator: string, title: text})), []),
});

const refused = object({kind: z.enum(['refusal']), findings: z.array(planFinding), evidence: maybe(evidence)});

export type Planned = z.infer<typeof planned>;
export type PlanResponse = Planned | z.infer<typeof refused>;

const planResponse: Schema<PlanResponse> = z.union([refused, planned]);

export type ActionInput = Readonly<Record<string, string | number | boolean>>;

export function listActions(): ApiRequest<readonly ActionInfo[]> {
  return {path: '/api/monitoring/actions', schema: listIn('actions', offer)};
}

/** Evidence is collected twice before a plan is refused, so this can take more than a minute. */
export function planAction(id: string, input: ActionInput): ApiRequest<PlanResponse> {
  const path = `/api/monitoring/actions/${encodeURIComponent(id)}/plan`;
  return {path, method: 'POST', body: {input}, schema: planResponse, seconds: 90};
}

export type Confirmed = {readonly planHash: string; readonly confirm?: string; readonly reason?: string};

export function runPlan(id: string, input: ActionInput, confirmed: Confirmed): ApiRequest<{readonly runId: string}> {
  const path = `/api/monitoring/actions/${encodeURIComponent(id)}/run`;
  return {path, method: 'POST', body: {input, ...confirmed}, schema: object({runId: string}), seconds: 90};
}

/** Accepts a bare array, or an object that has the array under `name`. */
function listIn<T>(name: string, schema: Schema<T>): Schema<readonly T[]> {
  return z.pipe(
    z.transform((value) => (isRecord(value) ? value[name] : value)),
    z.array(schema),
  );
}
