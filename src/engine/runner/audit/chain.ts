// The entries of the audit log. Each records who did what, why, on which evidence and with which result, and is chained
// to the previous entry by a hash.

import {createHash} from 'node:crypto';
import * as z from 'zod';

/** The part of an entry that is identical in the console's replica and in every controller's. */
const bodySchema = z.object({
  schema: z.literal(1),
  at: z.string(),
  opId: z.string(),
  epoch: z.number(),
  cluster: z.string(),
  operator: z.string(),
  reason: z.string().nullable(),
  action: z.string(),
  title: z.string(),
  danger: z.string(),
  targets: z.array(z.string()),
  planHash: z.string(),
  decidedBy: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  result: z.string(),
  stop: z.string().nullable(),
  counts: z.record(z.string(), z.number()),
  tookMs: z.number(),
  /** Failures, verifications and measurements, one per line. */
  saw: z.array(z.string()),
  /** The SHA-256 of the run log's events up to this point. It ties the entry to the full evidence on the console. */
  journal: z.string(),
  /**
   * The last hash of every replica just before this entry. The other replicas can thus expose one that was rewritten.
   */
  copies: z.record(z.string(), z.string().nullable()),
});

export type AuditBody = z.output<typeof bodySchema>;

const lineSchema = bodySchema.extend({prev: z.string(), hash: z.string()});

/** An entry as one replica stores it. `prev` is the hash of the previous entry in that replica. */
export type AuditLine = z.output<typeof lineSchema>;

/** The value of `prev` in a replica's first entry. */
export const genesis = 'genesis';

/** Hashes the previous hash together with this entry's fields in a fixed order. */
export function auditHash(prev: string, body: AuditBody): string {
  return createHash('sha256')
    .update(`${prev}\n${canonicalJson(body)}`)
    .digest('hex');
}

/** Builds the entry for a replica whose last hash is `prev`. */
export function auditLine(prev: string | null, body: AuditBody): AuditLine {
  const before = prev ?? genesis;
  return {...body, prev: before, hash: auditHash(before, body)};
}

/** Returns null if the text is not an audit log entry. */
export function parseAuditLine(text: string): AuditLine | null {
  try {
    const parsed = lineSchema.safeParse(JSON.parse(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // The line is not JSON. Verification reports it as damaged.
    return null;
  }
}

function canonicalJson(body: AuditBody): string {
  return JSON.stringify(body, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
