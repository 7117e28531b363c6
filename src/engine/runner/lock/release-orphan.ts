// Releases an orphaned cluster lock and records that in the audit log. A lock never expires, and it is never released
// while its Runner sends heartbeats.

import {createHash} from 'node:crypto';
import {script} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostConnection} from '../../transport/host.ts';
import {actorText, currentActor} from '../actor.ts';
import {readRecentAudit, writeAudit} from '../audit/replicas.ts';
import {mergeAudit} from '../audit/verify.ts';
import {commandFailed} from '../operations/contract.ts';
import {makePermit} from '../permit.ts';
import {clearScript, releaseScript} from './lock-scripts.ts';
import {formatLockAge, holderText, type LockHolder} from './read-locks.ts';

/** Returns the controllers on which the lock was released. Rejects with `refused` while the holder is alive. */
export async function releaseOrphan(
  holder: LockHolder,
  connections: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly HostName[]> {
  if (!holder.orphaned) {
    throw new HpchaError({
      code: 'refused',
      where: 'lock',
      what: t('the lock is in use; its Runner sent a heartbeat {ago} ago: {who}', {
        ago: formatLockAge(holder.lock.heartbeatSeconds),
        who: holderText(holder),
      }),
      hint: t('cancel the run on the host that started it: {command}', {
        command: `hpcha-tui runs cancel ${holder.lock.record?.opId ?? ''}`.trim(),
      }),
    });
  }
  const id = holder.lock.record?.opId;
  const argv =
    id === undefined ? script('hpcha-lock-clear', clearScript) : script('hpcha-lock-release', releaseScript, id);
  const permit = makePermit('release', id ?? 'unknown');
  const lockedConnections = connections.filter(({host}) => holder.hosts.includes(host));
  for (const {host, writer} of lockedConnections) {
    const output = await writer.run(argv, permit, {timeoutMs: 10_000}, signal);
    if (output.exitCode !== 0) throw commandFailed(host, argv, output);
  }
  return lockedConnections.map(({host}) => host);
}

type AuditLocation = {
  readonly cluster: string;
  readonly state: string;
  readonly env: Readonly<Record<string, string | undefined>>;
};

/**
 * Called after an orphaned lock was released. It records the run with an unknown result, so that the same kind of
 * operation is refused until an operator acknowledges it. A run that wrote its own entry before it died needs none.
 */
export async function recordOrphan(
  {lock, hosts}: LockHolder,
  {cluster, state, env}: AuditLocation,
  connections: readonly HostConnection[],
): Promise<void> {
  const {record} = lock;
  if (record === null) return;
  const signal = AbortSignal.timeout(10_000);
  const known = mergeAudit(await readRecentAudit(state, cluster, connections, signal));
  if (known.some(({opId}) => opId === record.opId)) return;
  const body = {
    schema: 1 as const,
    at: new Date().toISOString(),
    opId: record.opId,
    epoch: record.epoch,
    cluster,
    operator: record.operator,
    reason: record.reason ?? null,
    action: record.action,
    title: String(record.title),
    // The lock record has no danger level, and an operation that is not known to be safe is treated as unsafe.
    danger: 'unknown',
    targets: [...hosts],
    planHash: record.planHash,
    decidedBy: {},
    result: 'unknown',
    stop: t('the Runner was lost (last status: {doing}); its lock was released by {who}', {
      doing: lock.doing,
      who: actorText(currentActor(env)),
    }).en,
    counts: {unknown: 1},
    tookMs: lock.ageSeconds * 1000,
    saw: [],
    journal: createHash('sha256').update('').digest('hex'),
  };
  const lockedConnections = connections.filter(({host}) => hosts.includes(host));
  await writeAudit(body, state, lockedConnections, makePermit('release', record.opId));
}
