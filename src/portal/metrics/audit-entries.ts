// The entries of the audit log as the API returns them, and one page of them.

import {type Text, translate} from '../../base/core/message.ts';
import {recognized} from '../../base/text/stored.ts';
import type {AuditLine} from '../../engine/runner/audit/chain.ts';
import type {AuditReplica} from '../../engine/runner/audit/verify.ts';
import {mergeAudit} from '../../engine/runner/audit/verify.ts';
import {containsText, firstPage} from './time-pages.ts';

const entriesPerPage = 50;

/** `targets` are the hosts that ran the steps. `target` is what the plan was about, such as a node or a job. */
export function auditEntryOf(line: AuditLine) {
  const {at, opId, operator, reason, action, danger, targets, result, counts, tookMs, stop, decidedBy} = line;
  const title: Text = recognized(line.title);
  const target = decidedBy['target'] === undefined ? null : String(decidedBy['target']);
  return {at, runId: opId, operator, reason, action, title, danger, target, targets, result, counts, tookMs, stop};
}

export type AuditPage = {
  readonly entries: readonly ReturnType<typeof auditEntryOf>[];
  readonly next: number | null;
  /** The controllers whose replica could not be read. */
  readonly unread: readonly string[];
};

type AuditQuery = {readonly before?: number | undefined; readonly text?: string | undefined};

export function auditPage(replicas: readonly AuditReplica[], {before, text}: AuditQuery): AuditPage {
  const found = mergeAudit(replicas)
    .map((line) => ({at: Date.parse(line.at), entry: auditEntryOf(line)}))
    .filter(({at}) => before === undefined || at < before)
    .filter(({entry: {title, operator, reason, action, target, runId}}) =>
      containsText([translate(title, 'en'), translate(title, 'ko'), operator, reason, action, target, runId], text),
    );
  const {records, next} = firstPage(found.reverse(), entriesPerPage);
  return {
    entries: records.map(({entry}) => entry),
    next,
    unread: replicas.filter((replica) => replica.text === null).map(({name}) => name),
  };
}
