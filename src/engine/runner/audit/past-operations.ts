// Reads the most recent operations from the replicas of the audit log, for the actions that depend on them.

import type {PastOperation} from '../../../base/core/past-operation.ts';
import {recognized} from '../../../base/text/stored.ts';
import type {HostConnection} from '../../transport/host.ts';
import type {AuditLine} from './chain.ts';
import {readRecentAudit} from './replicas.ts';
import {mergeAudit} from './verify.ts';

/**
 * The result is oldest first. An unreadable replica leaves no gap, because every entry is written to the majority of
 * controllers that held the lock, and no operation can start without reaching a majority.
 */
export async function pastOperations(
  state: string,
  cluster: string,
  controllers: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly PastOperation[]> {
  return mergeAudit(await readRecentAudit(state, cluster, controllers, signal)).map(toPastOperation);
}

export function toPastOperation(line: AuditLine): PastOperation {
  const {changed = 0, failed = 0, unknown = 0} = line.counts;
  return {
    runId: line.opId,
    action: line.action,
    title: recognized(line.title),
    at: Date.parse(line.at),
    result: line.result,
    stop: line.stop && recognized(line.stop),
    operator: line.operator,
    touched: changed + failed + unknown > 0,
    safe: line.danger === 'safe',
    settles: referencedRunId(line),
  };
}

/** The run that an `acknowledge` or an `undo` refers to. */
function referencedRunId({action, decidedBy}: AuditLine): string | null {
  const named = action === 'acknowledge' ? decidedBy['acknowledges'] : action === 'undo' ? decidedBy['run'] : undefined;
  return typeof named === 'string' ? named : null;
}
