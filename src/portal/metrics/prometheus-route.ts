// The `/metrics` route that Prometheus scrapes.

import type {WebApp, WebContext} from '../app/web-app.ts';
import type {InternalSnapshot} from '../realtime/serve-internal.ts';
import {createMemo} from './memo.ts';
import type {SnapshotSource} from './snapshot-source.ts';
import {metricsText} from './write-metrics.ts';

/** The local Prometheus scrapes without a token, directly over loopback. Any other client needs the operator role. */
export function servePrometheus(app: WebApp, {gate, now}: Pick<WebContext, 'gate' | 'now'>, ask: SnapshotSource): void {
  const asOperator = gate.requireRole('operator');
  const once = createMemo<InternalSnapshot, ReturnType<typeof metricsText>>();
  app.get(
    '/metrics',
    {
      config: {rateLimit: false},
      onRequest: async (request) => {
        const from = request.socket.remoteAddress ?? '';
        const isOwn = (from === '127.0.0.1' || from === '::1') && request.headers['x-forwarded-for'] === undefined;
        if (!isOwn) await asOperator(request);
      },
    },
    async (_request, reply) => {
      // An unreachable realtime service is reported as hpcha_up 0.
      const newest = await ask().catch(() => undefined);
      const {text, type} = await (newest === undefined
        ? metricsText(undefined, now())
        : once(newest, 'text', () => metricsText(newest, now())));
      return reply.header('content-type', type).send(Buffer.from(text));
    },
  );
}
