// The messages between the Runner and the observer on a controller: one request on stdin, and one JSON line per attempt
// on stdout.

import * as z from 'zod';

/** Both sides come from the same build. An observer from another build rejects the request. */
export const observerVersion = 2;

const routeKinds = ['knock', 'web', 'sql', 'sql-vip', 'redis', 'file', 'job'] as const;

export const requestSchema = z.object({
  version: z.literal(observerVersion),
  run: z.string(),
  vip: z.string(),
  streams: z.array(
    z.object({index: z.number(), kind: z.enum(routeKinds), periodMs: z.number(), timeoutMs: z.number()}),
  ),
  account: z.object({user: z.string(), password: z.string()}),
  redis: z.object({
    mode: z.enum(['sentinel', 'cluster']),
    masterName: z.string(),
    password: z.string().nullable(),
    hosts: z.array(z.object({name: z.string(), address: z.string()})),
    asked: z.array(z.string()),
  }),
  directory: z.string(),
  /** The command that submits a held job. */
  holdJob: z.tuple([z.string()], z.string()),
  /** The observer's own log of attempts, which survives a lost connection. */
  journal: z.string(),
  /** The observer exits after this time. */
  mostMs: z.number(),
});

export type ObserverRequest = z.output<typeof requestSchema>;

/**
 * One attempt: stream index `i`, sequence number `n`, start `a`, end `b`, result `r` and reason `w`. Times are on the
 * observer's monotonic clock.
 */
const lineSchema = z.object({
  i: z.number(),
  n: z.number(),
  a: z.number(),
  b: z.number(),
  r: z.enum(['ok', 'fail', 'info']),
  w: z.string().optional(),
});

export type ObserverLine = z.output<typeof lineSchema>;

/** Returns null if the text is not an attempt. */
export function parseLine(text: string): ObserverLine | null {
  try {
    const parsed = lineSchema.safeParse(JSON.parse(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // The line is some other output. An attempt that cannot be parsed counts as not made.
    return null;
  }
}
