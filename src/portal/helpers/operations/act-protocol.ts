// The protocol between the metrics service and the act helper (one JSON line each way), and its client.

import {connect} from 'node:net';
import * as z from 'zod';
import {type ErrorCode, HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import type {EvidenceTable, Plan} from '../../../base/core/plan.ts';
import {JsonLines, writeLine} from '../../../base/system/json-lines.ts';
import type {ReportDocument} from '../../../engine/report/tables.ts';
import type {RunMeta} from '../../../engine/runner/record/run-meta.ts';
import {reportQuerySchema} from '../../app/report-query.ts';
import type {AuditPage} from '../../metrics/audit-entries.ts';
import {type Journal, journalQuery} from '../../metrics/journal-query.ts';
import {pageFields} from '../../metrics/time-pages.ts';

export const actSocketPath = '/run/hpcha/act.sock';
export const maxActRequestBytes = 64 * 1024;
export const maxActResponseBytes = 16 * 1024 * 1024;

const token = z.string().max(8192);
const runId = z.string().regex(/^[0-9a-f]{4,16}$/);
const request = {
  token,
  action: z.string().max(64),
  input: z.record(z.string().max(64), z.union([z.string().max(1000), z.number(), z.boolean()])),
};

export const actRequestSchema = z.discriminatedUnion('ask', [
  z.strictObject({ask: z.literal('plan'), ...request}),
  z.strictObject({
    ask: z.literal('run'),
    ...request,
    /** The hash of the plan that was shown. A different plan is not executed. */
    planHash: z.string().max(64),
    confirm: z.string().max(200).optional(),
    reason: z.string().max(500).optional(),
  }),
  z.strictObject({ask: z.literal('runs'), token}),
  z.strictObject({ask: z.literal('show'), token, runId}),
  z.strictObject({ask: z.literal('cancel'), token, runId}),
  z.strictObject({ask: z.literal('journal'), token, query: journalQuery}),
  z.strictObject({ask: z.literal('audit'), token, ...pageFields}),
  reportQuerySchema.extend({ask: z.literal('report'), token}),
]);

export type ActRequest = z.output<typeof actRequestSchema>;

/** How the plan must be confirmed. `terminal` means that it cannot be run from the portal. */
export type Confirmation = 'none' | 'target' | 'terminal';

export type PlanResponse =
  | {
      readonly kind: 'plan' | 'needs-evidence';
      readonly plan: Plan;
      readonly planHash: string;
      readonly confirmation: Confirmation;
      /** Why the plan cannot be run from the portal, or the purpose of an evidence plan. */
      readonly why: Text | null;
      readonly lockedBy: readonly {
        readonly hosts: readonly string[];
        readonly operator: string;
        readonly title: Text;
      }[];
    }
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]; readonly evidence?: EvidenceTable};

export type ListedRun = RunMeta & {readonly state: 'running' | 'ended' | 'gone'};

export type ActFailure = {
  readonly code: ErrorCode;
  readonly where: string;
  readonly what: Text;
  readonly hint?: Text;
};

export type ActResponse =
  | {readonly kind: 'planned'; readonly answer: PlanResponse}
  | {readonly kind: 'started'; readonly runId: string}
  | {readonly kind: 'runs'; readonly runs: readonly ListedRun[]}
  | {readonly kind: 'shown'; readonly run: object}
  | {readonly kind: 'cancelling'; readonly runId: string}
  | {readonly kind: 'report'; readonly document: ReportDocument}
  | {readonly kind: 'journal'; readonly journal: Journal}
  | {readonly kind: 'audit'; readonly page: AuditPage}
  | {readonly kind: 'error'; readonly error: ActFailure};

/** On an unhealthy cluster, evidence is collected twice before a plan is refused. */
const responseTimeoutMs = 75_000;

/** Sends one request to the local act helper. Rejects with the helper's HpchaError, `unreachable` or `timeout`. */
export async function callActHelper(
  question: ActRequest,
  path = actSocketPath,
): Promise<Exclude<ActResponse, {kind: 'error'}>> {
  const {promise, resolve, reject} = Promise.withResolvers<ActResponse>();
  const socket = connect({path});
  const lines = new JsonLines(maxActResponseBytes);
  const lost = (what: Text): void =>
    reject(new HpchaError({code: 'unreachable', where: 'act helper', what, hint: 'systemctl status hpcha-act.socket'}));
  const timer = setTimeout(
    () => reject(new HpchaError({code: 'timeout', where: 'act helper', what: 'no response in time'})),
    responseTimeoutMs,
  );
  socket.once('connect', () => writeLine(socket, question));
  socket.on('error', (error) => lost(error.message));
  socket.on('close', () => lost('the connection closed without a response'));
  socket.on('data', (chunk: Buffer) => {
    try {
      const [value] = lines.read(chunk);
      // The response comes from a local root process and is trusted.
      if (value !== undefined) resolve(value as ActResponse);
    } catch (thrown) {
      reject(toHpchaError(thrown, 'act helper'));
    }
  });
  try {
    const response = await promise;
    if (response.kind !== 'error') return response;
    const {code, where, what, hint} = response.error;
    throw new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
