// The API for alert acknowledgements, which are stored in the cluster and shared by all users.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {object, string, timestamp} from './schema.ts';

const acknowledged = object({id: string, by: string, at: timestamp, comment: string});

export type Acknowledged = z.infer<typeof acknowledged>;

const path = '/api/monitoring/acknowledgements';

export function listAcknowledgements(): ApiRequest<readonly Acknowledged[]> {
  return {path, schema: z.array(acknowledged)};
}

export function acknowledgeAlert(id: string, comment: string): ApiRequest<Acknowledged> {
  return {path, method: 'POST', body: {id, comment}, schema: acknowledged};
}
