// The routes for the cluster status and its findings. It also registers the history and Prometheus routes.

import * as z from 'zod';
import type {Language} from '../../base/core/message.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {languageOf} from '../app/error-body.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {statusOf} from '../realtime/status-channel.ts';
import {callerOf} from '../session/gate.ts';
import {serveHistory} from './history-routes.ts';
import {jsonBytes, sendJson} from './json-reply.ts';
import {createMemo} from './memo.ts';
import {servePrometheus} from './prometheus-route.ts';
import type {SnapshotSource} from './snapshot-source.ts';

export function serveStatus(app: WebApp, context: WebContext, ask: SnapshotSource): void {
  const {gate, settings, now} = context;
  // All clients share one assessment, so it is serialized once for each view and language.
  const once = createMemo<Judgement, Buffer>();
  app.get('/status', {onRequest: gate.requireUser}, async (request, reply) => {
    const view = callerOf(request).claims.role === 'user' ? 'plain' : 'full';
    const {judgement} = await ask();
    return sendJson(
      reply,
      once(judgement, `status ${view}`, () => jsonBytes(statusOf(judgement, view))),
    );
  });
  const level = z.object({level: z.enum(['warning', 'critical', 'unknown', 'info']).optional()});
  app.get('/findings', {onRequest: gate.requireUser, schema: {querystring: level}}, async (request, reply) => {
    const requested = {
      level: request.query.level,
      language: languageOf(request),
      evidence: callerOf(request).claims.role !== 'user',
    };
    const {judgement} = await ask();
    return sendJson(
      reply,
      once(judgement, `findings ${JSON.stringify(requested)}`, () => jsonBytes(findingsOf(judgement, requested))),
    );
  });
  serveHistory(app, {gate, settings, now});
  servePrometheus(app, {gate, now}, ask);
}

function findingsOf(
  judgement: Judgement,
  requested: {readonly level: string | undefined; readonly language: Language; readonly evidence: boolean},
): object {
  const findings = judgement.findings
    .filter((finding) => requested.level === undefined || finding.level === requested.level)
    .map(({evidence, ...finding}) => ({
      ...finding,
      what: findingText(finding, requested.language),
      ...(requested.evidence && evidence !== undefined ? {evidence} : {}),
    }));
  return {at: new Date(judgement.at).toISOString(), verdict: judgement.level, findings};
}
