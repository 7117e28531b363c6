// Acquires and releases the cluster lock. On each controller, a transient systemd unit holds the lock for the duration
// of the run. A run needs it on a majority of the controllers, so two runs can never hold it at the same time.

import {script} from '../../../base/core/argv.ts';
import {HpchaError, isHpchaError} from '../../../base/core/error.ts';
import {storedJson} from '../../../base/core/json.ts';
import {concat, joinTexts, type Text} from '../../../base/core/message.ts';
import type {Permit} from '../../../base/core/permit.ts';
import {type HostName, majorityOf} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostConnection} from '../../transport/host.ts';
import {commandFailed} from '../operations/contract.ts';
import {acquireScript, commitScript, heartbeatScript, releaseScript} from './lock-scripts.ts';
import {type LockRecord, lockedError, lockHolders, readLocks} from './read-locks.ts';

export type ClusterLock = {
  readonly hosts: readonly HostName[];
  readonly epoch: number;
  /** Sends a heartbeat to every locked controller, and returns whether this run still holds the lock. */
  readonly heartbeat: (status: Text, timeoutMs: number) => Promise<HeartbeatResult>;
  release(signal: AbortSignal): Promise<void>;
};

/**
 * `held` means that a majority has just confirmed the lock. `silent` means that no controller denied it, but too few
 * responded.
 */
export type HeartbeatResult =
  | {readonly kind: 'held' | 'silent'}
  | {readonly kind: 'taken' | 'released'; readonly why: Text};

export type LockRequest = {
  readonly record: Omit<LockRecord, 'epoch'>;
  /** All controllers in configuration order, so that two concurrent runs collide on the first one. */
  readonly controllers: readonly HostConnection[];
  /** The controllers that the plan changes. The run must not start unless all of them are locked. */
  readonly targets: readonly HostName[];
  /** Further controllers, which are down. They count for the majority, and no time is spent on contacting them. */
  readonly unreached?: readonly HostName[];
};

type Attempt =
  | {readonly kind: 'held'; readonly connection: HostConnection; readonly epoch: number}
  | {readonly kind: 'busy'; readonly connection: HostConnection}
  | {readonly kind: 'lost'; readonly connection: HostConnection; readonly error: HpchaError};

const timeoutMs = 20_000;

/** For a plan that powers all controllers on or off. None of them is up for the whole run, so none can hold a lock. */
const noLock: ClusterLock = {
  hosts: [],
  epoch: 0,
  heartbeat: async () => ({kind: 'held'}),
  release: async () => undefined,
};

/**
 * Acquires the lock on every reachable controller. Rejects with `locked`, naming the holder, if another run has it.
 * Rejects with `unreachable` unless a majority and all targets were locked. On rejection, the locks already acquired
 * are released.
 */
export async function acquireLock(request: LockRequest, permit: Permit, signal: AbortSignal): Promise<ClusterLock> {
  if (request.controllers.length === 0) return noLock;
  // A controller may hold the lock even if its response was lost, so the release goes to every controller that was
  // contacted.
  const contacted: HostConnection[] = [];
  try {
    const attempts = await acquireOnAll(request.controllers, (connection) => {
      contacted.push(connection);
      return acquireOn(connection, request.record, permit, signal);
    });
    if (attempts.some(({kind}) => kind === 'busy')) throw await describeHolderError(request, signal);
    assertEnoughLocked(request, attempts);
    const epoch = Math.max(...attempts.map((attempt) => (attempt.kind === 'held' ? attempt.epoch : 0))) + 1;
    const record = {...request.record, epoch};
    const committed = await Promise.all(attempts.map((attempt) => commit(attempt, record, permit, signal)));
    assertEnoughLocked(request, committed);
    const connections = committed.filter(({kind}) => kind === 'held').map(({connection}) => connection);
    return heldLock({connections, asked: contacted, epoch}, request, permit);
  } catch (thrown) {
    await releaseAll(contacted, request.record.opId, permit, AbortSignal.timeout(timeoutMs));
    throw thrown;
  }
}

/**
 * The first controller that responds decides between concurrent runs. The others are then asked together, because each
 * connection can take seconds. All requests end before this settles, so that none can arrive after a release.
 */
async function acquireOnAll(
  [first, ...others]: readonly HostConnection[],
  acquire: (connection: HostConnection) => Promise<Attempt>,
): Promise<readonly Attempt[]> {
  if (first === undefined) return [];
  const attempt = await acquire(first);
  if (attempt.kind === 'busy') return [attempt];
  if (attempt.kind === 'lost') return [attempt, ...(await acquireOnAll(others, acquire))];
  const pending = others.map(acquire);
  await Promise.allSettled(pending);
  return [attempt, ...(await Promise.all(pending))];
}

async function acquireOn(
  connection: HostConnection,
  record: LockRequest['record'],
  permit: Permit,
  signal: AbortSignal,
): Promise<Attempt> {
  const argv = script('hpcha-lock', acquireScript, record.opId);
  const stdin = `${storedJson({...record, epoch: 0})}\n`;
  try {
    const output = await connection.writer.run(argv, permit, {stdin, timeoutMs}, signal);
    if (output.exitCode === 0) return {kind: 'held', connection, epoch: Number(output.stdout.trim()) || 0};
    if (output.exitCode === 75) return {kind: 'busy', connection};
    throw commandFailed(connection.host, argv, output);
  } catch (thrown) {
    return failedAttempt(connection, thrown);
  }
}

