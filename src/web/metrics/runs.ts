// Actions and runs on the pages: planned and started by the act helper, followed on whichever controller began them.

import * as z from 'zod';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import type {Finding} from '../../core/finding.ts';
import type {Language, Text} from '../../core/message.ts';
import {auditTailCommand} from '../../probes/host/commands.ts';
import {parseAuditLine} from '../../runner/audit/chain.ts';
import {formOf, forms} from '../../text/action-forms.ts';
import {findingText} from '../../text/findings.ts';
import {recognized} from '../../text/stored.ts';
import type {HostReader} from '../../transport/host.ts';
import {languageOf} from '../app/error-body.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {askAct} from '../helpers/act/act-protocol.ts';
import {askerOf} from '../session/gate.ts';
import type {WebSettings} from '../settings.ts';

// Asks another controller's metrics service about a run that was begun there, as the same person.

export type PeerRun =
  | {readonly kind: 'found'; readonly value: unknown}
  | {readonly kind: 'unknown'}
  /** It knows the run and does not do what was asked: in its own words. */
  | {readonly kind: 'refused'; readonly error: HpchaError}
  | {readonly kind: 'lost'};

export type RunQuestion = {readonly id: string; readonly verb: 'show' | 'cancel'; readonly token: string};

/** Never rejects: a controller that lost its power must not take the others' answer away. */
export type AskPeerRun = (
  peer: WebSettings['controllers'][number],
  question: RunQuestion,
  signal: AbortSignal,
) => Promise<PeerRun>;

/** A helper takes a second or two to start there. */
const peerMs = 12_000;

const errorSchema = z.object({
  error: z.object({code: z.string(), where: z.string(), what: z.string(), hint: z.string().nullish()}),
});

export function peerRuns(port: number, path: string): AskPeerRun {
  return async ({address}, {id, verb, token}, signal) => {
    const where = `http://${address}:${port}${path}/runs/${id}${verb === 'cancel' ? '/cancel' : ''}?here=1`;
    try {
      const answer = await fetch(where, {
        ...{method: verb === 'cancel' ? 'POST' : 'GET', headers: {authorization: `Bearer ${token}`}, redirect: 'error'},
        signal: AbortSignal.any([signal, AbortSignal.timeout(peerMs)]),
      });
      const body: unknown = await answer.json();
      if (answer.ok) return {kind: 'found', value: body};
      const {error} = errorSchema.parse(body);
      if (error.code === 'run-unknown') return {kind: 'unknown'};
      if (error.code !== 'refused') return {kind: 'lost'};
      const {where: location, what} = error;
      return {kind: 'refused', error: new HpchaError({code: 'refused', where: location, what})};
    } catch {
      // It could not be reached, or said nothing that can be read: whether it knows the run is not known.
      return {kind: 'lost'};
    }
  };
}

const params = z.object({id: z.string().regex(/^[0-9a-f]{4,16}$/)});
/** `here`: another controller asks; it asks all of them itself. */
const query = z.object({here: z.literal('1').optional()});

type RunsDeps = {readonly act?: typeof askAct; readonly askPeer?: AskPeerRun};

