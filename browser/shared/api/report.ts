// The API for the report of the cluster, and for a user's own usage.

import * as z from 'zod/mini';
import {type Language, languages} from '../../../src/base/core/message.ts';
import type {ReportDocument} from '../../../src/engine/report/tables.ts';
import type {ApiRequest} from './call-api.ts';

const row = z.array(z.union([z.string(), z.number(), z.null()]));

const column = z.object({
  title: z.string(),
  decimals: z.exactOptional(z.number()),
  isCharted: z.exactOptional(z.boolean()),
});

const section = z.object({
  title: z.string(),
  note: z.exactOptional(z.string()),
  columns: z.array(column),
  rows: z.array(row),
  total: z.exactOptional(row),
  isCsvOnly: z.exactOptional(z.literal(true)),
});

const report = z.object({
  language: z.enum(languages),
  title: z.string(),
  subtitle: z.string(),
  warnings: z.array(z.string()),
  sections: z.array(section),
});

export type ReportScope = 'cluster' | 'own';
type ReportQuery = {readonly from: string; readonly to: string; readonly language: Language};

export function getReport(scope: ReportScope, query: ReportQuery): ApiRequest<ReportDocument> {
  const service = scope === 'own' ? 'jobs' : 'monitoring';
  return {path: `/api/${service}/report?${new URLSearchParams(query)}`, schema: report, seconds: 65};
}
