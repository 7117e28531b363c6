// Reads the cluster lock: who holds it, on which controllers, since when, and whether its Runner is still alive. The
// holder's record is /run/hpcha/op.json on each locked controller.

import * as z from 'zod';
import {script} from '../../../base/core/argv.ts';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import {isText, type Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {parseAnyStored, recognized} from '../../../base/text/stored.ts';
import type {HostInspector} from '../../transport/host.ts';
import {readScript} from './lock-scripts.ts';

const lockRecordSchema = z.object({
  opId: z.string(),
  epoch: z.number(),
  action: z.string(),
  title: z.custom<Text>(isText),
  operator: z.string(),
  consoleHost: z.string(),
  reason: z.string().optional(),
  /** This time is by the console's clock and is only for display. Ages are computed with the controller's clock. */
  startedAt: z.string(),
  planHash: z.string(),
  pid: z.number(),
});

export type LockRecord = z.output<typeof lockRecordSchema>;

/** The state of the lock on one controller. */
export type LockState =
  | {readonly kind: 'free'}
  | {
      readonly kind: 'held';
      /** null if the lock is held but its record cannot be read. */
      readonly record: LockRecord | null;
      /**
       * The seconds since the lock was acquired and since the last heartbeat, by the controller's clock
       * (docs/development/services.md#locks).
       */
      readonly ageSeconds: number;
      readonly heartbeatSeconds: number;
      /** Whether the unit that holds the lock is running. */
      readonly unitActive: boolean;
      readonly doing: Text;
    };

export type LockHeld = Extract<LockState, {kind: 'held'}>;

/**
 * A Runner sends a heartbeat every five seconds. After six missed ones it is presumed dead, but its lock is not
 * released.
 */
export const unresponsiveAfterSeconds = 30;

/** A lock is orphaned if its unit has stopped or its heartbeats have ceased. Only an operator may then release it. */
export function isOrphaned(lock: LockHeld): boolean {
  return !lock.unitActive || lock.heartbeatSeconds > unresponsiveAfterSeconds;
}

/** Parses the output of lock/look.sh: `key=value` lines followed by the record. */
export function parseLock(text: string): LockState {
  if (text.trim() === 'free') return {kind: 'free'};
  const start = text.indexOf('{');
  const head = start === -1 ? text : text.slice(0, start);
  const values = new Map(
    head.split('\n').map((line) => {
      const at = line.indexOf('=');
      return [line.slice(0, at), line.slice(at + 1)] as const;
    }),
  );
  return {
    kind: 'held',
    record: start === -1 ? null : parseRecord(text.slice(start)),
    ageSeconds: Number(values.get('age') ?? '0'),
    heartbeatSeconds: Number(values.get('beat') ?? '0'),
    unitActive: values.get('unit') === 'active',
    doing: recognized(values.get('doing') ?? ''),
  };
}

function parseRecord(text: string): LockRecord | null {
  try {
    const parsed = lockRecordSchema.safeParse(parseAnyStored(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // The file is partly written or was not written by hpcha-tui. The lock is still held, but its holder is unknown.
    return null;
  }
}

export type HostLockState = {
  readonly host: HostName;
  readonly seen: LockState | {readonly kind: 'lost'; readonly error: HpchaError};
};

/**
 * Reads the lock on the given controllers concurrently. One that does not respond is reported as `lost`, never as free.
 */
export async function readLocks(
  inspectors: readonly HostInspector[],
  signal: AbortSignal,
): Promise<readonly HostLockState[]> {
  return Promise.all(
    inspectors.map(async (inspector) => {
      try {
        const output = await inspector.inspect(script('hpcha-lock-look', readScript), {timeoutMs: 10_000}, signal);
        return {host: inspector.host, seen: parseLock(output.stdout)};
      } catch (thrown) {
        return {host: inspector.host, seen: {kind: 'lost' as const, error: toHpchaError(thrown, inspector.host)}};
      }
    }),
  );
}

/** One operation that holds the lock on at least one controller. */
export type LockHolder = {readonly lock: LockHeld; readonly hosts: readonly HostName[]; readonly orphaned: boolean};

/** Groups the locks by operation. An operation is orphaned only if its lock is orphaned on all of its controllers. */
export function lockHolders(states: readonly HostLockState[]): readonly LockHolder[] {
  const found = new Map<string, {lock: LockHeld; hosts: HostName[]; orphaned: boolean}>();
  for (const {host, seen} of states) {
    if (seen.kind !== 'held') continue;
    const id = seen.record?.opId ?? `unknown on ${host}`;
    const known = found.get(id);
    if (known === undefined) found.set(id, {lock: seen, hosts: [host], orphaned: isOrphaned(seen)});
    else {
      known.hosts.push(host);
      known.orphaned = known.orphaned && isOrphaned(seen);
      if (seen.heartbeatSeconds < known.lock.heartbeatSeconds) known.lock = seen;
    }
  }
  return [...found.values()];
}

/** Describes a holder in one line: the operator, the action, the run, its age, its controllers and its last status. */
export function holderText({lock, hosts: holding}: LockHolder): Text {
  const {record, doing} = lock;
  const hosts = holding.join(', ');
  if (record === null) return t('an unidentified holder on {hosts} (its lock record cannot be read)', {hosts});
  const {operator: who, action, opId: run, startedAt: at, reason} = record;
  const about = {who, action, run, at, age: formatLockAge(lock.ageSeconds), hosts};
  const holder =
    reason === undefined
      ? t('{who}: {action}, run {run}, since {at} ({age}), on {hosts}', about)
      : t('{who}: {action}, run {run}, since {at} ({age}), reason: {reason}, on {hosts}', {...about, reason});
  return String(doing) === ''
    ? holder
    : t('{holder}; last status, {ago} ago: {doing}', {holder, ago: formatLockAge(lock.heartbeatSeconds), doing});
}

/** The error for a run that finds the cluster locked. */
export function lockedError(found: readonly LockHolder[]): HpchaError {
  const orphaned = found.length > 0 && found.every((holder) => holder.orphaned);
  const first = found[0]?.lock.record;
  const id = first?.opId ?? '';
  const who = found.map(holderText).reduce((all, one) => (all === '' ? one : t('{all}; and by {one}', {all, one})), '');
  const host = first?.consoleHost ?? t('the host that started it');
  const command = (verb: string): string => `hpcha-tui runs ${verb} ${id}`.trim();
  const age = formatLockAge(found[0]?.lock.heartbeatSeconds ?? 0);
  const text = orphaned
    ? {
        what: t('the cluster is locked by {who}. The lock is orphaned: its Runner has sent no heartbeat for {age}', {
          who,
          age,
        }),
        hint: t('check how far the run got (on {host}: {show}), then release the lock: {release}', {
          host,
          show: command('show'),
          release: command('release'),
        }),
      }
    : {
        what: t('the cluster is locked by {who}', {who}),
        hint: t('wait for that run to finish, or follow it on {host}: {command}', {host, command: command('attach')}),
      };
  return new HpchaError({code: 'locked', where: 'lock', ...text});
}

export function formatLockAge(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}