export function serveRuns(app: WebApp, context: WebContext, reader: HostReader, deps: RunsDeps = {}): void {
  const {act = askAct, askPeer = peerRuns(context.service.port, context.service.path)} = deps;
  const onRequest = context.gate.requireRole('operator');
  const peers = context.settings.controllers.filter(({hostname}) => hostname !== context.settings.node);
  app.get('/runs', {onRequest}, async (request) => {
    const {token} = askerOf(request);
    const [answer, audit] = await Promise.all([
      act({ask: 'runs', token}),
      reader.read(auditTailCommand, AbortSignal.timeout(8_000)),
    ]);
    if (answer.kind !== 'runs') throw unexpected();
    return {runs: answer.runs, audit: auditEntries(audit.stdout)};
  });
  /** Here, else on whichever other controller knows it: after a move of the address the page goes on with the same run. */
  const seek = async (id: string, token: string, here: boolean, verb: 'show' | 'cancel'): Promise<unknown> => {
    try {
      const answer = await act({ask: verb, token, runId: id});
      return answer.kind === 'shown' ? answer.run : {runId: id};
    } catch (thrown) {
      if (!isUnknown(thrown)) throw thrown;
    }
    if (here) throw new WebRefusal('run-unknown', {run: id});
    const asked = await Promise.all(peers.map((peer) => askPeer(peer, {id, verb, token}, context.signal)));
    const found = asked.find(({kind}) => kind === 'found');
    if (found?.kind === 'found') return found.value;
    const refused = asked.find(({kind}) => kind === 'refused');
    if (refused?.kind === 'refused') throw refused.error;
    const missing = peers.filter((_peer, index) => asked[index]?.kind === 'lost').map(({hostname}) => hostname);
    if (missing.length > 0) throw new WebRefusal('run-not-heard', {run: id, hosts: missing.join(', ')});
    throw new WebRefusal('run-unknown', {run: id});
  };
  app.get('/runs/:id', {onRequest, schema: {params, querystring: query}}, async (request) =>
    seek(request.params.id, askerOf(request).token, request.query.here === '1', 'show'),
  );
  app.post('/runs/:id/cancel', {onRequest, schema: {params, querystring: query}}, async (request, reply) => {
    const answer = await seek(request.params.id, askerOf(request).token, request.query.here === '1', 'cancel');
    return reply.status(202).send(answer);
  });
}

function auditEntries(text: string): readonly object[] {
  const entries = text.split('\n').flatMap((line) => {
    const entry = parseAuditLine(line);
    if (entry === null) return [];
    const {at, opId, operator, reason, action, title, danger, targets, result, counts, tookMs, stop} = entry;
    return [
      {
        at,
        runId: opId,
        operator,
        reason,
        action,
        title: recognized(title),
        danger,
        targets,
        result,
        counts,
        tookMs,
        stop,
      },
    ];
  });
  return entries.reverse();
}

/** As `findRun` says it. */
function isUnknown(thrown: unknown): boolean {
  return isHpchaError(thrown) && thrown.code === 'usage' && thrown.where === 'runs';
}

function unexpected(): Error {
  return new Error('the act helper answered another question');
}

// What operators do from the pages: the same actions, plans and confirmations as at the terminal, carried out by the act helper.

const inputSchema = z.record(z.string().max(64), z.union([z.string().max(1000), z.number(), z.boolean()]));
const planBody = z.strictObject({input: inputSchema.default({})});
const runBody = z.strictObject({
  input: inputSchema.default({}),
  planHash: z.string().min(1).max(64),
  confirm: z.string().max(200).optional(),
  reason: z.string().max(500).optional(),
});
const actionParams = z.object({id: z.string().regex(/^[a-z-]{1,40}$/)});

export function serveActions(app: WebApp, {gate}: WebContext, act: typeof askAct): void {
  const onRequest = gate.requireRole('operator');
  app.get('/actions', {onRequest}, async () => ({actions: forms}));
  app.post('/actions/:id/plan', {onRequest, schema: {params: actionParams, body: planBody}}, async (request) => {
    const {token} = askerOf(request);
    const answer = await act({ask: 'plan', token, action: known(request.params.id), input: request.body.input});
    if (answer.kind !== 'planned') throw unexpected();
    const language = languageOf(request);
    const planned = answer.answer;
    if (planned.kind === 'refusal') return {...planned, findings: worded(planned.findings, language)};
    return {...planned, plan: {...planned.plan, notes: worded(planned.plan.notes, language)}};
  });
  app.post('/actions/:id/run', {onRequest, schema: {params: actionParams, body: runBody}}, async (request, reply) => {
    const {token} = askerOf(request);
    const {input, planHash, confirm, reason} = request.body;
    const answer = await act({
      ask: 'run',
      token,
      action: known(request.params.id),
      input,
      planHash,
      ...(confirm === undefined ? {} : {confirm}),
      ...(reason === undefined ? {} : {reason}),
    });
    if (answer.kind !== 'started') throw unexpected();
    return reply.status(202).send({runId: answer.runId});
  });
}

function known(id: string): string {
  if (formOf(id) === undefined) throw new WebRefusal('not-found');
  return id;
}

/** A page shows them as they are; the codes stay beside the words. */
function worded(findings: readonly Finding[], language: Language): readonly (Finding & {readonly what: Text})[] {
  return findings.map((finding) => ({...finding, what: findingText(finding, language)}));
}
