// Releases an orphaned lock, on purpose and by a person: never by time alone, never while its Runner gives a sign.

import {createHash} from 'node:crypto';
import {script} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {HostName} from '../../core/service.ts';
import type {HostConnection} from '../../transport/host.ts';
import {mergeAudit} from '../audit/chain.ts';
import {readAuditEnds, writeAudit} from '../audit/copies.ts';
import {commandFailed} from '../operations/contract.ts';
import {makePermit} from '../permit.ts';
import {actorText, currentActor} from '../run-request.ts';
import {clearScript, type Holder, holderText, releaseScript, span} from './see-locks.ts';

/** Rejects with `refused` while the holder is alive. Resolves to the controllers on which the lock was released. */
export async function releaseOrphan(
  holder: Holder,
  connections: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly HostName[]> {
  if (!holder.orphaned) {
    throw new HpchaError({
      code: 'refused',
      where: 'lock',
      what: `its Runner gave a sign ${span(holder.lock.beatSeconds)} ago: ${holderText(holder)}`,
      hint: `ask it to stop where it runs: hpcha-tui runs cancel ${holder.lock.record?.opId ?? ''}`.trim(),
    });
  }
  const id = holder.lock.record?.opId;
  const argv =
    id === undefined ? script('hpcha-lock-clear', clearScript) : script('hpcha-lock-release', releaseScript, id);
  const permit = makePermit('release', id ?? 'unknown');
  const mine = connections.filter(({host}) => holder.hosts.includes(host));
  for (const {host, writer} of mine) {
    const output = await writer.run(argv, permit, {timeoutMs: 10_000}, signal);
    if (output.exitCode !== 0) throw commandFailed(host, argv, output);
  }
  return mine.map(({host}) => host);
}

// What the audit journal tells of a run whose Runner was lost: nobody knows how it ended, and so its class stays closed until somebody has looked.

type Place = {
  readonly cluster: string;
  readonly state: string;
  readonly env: Readonly<Record<string, string | undefined>>;
};

/** Called when its lock has been released. A run that wrote its own line before it was lost needs none. */
export async function recordOrphan(
  {lock, hosts}: Holder,
  {cluster, state, env}: Place,
  connections: readonly HostConnection[],
): Promise<void> {
  const {record} = lock;
  if (record === null) return;
  const signal = AbortSignal.timeout(10_000);
  const known = mergeAudit(await readAuditEnds(state, cluster, connections, signal));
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
    title: record.title,
    // The lock does not say it; what is not known to be safe is not.
    danger: 'unknown',
    targets: [...hosts],
    planHash: record.planHash,
    decidedBy: {},
    result: 'unknown',
    stop: `its Runner was lost while: ${lock.doing}; its lock was released by ${actorText(currentActor(env))}`,
    counts: {unknown: 1},
    tookMs: lock.ageSeconds * 1000,
    saw: [],
    journal: createHash('sha256').update('').digest('hex'),
  };
  const mine = connections.filter(({host}) => hosts.includes(host));
  await writeAudit(body, state, mine, makePermit('release', record.opId));
}
