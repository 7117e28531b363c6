// The route for the report of the whole cluster. The act helper reads it, because the histories belong to root.

import {reportQuerySchema} from '../app/report-query.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {callActHelper} from '../helpers/operations/act-protocol.ts';
import {callerOf} from '../session/gate.ts';
import {unexpected} from './action-routes.ts';

export function serveReport(app: WebApp, {gate}: WebContext, act: typeof callActHelper): void {
  const schema = {
    summary: 'Usage, availability, incidents, drills and verified backups',
    querystring: reportQuerySchema,
  };
  app.get('/report', {onRequest: gate.requireRole('operator'), schema}, async (request) => {
    const response = await act({ask: 'report', token: callerOf(request).token, ...request.query});
    if (response.kind !== 'report') throw unexpected();
    return response.document;
  });
}