/** A controller whose disk or commands fail is treated like an unreachable one, and the others decide. */
function failedAttempt(connection: HostConnection, thrown: unknown): Attempt {
  const lost = ['unreachable', 'timeout', 'auth', 'host-key', 'command'];
  if (!isHpchaError(thrown) || !lost.includes(thrown.code)) throw thrown;
  return {kind: 'lost', connection, error: thrown};
}

async function describeHolderError(request: LockRequest, signal: AbortSignal): Promise<HpchaError> {
  const states = await readLocks(
    request.controllers.map(({inspector}) => inspector),
    signal,
  );
  const others = lockHolders(states).filter((holder) => holder.lock.record?.opId !== request.record.opId);
  if (others.length > 0) return lockedError(others);
  return new HpchaError({
    code: 'locked',
    where: 'lock',
    what: t('another operation held the lock and has just finished'),
    hint: t('run the command again'),
  });
}

function voterCount({controllers, unreached = []}: LockRequest): number {
  return controllers.length + unreached.length;
}

function assertEnoughLocked(request: LockRequest, attempts: readonly Attempt[]): void {
  const {targets} = request;
  const lost = attempts.filter((attempt) => attempt.kind === 'lost');
  const majority = majorityOf(voterCount(request));
  const unlockedTargets = lost.filter(({connection}) => targets.includes(connection.host));
  if (attempts.length - lost.length >= majority && unlockedTargets.length === 0) return;
  const what = joinTexts(
    lost.map(({connection, error}) => concat`${connection.host}: ${error.what}`),
    '; ',
  );
  throw new HpchaError({
    code: 'unreachable',
    where: 'lock',
    what: t(
      'cannot acquire the cluster lock: it needs {majority} of {count} controllers, including all that the plan changes; {why}',
      {
        majority,
        count: voterCount(request),
        why: what,
      },
    ),
    hint: lost[0]?.error.hint ?? t('recover these controllers, then run the command again'),
  });
}

/** Stores the final lock record, with its epoch, on a locked controller. */
async function commit(attempt: Attempt, record: LockRecord, permit: Permit, signal: AbortSignal): Promise<Attempt> {
  if (attempt.kind !== 'held') return attempt;
  const {connection} = attempt;
  const argv = script('hpcha-lock-commit', commitScript, record.opId, String(record.epoch));
  const stdin = `${storedJson(record)}\n`;
  try {
    const output = await connection.writer.run(argv, permit, {stdin, timeoutMs}, signal);
    if (output.exitCode !== 0) throw commandFailed(connection.host, argv, output);
    return attempt;
  } catch (thrown) {
    return failedAttempt(connection, thrown);
  }
}

type AcquiredLock = {
  readonly connections: readonly HostConnection[];
  readonly asked: readonly HostConnection[];
  readonly epoch: number;
};

function heldLock({connections, asked, epoch}: AcquiredLock, request: LockRequest, permit: Permit): ClusterLock {
  const {record} = request;
  const majority = majorityOf(voterCount(request));
  return {
    hosts: connections.map(({host}) => host),
    epoch,
    async heartbeat(status, timeoutMs) {
      const replies = await Promise.all(
        connections.map((each) => heartbeatOn(each, record.opId, status, permit, timeoutMs)),
      );
      const stolen = connections.filter((_each, index) => replies[index] === 'stolen').map(({host}) => host);
      if (stolen.length > 0)
        return {kind: 'taken', why: t('another operation has taken the lock on {hosts}', {hosts: stolen.join(', ')})};
      // A controller that was powered off restarts without the lock. An unresponsive one may still hold it.
      if (replies.filter((reply) => reply !== 'gone').length < majority)
        return {kind: 'released', why: t('the lock was released on a majority of the controllers')};
      return {kind: replies.filter((reply) => reply === 'held').length >= majority ? 'held' : 'silent'};
    },
    release: (signal) => releaseAll(asked, record.opId, permit, signal),
  };
}

async function heartbeatOn(
  connection: HostConnection,
  opId: string,
  status: Text,
  permit: Permit,
  timeoutMs: number,
): Promise<'held' | 'gone' | 'stolen' | 'silent'> {
  const options = {stdin: `${status}\n`, timeoutMs};
  const signal = AbortSignal.timeout(timeoutMs + 500);
  try {
    const output = await connection.writer.run(
      script('hpcha-lock-beat', heartbeatScript, opId),
      permit,
      options,
      signal,
    );
    const printed = output.stdout.trim();
    return printed === 'held' || printed === 'gone' || printed === 'stolen' ? printed : 'silent';
  } catch (thrown) {
    // An unreachable controller is a problem for the step that needs it, not for the lock.
    if (!isHpchaError(thrown)) throw thrown;
    return 'silent';
  }
}

/**
 * This is best effort. An unreachable controller keeps its lock, which shows as orphaned until an operator releases it.
 */
async function releaseAll(
  connections: readonly HostConnection[],
  opId: string,
  permit: Permit,
  signal: AbortSignal,
): Promise<void> {
  const argv = script('hpcha-lock-release', releaseScript, opId);
  await Promise.allSettled(connections.map(({writer}) => writer.run(argv, permit, {timeoutMs: 10_000}, signal)));
}
