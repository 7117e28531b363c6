// The schema of the cluster status on the WebSocket. It is the same as that of `status --json` (schema 1).

import * as z from 'zod/mini';
import type {CellLevel, FindingLevel, Level} from '../../../src/base/core/level.ts';
import {fact, maybe, object, param, record, type Schema, string, text, timestamp} from './schema.ts';

const level = z.enum(['ok', 'warning', 'critical', 'unknown'] satisfies Level[]);
const cellLevel = z.enum(['ok', 'warning', 'critical', 'unknown', 'none'] satisfies CellLevel[]);
const findingLevel = z.enum(['ok', 'warning', 'critical', 'unknown', 'info'] satisfies FindingLevel[]);
const readingKind = z.enum(['none', 'seen', 'lost']);

type Facts = Readonly<Record<string, string | number | boolean | null>>;

const facts: Schema<Facts> = z._default(record(fact), {});

const cell = object({
  reading: readingKind,
  verdict: cellLevel,
  word: text,
  at: z.nullable(timestamp),
  facts: record(fact),
});

const service = object({
  verdict: cellLevel,
  line: text,
  facts,
  controllers: record(cell),
});

export const finding = object({
  code: string,
  level: findingLevel,
  where: string,
  service: maybe(string),
  what: string,
  evidence: z._default(string, ''),
  remedy: maybe(string),
  params: z._default(record(param), {}),
  heads: maybe(string),
  follows: maybe(string),
  story: maybe(object({en: string, ko: string})),
});

export const status = object({
  cluster: string,
  at: timestamp,
  verdict: level,
  tolerance: record(z.nullable(z.number())),
  vip: object({address: string, owners: z.array(string)}),
  controllers: record(object({address: string, reach: readingKind, confirmed_lost: z._default(z.boolean(), false)})),
  services: record(service),
  findings: z.array(finding),
});

export type Status = z.infer<typeof status>;
export type ServiceStatus = z.infer<typeof service>;
export type CellStatus = z.infer<typeof cell>;
export type FindingStatus = z.infer<typeof finding>;
