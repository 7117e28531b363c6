// The route for a user's disk usage. A directory that the controller has not measured is walked, so results are
// cached and few requests run at a time.

import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {Turns} from '../helpers/user/turns.ts';
import {createTtlCache} from '../metrics/ttl-cache.ts';
import {type DiskUsage, diskUsageSchema} from './disk-usage.ts';

const cacheMs = 60_000;
const maxConcurrent = 2;

export function addUsageRoute(app: WebApp, context: WebContext, ask: AsHelper): void {
  const cached = createTtlCache<DiskUsage>({ttlMs: cacheMs, maxEntries: 2000, now: context.now});
  const turns = new Turns<string>({
    canStart: (_unix, running) => running.length < maxConcurrent,
    maxWaiting: 50,
    waitMs: 20_000,
    busy: () => new WebRefusal('helper-busy', {}, {retryAfterSeconds: 10}),
  });
  app.get(
    '/usage',
    {
      onRequest: context.gate.requireUnixAccount,
      schema: {
        summary: 'The disk usage of your first root directory; with `incomplete` it is only a lower bound',
        tags: ['files'],
        response: {200: diskUsageSchema},
      },
    },
    async (request) => {
      // Other requests may share this measurement, so it is not aborted with this one.
      const whose = ask.change(request);
      return cached(whose.unix, async () => {
        const release = await turns.take(whose.unix, whose.signal);
        return ask.client.ask(whose, {kind: 'disk-usage'}, diskUsageSchema).finally(release);
      });
    },
  );
}
