// Verifies and merges the replicas of the audit log. Tampering shows in a replica's own hash chain, or in the hashes
// that the other replicas recorded for it.

import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {type AuditLine, auditHash, genesis, parseAuditLine} from './chain.ts';

/**
 * The console's or a controller's replica. `text` is null if it could not be read, which is no evidence of tampering.
 */
export type AuditReplica = {readonly name: string; readonly text: string | null};

export type AuditProblem = {
  readonly copy: string;
  /** The line number, starting at 1. It is 0 for a problem of the whole replica. */
  readonly line: number;
  readonly what: Text;
};

export function verifyAudit(replicas: readonly AuditReplica[]): readonly AuditProblem[] {
  const chains = replicas.flatMap(({name, text}) => (text === null ? [] : [{name, lines: parseEntries(text)}]));
  return chains.flatMap(({name, lines}) => [
    ...findChainBreaks(name, lines),
    ...findMissingEntries(name, lines, chains),
  ]);
}

type Chain = {readonly name: string; readonly lines: readonly (AuditLine | null)[]};

function parseEntries(text: string): readonly (AuditLine | null)[] {
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map(parseAuditLine);
}

/** Every entry must refer to the one before it. Only the first may refer to an entry that was rotated away. */
function findChainBreaks(replica: string, lines: readonly (AuditLine | null)[]): readonly AuditProblem[] {
  return lines.flatMap((line, index): readonly AuditProblem[] => {
    const at = {copy: replica, line: index + 1};
    if (line === null) return [{...at, what: t('not a valid audit log entry')}];
    const {prev, hash, ...body} = line;
    if (auditHash(prev, body) !== hash)
      return [{...at, what: t('the entry of run {run} was modified after it was written', {run: line.opId})}];
    const before = entryBefore(lines, index);
    if (before === undefined || before.hash === prev) return [];
    return [{...at, what: t('an entry before run {run} was removed or replaced', {run: line.opId})}];
  });
}

function entryBefore(lines: readonly (AuditLine | null)[], index: number): AuditLine | undefined {
  let earlier = index - 1;
  while (lines[earlier] === null) earlier -= 1;
  return lines[earlier] ?? undefined;
}

/**
 * Finds hashes that another replica recorded for this one, but that it no longer contains. It was then truncated or
 * rewritten.
 */
function findMissingEntries(
  replica: string,
  lines: readonly (AuditLine | null)[],
  chains: readonly Chain[],
): readonly AuditProblem[] {
  const known = new Set(lines.flatMap((line) => (line === null ? [] : [line.hash, line.prev])));
  const first = lines[0];
  const since = first === undefined || first === null || first.prev === genesis ? '' : first.at;
  const missing = new Map<string, AuditProblem>();
  for (const other of chains) {
    if (other.name === replica) continue;
    for (const line of other.lines) {
      const recordedHash = line?.copies[replica] ?? null;
      if (line === null || recordedHash === null || known.has(recordedHash) || line.at < since) continue;
      if (!missing.has(recordedHash))
        missing.set(recordedHash, {
          copy: replica,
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

/** The entries of all replicas without duplicates, oldest first. */
export function mergeAudit(replicas: readonly AuditReplica[]): readonly AuditLine[] {
  const byRun = new Map<string, AuditLine>();
  for (const {text} of replicas) {
    for (const line of text === null ? [] : parseEntries(text))
      if (line !== null && !byRun.has(line.opId)) byRun.set(line.opId, line);
  }
  return [...byRun.values()].sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
}
