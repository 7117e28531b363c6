// The route that lists the alerts of the last 30 days with their acknowledgements, filtered and in pages.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {StoredEvent} from '../realtime/event-store.ts';
import {type Acknowledgements, refuseIfUnavailable, ttlSeconds} from './acknowledgements.ts';
import {containsText, firstPage, pageFields} from './time-pages.ts';

const alertsPerPage = 50;
const querystring = z.object({...pageFields, show: z.enum(['unacknowledged', 'all']).default('all')});

export function serveAlerts(
  app: WebApp,
  {gate, now}: WebContext,
  raised: () => Promise<readonly StoredEvent[]>,
  acknowledgements: Acknowledgements,
): void {
  app.get('/alerts', {onRequest: gate.requireUser, schema: {querystring}}, async (request) => {
    const {before = Number.POSITIVE_INFINITY, text, show} = request.query;
    const [events, acknowledged] = await refuseIfUnavailable(() => Promise.all([raised(), acknowledgements.list()]));
    const byId = new Map(acknowledged.map((one) => [one.id, one]));
    const alerts = events
      .map(({id, event}) => ({id, at: event.at, event, acknowledged: byId.get(id) ?? null}))
      // The acknowledgement of an older alert may have expired.
      .filter(({at}) => at < before && now() - at < ttlSeconds * 1000)
      .filter((alert) => show === 'all' || alert.acknowledged === null)
      .filter(({event}) => event.kind === 'alert' && containsText([event.code, event.where, event.what], text))
      .sort((a, b) => b.at - a.at);
    const {records, next} = firstPage(alerts, alertsPerPage);
    return {alerts: records, next};
  });
}
