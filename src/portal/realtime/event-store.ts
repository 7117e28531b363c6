// Stores events in Redis for all controllers: a bounded stream, the last state of each subject, and the writer's lease.

import {programText} from '../../assets.ts';
import {withConstants} from '../../base/core/argv.ts';
import {storedJson} from '../../base/core/json.ts';
import type {WebRedis} from '../redis.ts';
import type {Known, Reported} from './derive-events.ts';
import type {LiveEvent} from './live-events.ts';

export type StoredEvent = {readonly id: string; readonly event: LiveEvent};

export type EventStore = {
  /** Acquires or renews the lease. Resolves to false if another controller holds it. */
  hold(holder: string): Promise<boolean>;
  /** The last published state of each subject. `isFirst` is true if nothing has ever been published. */
  known(): Promise<{readonly known: Known; readonly isFirst: boolean}>;
  /**
   * Writes events and subject states atomically, in order. Resolves to false, writing nothing, if the lease was lost.
   */
  tell(holder: string, reported: readonly Reported[]): Promise<boolean>;
  /** The ID of the newest entry, or `0-0` for an empty stream. */
  lastId(): Promise<string>;
  /**
   * Returns up to `count` events after this ID, oldest first. Returns null if there may be a gap, because that entry
   * has been trimmed or lost in a Redis failover.
   */
  after(id: string, count: number): Promise<readonly StoredEvent[] | null>;
};

/** Negative if the left ID is older. IDs have the form `milliseconds-sequence` (Redis manual, Streams). */
export function compareIds(left: string, right: string): number {
  const [leftMs = 0, leftNumber = 0] = left.split('-').map(Number);
  const [rightMs = 0, rightNumber = 0] = right.split('-').map(Number);
  return leftMs - rightMs || leftNumber - rightNumber;
}

export function isEventId(text: string): boolean {
  return /^\d{1,15}-\d{1,10}$/.test(text);
}

/** The hash tag puts the keys into one slot, because a script cannot span slots in cluster mode. */
const streamKey = 'hpcha:web:{events}:stream';
const leaseKey = 'hpcha:web:{events}:lease';
const knownKey = 'hpcha:web:{events}:known';
const alertsKey = 'hpcha:web:{events}:alerts';
/** Marks that events have been published before. No subject has this name. */
const beganField = 'began';

const leaseMs = 5_000;
export const streamLength = 10_000;
export const alertsKept = 500;
/** A script blocks Redis while it runs, so events are written in batches. */
const batchSize = 200;

const holdScript = programText('web/hold-events.lua');

/**
 * ARGV is the holder, the lease time and the stream length, followed by triples of subject, state and event. An empty
 * state removes the subject, and an empty event publishes nothing.
 */
const addEventsScript = withConstants(programText('web/add-events.lua'), {beganField, alertsKept: String(alertsKept)});

/** All methods reject while Redis is unreachable. Callers must not treat that as "no events". */
export function redisEventStore(redis: WebRedis): EventStore {
  return {
    hold: async (holder) => (await redis.eval(holdScript, 1, leaseKey, holder, String(leaseMs))) === 1,
    async known() {
      const all = await redis.hgetall(knownKey);
      const {[beganField]: began, ...subjects} = all;
      return {known: new Map(Object.entries(subjects)), isFirst: began === undefined};
    },
    async tell(holder, reported) {
      for (let from = 0; from === 0 || from < reported.length; from += batchSize) {
        const words = reported
          .slice(from, from + batchSize)
          .flatMap(({subject, known, event}) => [subject, known ?? '', event === null ? '' : storedJson(event)]);
        const keys = [leaseKey, streamKey, knownKey, alertsKey];
        const head = [holder, String(leaseMs), String(streamLength)];
        if ((await redis.eval(addEventsScript, keys.length, ...keys, ...head, ...words)) !== 1) return false;
      }
      return true;
    },
    async lastId() {
      const [newest] = await redis.xrevrange(streamKey, '+', '-', 'COUNT', 1);
      return newest?.[0] ?? '0-0';
    },
    async after(id, count) {
      const rows = await redis.xrange(streamKey, id === '0-0' ? '-' : id, '+', 'COUNT', count + 1);
      // The stream was empty when the caller last read it. If it has been trimmed since, events are missing.
      if (id === '0-0')
        return rows.length > 0 && (await redis.xlen(streamKey)) >= streamLength ? null : rows.map(storedEvent);
      return rows[0]?.[0] === id ? rows.slice(1).map(storedEvent) : null;
    },
  };
}

/** Only this program writes the stream. */
export function storedEvent([id, fields]: readonly [string, readonly string[]]): StoredEvent {
  const event: LiveEvent = JSON.parse(fields[1] ?? 'null');
  return {id, event};
}

/** The latest alerts that were raised or changed their level, newest first. Rejects while Redis is unreachable. */
export async function raisedAlerts(redis: WebRedis): Promise<readonly StoredEvent[]> {
  return (await redis.lrange(alertsKey, 0, -1)).map((entry) => {
    const space = entry.indexOf(' ');
    return storedEvent([entry.slice(0, space), ['event', entry.slice(space + 1)]]);
  });
}
