// One line of the audit journal: who did what, why, on what evidence, and how it ended; chained by hashes to the line before it.

import {createHash} from 'node:crypto';
import * as z from 'zod';
import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';

/** What every copy holds of an operation; the same words on the console and on every controller. */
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
  /** What was measured or proven on the way, one line each. */
  saw: z.array(z.string()),
  /** sha256 of the run's own journal on the console up to here: the evidence in full. */
  journal: z.string(),
  /** The last hash of every copy, as it was just before this line: so a copy that is rewritten is found out by the others. */
  copies: z.record(z.string(), z.string().nullable()),
});

export type AuditBody = z.output<typeof bodySchema>;

const lineSchema = bodySchema.extend({prev: z.string(), hash: z.string()});

/** A line as one copy holds it; `prev` is the hash of the line before it in that copy. */
export type AuditLine = z.output<typeof lineSchema>;

/** What the first line of a copy follows. */
export const genesis = 'genesis';

/** The hash that ties a line to the one before it: over that one's hash and all words of this one, in a fixed order. */
export function auditHash(prev: string, body: AuditBody): string {
  return createHash('sha256')
    .update(`${prev}\n${canonical(body)}`)
    .digest('hex');
}

/** The line that a copy whose last hash is `prev` gets for this operation. */
export function auditLine(prev: string | null, body: AuditBody): AuditLine {
  const before = prev ?? genesis;
  return {...body, prev: before, hash: auditHash(before, body)};
}

/** null: it is not a line of an audit journal. */
export function parseAuditLine(text: string): AuditLine | null {
  try {
    const parsed = lineSchema.safeParse(JSON.parse(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // Not JSON: whoever verifies says that the copy is damaged there.
    return null;
  }
}

function canonical(body: AuditBody): string {
  return JSON.stringify(body, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

// Finds out whether a copy of the audit journal was rewritten: by its own chain, and by what the other copies remember of it.

/** One copy as it was read: the console's or a controller's; null: it could not be read, which proves nothing about it. */
export type AuditCopy = {readonly name: string; readonly text: string | null};

export type AuditProblem = {
  readonly copy: string;
  /** Line number from 1; 0: the copy as a whole. */
  readonly line: number;
  readonly what: Text;
};

export function verifyAudit(copies: readonly AuditCopy[]): readonly AuditProblem[] {
  const chains = copies.flatMap(({name, text}) => (text === null ? [] : [{name, lines: linesOf(text)}]));
  return chains.flatMap(({name, lines}) => [...brokenChain(name, lines), ...forgotten(name, lines, chains)]);
}

type Chain = {readonly name: string; readonly lines: readonly (AuditLine | null)[]};

function linesOf(text: string): readonly (AuditLine | null)[] {
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map(parseAuditLine);
}

/** The first line of a copy may follow one that was rotated away; after it every line names the one before it. */
function brokenChain(copy: string, lines: readonly (AuditLine | null)[]): readonly AuditProblem[] {
  return lines.flatMap((line, index): readonly AuditProblem[] => {
    const at = {copy, line: index + 1};
    if (line === null) return [{...at, what: t('not a valid audit log entry')}];
    const {prev, hash, ...body} = line;
    if (auditHash(prev, body) !== hash)
      return [{...at, what: t('the entry of run {run} was modified after it was written', {run: line.opId})}];
    const before = lines.slice(0, index).findLast((each) => each !== null);
    if (before === undefined || before.hash === prev) return [];
    return [{...at, what: t('an entry before run {run} was removed or replaced', {run: line.opId})}];
  });
}

/** Another copy remembers a last line of this one that is no longer there: it was cut off or rewritten from there on. */
function forgotten(
  copy: string,
  lines: readonly (AuditLine | null)[],
  chains: readonly Chain[],
): readonly AuditProblem[] {
  const known = new Set(lines.flatMap((line) => (line === null ? [] : [line.hash, line.prev])));
  const first = lines[0];
  const since = first === undefined || first === null || first.prev === genesis ? '' : first.at;
  const missing = new Map<string, AuditProblem>();
  for (const other of chains) {
    if (other.name === copy) continue;
    for (const line of other.lines) {
      const remembered = line?.copies[copy] ?? null;
      if (line === null || remembered === null || known.has(remembered) || line.at < since) continue;
      if (!missing.has(remembered))
        missing.set(remembered, {
          copy,
          line: 0,
          what: t(
            'an entry from before run {run} is missing or was rewritten; the audit log of {other} still has its hash',
            {
              other: other.name,
              run: line.opId,
            },
          ),
        });
    }
  }
  return [...missing.values()];
}

/** All operations that any copy knows, oldest first, each once. */
export function mergeAudit(copies: readonly AuditCopy[]): readonly AuditLine[] {
  const byRun = new Map<string, AuditLine>();
  for (const {text} of copies) {
    for (const line of text === null ? [] : linesOf(text))
      if (line !== null && !byRun.has(line.opId)) byRun.set(line.opId, line);
  }
  return [...byRun.values()].sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
}
