// The API for the controllers' systemd journals.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {maybe, object, type PageFilter, queryOf, string, timestamp} from './schema.ts';

const line = object({at: timestamp, host: string, unit: string, priority: z.number(), text: string});

/** `why` is set if that host's journal could not be read. */
const hostResult = object({host: string, why: maybe(string)});

const logs = object({
  host: string,
  lines: z.array(line),
  next: maybe(z.number()),
  hosts: z.array(hostResult),
});

export type LogLine = z.infer<typeof line>;
export type Logs = z.infer<typeof logs>;

export const logSpans = ['recent', '10min', '1h', '6h', '1d'] as const;

export type LogFilter = PageFilter & {
  readonly span: (typeof logSpans)[number];
  readonly priority: number;
  readonly host: string;
  readonly unit: string;
};

export function getLogs(filter: LogFilter): ApiRequest<Logs> {
  return {path: `/api/monitoring/logs?${queryOf(filter)}`, schema: logs, seconds: 45};
}
