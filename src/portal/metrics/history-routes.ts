// The routes that serve metric history from Prometheus to the portal's charts.

import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {jsonBytes, sendJson} from './json-reply.ts';
import {metrics} from './metric-table.ts';
import {historyQuery, queryHistory, toRangeQuery} from './query-history.ts';
import {createTtlCache} from './ttl-cache.ts';

/** The number of cached Prometheus responses. A chart with many series takes several megabytes. */
const maxCharts = 16;
/** This is a third of the scrape interval. */
const chartMs = 5_000;

export function serveHistory(app: WebApp, {gate, settings, now}: Pick<WebContext, 'gate' | 'settings' | 'now'>): void {
  const cachedChart = createTtlCache<Buffer>({ttlMs: chartMs, maxEntries: maxCharts, now});
  app.get('/history', {onRequest: gate.requireUser, schema: {querystring: historyQuery}}, async (request, reply) => {
    if (settings.prometheus === null) throw new WebRefusal('history-off');
    const {url} = settings.prometheus;
    const question = toRangeQuery(request.query);
    const response = await cachedChart(JSON.stringify(question), async () =>
      jsonBytes(await queryHistory(question, {url, node: settings.node})),
    );
    return sendJson(reply, response);
  });
  app.get('/history/metrics', {onRequest: gate.requireUser}, async () => ({
    kept: settings.prometheus !== null,
    metrics: metrics.map(({name, help, type, labels}) => ({name, help, type, labels})),
  }));
}
