// Lines of the controllers' journals, and whose could not be read.

import * as z from 'zod/mini';
import type {Question} from './ask.ts';
import {maybe, object, string, timestamp} from './schema.ts';

const line = object({at: timestamp, host: string, unit: string, priority: z.number(), text: string});

/** `why`: that one's journal could not be read. */
const heard = object({host: string, why: maybe(string)});

const logs = object({host: string, lines: z.array(line), cut: z._default(z.boolean(), false), hosts: z.array(heard)});

export type LogLine = z.infer<typeof line>;
export type Logs = z.infer<typeof logs>;

export const logSpans = ['recent', '10min', '1h', '6h', '1d'] as const;

export type LogFilter = {readonly span: (typeof logSpans)[number]; readonly priority: number; readonly host: string};

export function askLogs({span, priority, host}: LogFilter): Question<Logs> {
  return {
    path: `/api/monitoring/logs?${new URLSearchParams({host, span, priority: String(priority)})}`,
    schema: logs,
    seconds: 30,
  };
}
