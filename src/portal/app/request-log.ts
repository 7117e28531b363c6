// Logs the requests of a web service.

import type {FastifyInstance} from 'fastify';
import {isSafeMethod} from '../session/cookies.ts';
import {callerIfAny} from '../session/gate.ts';
import type {WebLog} from './web-log.ts';

/**
 * Fast, successful reads are not logged, and nginx has its own access log. Under load, 200 lines a second pushed the
 * useful entries out of the systemd journal within minutes, and woke every process that followed it.
 */
const slowMs = 1000;
/** Controllers call these routes on each other every second. */
const internal = /^\/internal\//;

export function logRequests(app: FastifyInstance, log: WebLog): void {
  app.addHook('onResponse', async (request, reply) => {
    const route = request.routeOptions.url ?? '-';
    const failed = reply.statusCode >= 400;
    const isRead = isSafeMethod(request.method) && reply.elapsedTime < slowMs;
    if (!failed && (isRead || internal.test(route))) return;
    const asker = callerIfAny(request);
    log(reply.statusCode >= 500 ? 'warning' : 'info', 'request', {
      id: request.id,
      method: request.method,
      route,
      status: reply.statusCode,
      ms: Math.round(reply.elapsedTime * 10) / 10,
      from: request.ip,
      ...(asker === undefined ? {} : {user: asker.claims.name, via: asker.via}),
    });
  });
}
