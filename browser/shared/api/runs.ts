// The API for the list of runs and for the steps of one run.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, maybe, object, type PageFilter, queryOf, string, text, timestamp} from './schema.ts';

const listed = object({
  runId: string,
  action: string,
  title: text,
  user: z._default(string, ''),
  console: z._default(string, ''),
  reason: maybe(string),
  startedAt: timestamp,
  endedAt: maybe(timestamp),
  result: maybe(string),
  /** `gone` means that the Runner exited without recording a result. */
  state: z.enum(['running', 'ended', 'gone']),
});

const runStep = object({
  id: string,
  on: string,
  title: text,
  stage: string,
  operation: z.optional(z.unknown()),
  result: string,
  tookMs: maybe(z.number()),
  diff: maybe(string),
  saw: maybe(text),
});

const shown = object({
  runId: string,
  action: maybe(string),
  title: maybe(text),
  result: maybe(string),
  counts: object({
    changed: z.number(),
    unchanged: z.number(),
    failed: z.number(),
    unknown: z._default(z.number(), 0),
    skipped: z._default(z.number(), 0),
  }),
  steps: z.array(runStep),
  account: maybe(text),
  stop: maybe(object({what: text, hint: maybe(text)})),
  state: z.enum(['running', 'ended', 'gone']),
  meta: object({
    user: z._default(string, ''),
    console: z._default(string, ''),
    reason: maybe(string),
    startedAt: timestamp,
    endedAt: maybe(timestamp),
  }),
});

export type ListedRun = z.infer<typeof listed>;
export type ShownRun = z.infer<typeof shown>;
export type RunStep = z.infer<typeof runStep>;

const auditEntry = object({
  at: timestamp,
  runId: string,
  operator: string,
  reason: maybe(string),
  title: text,
  target: maybe(string),
  targets: z._default(z.array(string), []),
  result: string,
  tookMs: maybe(z.number()),
});

const runs = object({
  /** The runs started from the portal on this controller. */
  runs: z.array(listed),
});

export type AuditEntry = z.infer<typeof auditEntry>;
export type Runs = z.infer<typeof runs>;

export function listRuns(): ApiRequest<Runs> {
  return {path: '/api/monitoring/runs', schema: runs};
}

/** `unread` names the controllers whose replica could not be read. */
const auditPage = object({entries: z.array(auditEntry), next: maybe(z.number()), unread: z.array(string)});

export function listAudit(filter: PageFilter): ApiRequest<z.infer<typeof auditPage>> {
  return {path: `/api/monitoring/audit?${queryOf(filter)}`, schema: auditPage, seconds: 80};
}

export function getRun(id: string): ApiRequest<ShownRun> {
  return {path: `/api/monitoring/runs/${encodeURIComponent(id)}`, schema: shown};
}

export function cancelRun(id: string): ApiRequest<null> {
  const path = `/api/monitoring/runs/${encodeURIComponent(id)}/cancel`;
  return {path, method: 'POST', body: {}, schema: ignoredBody};
}
