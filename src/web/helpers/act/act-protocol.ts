// What travels between metrics and the act helper, one JSON line each way, and how metrics asks.

import {connect} from 'node:net';
import * as z from 'zod';
import {type ErrorCode, HpchaError, toHpchaError} from '../../../core/error.ts';
import type {Finding} from '../../../core/finding.ts';
import type {Text} from '../../../core/message.ts';
import type {EvidenceTable, Plan} from '../../../core/plan.ts';
import type {RunMeta} from '../../../runner/record/run-directory.ts';
import {JsonLines, writeLine} from '../json-lines.ts';

export const actSocketPath = '/run/hpcha/act.sock';
export const longestActQuestion = 64 * 1024;
export const longestActAnswer = 16 * 1024 * 1024;

const token = z.string().max(8192);
const runId = z.string().regex(/^[0-9a-f]{4,16}$/);
const request = {
  token,
  action: z.string().max(64),
  input: z.record(z.string().max(64), z.union([z.string().max(1000), z.number(), z.boolean()])),
};

export const actQuestionSchema = z.discriminatedUnion('ask', [
  z.strictObject({ask: z.literal('plan'), ...request}),
  z.strictObject({
    ask: z.literal('run'),
    ...request,
    /** Of the plan that was shown: another one is not carried out. */
    planHash: z.string().max(64),
    confirm: z.string().max(200).optional(),
    reason: z.string().max(500).optional(),
  }),
  z.strictObject({ask: z.literal('runs'), token}),
  z.strictObject({ask: z.literal('show'), token, runId}),
  z.strictObject({ask: z.literal('cancel'), token, runId}),
]);

export type ActQuestion = z.output<typeof actQuestionSchema>;

/** How the plan has to be confirmed; `terminal`: not from a web page at all. */
export type Confirmation = 'none' | 'target' | 'terminal';

export type PlanAnswer =
  | {
      readonly kind: 'plan' | 'needs-evidence';
      readonly plan: Plan;
      readonly planHash: string;
      readonly confirmation: Confirmation;
      /** Why it cannot be run from here, or what an evidence plan is for. */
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

export type ActAnswer =
  | {readonly kind: 'planned'; readonly answer: PlanAnswer}
  | {readonly kind: 'started'; readonly runId: string}
  | {readonly kind: 'runs'; readonly runs: readonly ListedRun[]}
  | {readonly kind: 'shown'; readonly run: object}
  | {readonly kind: 'cancelling'; readonly runId: string}
  | {readonly kind: 'error'; readonly error: ActFailure};

// Asks the act helper of this controller: one question, one answer, one connection.

/** Evidence of a sick cluster is looked at twice before a plan is refused. */
const answerMs = 75_000;

/** Rejects with the helper's own HpchaError, or `unreachable`, `timeout`. */
export async function askAct(
  question: ActQuestion,
  path = actSocketPath,
): Promise<Exclude<ActAnswer, {kind: 'error'}>> {
  const {promise, resolve, reject} = Promise.withResolvers<ActAnswer>();
  const socket = connect({path});
  const lines = new JsonLines(longestActAnswer);
  const lost = (what: Text): void =>
    reject(new HpchaError({code: 'unreachable', where: 'act helper', what, hint: 'systemctl status hpcha-act.socket'}));
  const timer = setTimeout(
    () => reject(new HpchaError({code: 'timeout', where: 'act helper', what: 'it did not answer in time'})),
    answerMs,
  );
  socket.once('connect', () => writeLine(socket, question));
  socket.on('error', (error) => lost(error.message));
  socket.on('close', () => lost('it hung up without an answer'));
  socket.on('data', (chunk: Buffer) => {
    try {
      const [value] = lines.read(chunk);
      // Root's own words, on this machine.
      if (value !== undefined) resolve(value as ActAnswer);
    } catch (thrown) {
      reject(toHpchaError(thrown, 'act helper'));
    }
  });
  try {
    const answer = await promise;
    if (answer.kind !== 'error') return answer;
    const {code, where, what, hint} = answer.error;
    throw new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
