// Which alerts were seen, by whom and with which words: the cluster's, not this browser's.

import * as z from 'zod/mini';
import type {Question} from './ask.ts';
import {object, string, timestamp} from './schema.ts';

const acknowledged = object({id: string, by: string, at: timestamp, comment: string});

export type Acknowledged = z.infer<typeof acknowledged>;

const path = '/api/monitoring/acknowledgements';

export function askAcknowledged(): Question<readonly Acknowledged[]> {
  return {path, schema: z.array(acknowledged)};
}

export function sayAcknowledged(id: string, comment: string): Question<Acknowledged> {
  return {path, method: 'POST', body: {id, comment}, schema: acknowledged};
}
