// The routes that list, show and cancel runs, on whichever controller started them.

import * as z from 'zod';
import {isHpchaError} from '../../base/core/error.ts';
import {parseAuditLine} from '../../engine/runner/audit/chain.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {auditTailCommand} from '../../probes/host/commands.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {callActHelper} from '../helpers/operations/act-protocol.ts';
import {callerOf} from '../session/gate.ts';
import {unexpected} from './action-routes.ts';
import {auditEntryOf} from './audit-entries.ts';
import type {FetchPeerRun} from './peer-runs.ts';
import {pageFields} from './time-pages.ts';

const params = z.object({id: z.string().regex(/^[0-9a-f]{4,16}$/)});
/** `here` marks a request from a peer, which must not be forwarded again. */
const query = z.object({here: z.literal('1').optional()});

type RunsDeps = {readonly act?: typeof callActHelper; readonly askPeer: FetchPeerRun};

export function serveRuns(app: WebApp, context: WebContext, reader: HostReader, deps: RunsDeps): void {
  const {act = callActHelper, askPeer} = deps;
  const onRequest = context.gate.requireRole('operator');
  const peers = context.settings.controllers.filter(({hostname}) => hostname !== context.settings.node);
  app.get('/runs', {onRequest}, async (request) => {
    const {token} = callerOf(request);
    const [response, audit] = await Promise.all([
      act({ask: 'runs', token}),
      reader.read(auditTailCommand, AbortSignal.timeout(8_000)),
    ]);
    if (response.kind !== 'runs') throw unexpected();
    return {runs: response.runs, audit: auditEntries(audit.stdout)};
  });
  app.get('/audit', {onRequest, schema: {querystring: z.object(pageFields)}}, async (request) => {
    const response = await act({ask: 'audit', token: callerOf(request).token, ...request.query});
    if (response.kind !== 'audit') throw unexpected();
    return response.page;
  });
  /** Searches locally and then on the peers, so that a page keeps following its run after a VIP failover. */
  const seek = async (id: string, token: string, here: boolean, verb: 'show' | 'cancel'): Promise<unknown> => {
    try {
      const response = await act({ask: verb, token, runId: id});
      return response.kind === 'shown' ? response.run : {runId: id};
    } catch (thrown) {
      if (!isUnknown(thrown)) throw thrown;
    }
    if (here) throw new WebRefusal('run-unknown', {run: id});
    const requested = await Promise.all(peers.map((peer) => askPeer(peer, {id, verb, token}, context.signal)));
    const found = requested.find(({kind}) => kind === 'found');
    if (found?.kind === 'found') return found.value;
    const refused = requested.find(({kind}) => kind === 'refused');
    if (refused?.kind === 'refused') throw refused.error;
    const missing = peers.filter((_peer, index) => requested[index]?.kind === 'lost').map(({hostname}) => hostname);
    if (missing.length > 0) throw new WebRefusal('run-not-heard', {run: id, hosts: missing.join(', ')});
    throw new WebRefusal('run-unknown', {run: id});
  };
  app.get('/runs/:id', {onRequest, schema: {params, querystring: query}}, async (request) =>
    seek(request.params.id, callerOf(request).token, request.query.here === '1', 'show'),
  );
  app.post('/runs/:id/cancel', {onRequest, schema: {params, querystring: query}}, async (request, reply) => {
    const response = await seek(request.params.id, callerOf(request).token, request.query.here === '1', 'cancel');
    return reply.status(202).send(response);
  });
}

function auditEntries(text: string): readonly object[] {
  return text
    .split('\n')
    .flatMap((line) => parseAuditLine(line) ?? [])
    .map(auditEntryOf)
    .reverse();
}

/** Recognizes the error that `findRun` throws for an unknown run. */
function isUnknown(thrown: unknown): boolean {
  return isHpchaError(thrown) && thrown.code === 'usage' && thrown.where === 'runs';
}
