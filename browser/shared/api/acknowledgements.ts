// The API for alerts and their acknowledgements, which are stored in the cluster and shared by all users.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {alertEvent} from './live-frames.ts';
import {maybe, object, type PageFilter, queryOf, string, timestamp} from './schema.ts';

const acknowledged = object({id: string, by: string, at: timestamp, comment: string});

export type Acknowledged = z.infer<typeof acknowledged>;

const path = '/api/monitoring/acknowledgements';

const alertPage = object({
  alerts: z.array(object({id: string, event: alertEvent, acknowledged: maybe(acknowledged)})),
  next: maybe(z.number()),
});

export const alertChoices = ['all', 'unacknowledged'] as const;

export function listAlerts(
  filter: PageFilter & {readonly show: (typeof alertChoices)[number]},
): ApiRequest<z.infer<typeof alertPage>> {
  return {path: `/api/monitoring/alerts?${queryOf(filter)}`, schema: alertPage};
}

export function acknowledgeAlert(id: string, comment: string): ApiRequest<Acknowledged> {
  return {path, method: 'POST', body: {id, comment}, schema: acknowledged};
}
