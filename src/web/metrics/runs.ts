// The routes that list, show and cancel runs, on whichever controller started them.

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
import {callActHelper} from '../helpers/act/act-protocol.ts';
import {callerOf} from '../session/gate.ts';
import type {WebSettings} from '../settings.ts';

export type PeerRun =
  | {readonly kind: 'found'; readonly value: unknown}
  | {readonly kind: 'unknown'}
  /** The peer knows the run but refused the request. */
  | {readonly kind: 'refused'; readonly error: HpchaError}
  | {readonly kind: 'lost'};

export type RunRequest = {readonly id: string; readonly verb: 'show' | 'cancel'; readonly token: string};

/**
 * Queries another controller's metrics service about a run, with the user's token. Never rejects, so that a dead
 * controller does not hide the others' responses.
 */
export type FetchPeerRun = (
  peer: WebSettings['controllers'][number],
  question: RunRequest,
  signal: AbortSignal,
) => Promise<PeerRun>;

/** The peer's helper takes a second or two to start. */
const peerMs = 12_000;

const errorSchema = z.object({
  error: z.object({code: z.string(), where: z.string(), what: z.string(), hint: z.string().nullish()}),
});

export function peerRuns(port: number, path: string): FetchPeerRun {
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
      // The peer is unreachable or its response is invalid, so it may or may not have the run.
      return {kind: 'lost'};
    }
  };
}

const params = z.object({id: z.string().regex(/^[0-9a-f]{4,16}$/)});
/** `here` marks a request from a peer, which must not be forwarded again. */
const query = z.object({here: z.literal('1').optional()});

type RunsDeps = {readonly act?: typeof callActHelper; readonly askPeer?: FetchPeerRun};

export function serveRuns(app: WebApp, context: WebContext, reader: HostReader, deps: RunsDeps = {}): void {
  const {act = callActHelper, askPeer = peerRuns(context.service.port, context.service.path)} = deps;
  const onRequest = context.gate.requireRole('operator');
  const peers = context.settings.controllers.filter(({hostname}) => hostname !== context.settings.node);
  app.get('/runs', {onRequest}, async (request) => {
    const {token} = callerOf(request);
    const [answer, audit] = await Promise.all([
      act({ask: 'runs', token}),
      reader.read(auditTailCommand, AbortSignal.timeout(8_000)),
    ]);
    if (answer.kind !== 'runs') throw unexpected();
    return {runs: answer.runs, audit: auditEntries(audit.stdout)};
  });
  /** Searches locally and then on the peers, so that a page keeps following its run after a VIP failover. */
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
    seek(request.params.id, callerOf(request).token, request.query.here === '1', 'show'),
  );
  app.post('/runs/:id/cancel', {onRequest, schema: {params, querystring: query}}, async (request, reply) => {
    const answer = await seek(request.params.id, callerOf(request).token, request.query.here === '1', 'cancel');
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

/** Recognizes the error that `findRun` throws for an unknown run. */
function isUnknown(thrown: unknown): boolean {
  return isHpchaError(thrown) && thrown.code === 'usage' && thrown.where === 'runs';
}

function unexpected(): Error {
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
    const answer = await act({ask: 'plan', token, action: known(request.params.id), input: request.body.input});
    if (answer.kind !== 'planned') throw unexpected();
    const language = languageOf(request);
    const planned = answer.answer;
    if (planned.kind === 'refusal') return {...planned, findings: withText(planned.findings, language)};
    return {...planned, plan: {...planned.plan, notes: withText(planned.plan.notes, language)}};
  });
  app.post('/actions/:id/run', {onRequest, schema: {params: actionParams, body: runBody}}, async (request, reply) => {
    const {token} = callerOf(request);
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

/** Adds the localized text to each finding. */
function withText(findings: readonly Finding[], language: Language): readonly (Finding & {readonly what: Text})[] {
  return findings.map((finding) => ({...finding, what: findingText(finding, language)}));
}
