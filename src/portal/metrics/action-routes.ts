// The routes that plan and start actions through the act helper, with the same plans and confirmations as the CLI.

import * as z from 'zod';
import type {Finding} from '../../base/core/finding.ts';
import type {Language, Text} from '../../base/core/message.ts';
import {formOf, forms} from '../../base/text/action-forms.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {languageOf} from '../app/error-body.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {callActHelper} from '../helpers/operations/act-protocol.ts';
import {callerOf} from '../session/gate.ts';

export function unexpected(): Error {
  return new Error('unexpected response from the act helper');
}

const inputSchema = z.record(z.string().max(64), z.union([z.string().max(1000), z.number(), z.boolean()]));
const planBody = z.strictObject({input: inputSchema.default({})});
const runBody = z.strictObject({
  input: inputSchema.default({}),
  planHash: z.string().min(1).max(64),
  confirm: z.string().max(200).optional(),
  reason: z.string().max(500).optional(),
});
const actionParams = z.object({id: z.string().regex(/^[a-z-]{1,40}$/)});

export function serveActions(app: WebApp, {gate}: WebContext, act: typeof callActHelper): void {
  const onRequest = gate.requireRole('operator');
  app.get('/actions', {onRequest}, async () => ({actions: forms}));
  app.post('/actions/:id/plan', {onRequest, schema: {params: actionParams, body: planBody}}, async (request) => {
    const {token} = callerOf(request);
    const response = await act({ask: 'plan', token, action: known(request.params.id), input: request.body.input});
    if (response.kind !== 'planned') throw unexpected();
    const language = languageOf(request);
    const planned = response.answer;
    if (planned.kind === 'refusal') return {...planned, findings: withText(planned.findings, language)};
    return {...planned, plan: {...planned.plan, notes: withText(planned.plan.notes, language)}};
  });
  app.post('/actions/:id/run', {onRequest, schema: {params: actionParams, body: runBody}}, async (request, reply) => {
    const {token} = callerOf(request);
    const {input, planHash, confirm, reason} = request.body;
    const response = await act({
      ask: 'run',
      token,
      action: known(request.params.id),
      input,
      planHash,
      ...(confirm === undefined ? {} : {confirm}),
      ...(reason === undefined ? {} : {reason}),
    });
    if (response.kind !== 'started') throw unexpected();
    return reply.status(202).send({runId: response.runId});
  });
}

function known(id: string): string {
  if (formOf(id) === undefined) throw new WebRefusal('not-found');
  return id;
}

/** Adds the localized text to each finding. */
function withText(findings: readonly Finding[], language: Language): readonly (Finding & {readonly what: Text})[] {
  return findings.map((finding) => ({...finding, what: findingText(finding, language)}));
}
