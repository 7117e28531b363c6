// Who holds the lock, on which controllers, since when, and whether anybody is still behind it.

import * as z from 'zod';
import {script} from '../../core/argv.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import {isText, type Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {parseAnyStored, recognized} from '../../text/stored.ts';
import type {HostInspector} from '../../transport/host.ts';
import {readScript} from './lock-scripts.ts';

const opSchema = z.object({
  opId: z.string(),
  epoch: z.number(),
  action: z.string(),
  title: z.custom<Text>(isText),
  operator: z.string(),
  consoleHost: z.string(),
  reason: z.string().optional(),
  /** On the console's clock, for showing; ages are computed by the controller's. */
  startedAt: z.string(),
  planHash: z.string(),
  pid: z.number(),
});

export type OpRecord = z.output<typeof opSchema>;

/** One controller's lock as it was seen there. */
export type LockSeen =
  | {readonly kind: 'free'}
  | {
      readonly kind: 'held';
      /** null: something holds it, but what it says about itself cannot be read. */
      readonly record: OpRecord | null;
      /** Seconds on the controller's own clock (docs/services.md#locks): since it was taken, since the Runner's last sign. */
      readonly ageSeconds: number;
      readonly heartbeatSeconds: number;
      /** Whether the unit that holds it is running. */
      readonly unitActive: boolean;
      readonly doing: Text;
    };

export type LockHeld = Extract<LockSeen, {kind: 'held'}>;

/** A Runner gives a sign every five seconds; after six missed ones it is taken for gone, which releases nothing. */
export const unresponsiveAfterSeconds = 30;

/** Its unit is gone, or its Runner has been silent for long. Never stolen: a person looks and releases it. */
export function isOrphaned(lock: LockHeld): boolean {
  return !lock.unitActive || lock.heartbeatSeconds > unresponsiveAfterSeconds;
}

/** Parses what the look script prints: `key=value` lines, then the record. */
export function parseLock(text: string): LockSeen {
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

function parseRecord(text: string): OpRecord | null {
  try {
    const parsed = opSchema.safeParse(parseAnyStored(text));
    return parsed.success ? parsed.data : null;
  } catch {
    // Not JSON: a half-written or foreign file. The lock is held all the same, by whom is not known.
    return null;
  }
}

export type LockSight = {
  readonly host: HostName;
  readonly seen: LockSeen | {readonly kind: 'lost'; readonly error: HpchaError};
};

/** Looks at the lock on all given controllers side by side; one that does not answer is `lost`, not free. */
export async function seeLocks(
  inspectors: readonly HostInspector[],
  signal: AbortSignal,
): Promise<readonly LockSight[]> {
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

/** One operation that holds the lock somewhere. */
export type Holder = {readonly lock: LockHeld; readonly hosts: readonly HostName[]; readonly orphaned: boolean};

/** The operations behind the locks, each with the controllers that it holds; orphaned only if it is so everywhere. */
export function holders(sights: readonly LockSight[]): readonly Holder[] {
  const found = new Map<string, {lock: LockHeld; hosts: HostName[]; orphaned: boolean}>();
  for (const {host, seen} of sights) {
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

/** `alice@admin: setup, run 7f3a1c, for 2 min 13 s, on server1 server2 (reason: …); now: stage 3 of 14` */
export function holderText({lock, hosts: holding}: Holder): Text {
  const {record, doing} = lock;
  const hosts = holding.join(', ');
  if (record === null) return t('an unidentified holder on {hosts} (its lock record cannot be read)', {hosts});
  const {operator: who, action, opId: run, startedAt: at, reason} = record;
  const about = {who, action, run, at, age: span(lock.ageSeconds), hosts};
  const holder =
    reason === undefined
      ? t('{who}: {action}, run {run}, since {at} ({age}), on {hosts}', about)
      : t('{who}: {action}, run {run}, since {at} ({age}), reason: {reason}, on {hosts}', {...about, reason});
  return String(doing) === ''
    ? holder
    : t('{holder}; last status, {ago} ago: {doing}', {holder, ago: span(lock.heartbeatSeconds), doing});
}

/** What a second run says when it finds the lock held. */
export function lockedError(found: readonly Holder[]): HpchaError {
  const orphaned = found.length > 0 && found.every((holder) => holder.orphaned);
  const first = found[0]?.lock.record;
  const id = first?.opId ?? '';
  const who = found.map(holderText).reduce((all, one) => (all === '' ? one : t('{all}; and by {one}', {all, one})), '');
  const host = first?.consoleHost ?? t('the host that started it');
  const command = (verb: string): string => `hpcha-tui runs ${verb} ${id}`.trim();
  const age = span(found[0]?.lock.heartbeatSeconds ?? 0);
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

export function span(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}
