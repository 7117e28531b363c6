// The outbox has one entry per incident and channel, which records how far the incident has been reported there.
//
// Every controller holds a replica. Replicas can be merged in any order and any number of times, so they need no quorum.

import * as z from 'zod';
import type {Instant} from '../../base/core/reading.ts';

/** The messages about an incident, in the order in which they are sent. */
export const progress = {none: 0, warning: 1, critical: 2, resolved: 3} as const;

export const entrySchema = z.object({
  channel: z.int(),
  key: z.string(),
  /** The controller that recorded the incident, and when. With `channel` and `key` they identify the entry. */
  author: z.string(),
  recordedAt: z.number(),
  /** The author did not reach a majority of the controllers at that time, or immediately afterwards. */
  inMinority: z.boolean(),
  /** The host that the incident is about, or `cluster`. */
  where: z.string(),
  what: z.string(),
  since: z.number(),
  /** When a controller last saw the incident. */
  seenAt: z.number(),
  ended: z.boolean(),
  /** The worst level so far, and the last message that was delivered, both as values of `progress`. */
  level: z.int(),
  delivered: z.int(),
  /** The alert for `level`. It is removed once it is delivered. */
  firing: z.object({subject: z.string(), text: z.string(), incident: z.looseObject({})}).optional(),
  /** The failed attempts to send `message`. With `recipients`, the other recipients have received it. */
  retry: z
    .object({
      message: z.int(),
      failures: z.int(),
      firstAt: z.number(),
      lastAt: z.number(),
      recipients: z.array(z.string()).optional(),
    })
    .optional(),
});

export type Entry = Readonly<z.output<typeof entrySchema>>;

/**
 * RFC 5321, section 4.5.4.1, lets a sender give up after four to five days. Closed entries are kept equally long, so
 * that a controller that was powered off learns which of its entries were delivered.
 */
const retainedMs = 5 * 24 * 3_600_000;
/** Peers fetch the whole outbox every second, so its size is limited. */
const maxEntries = 500;

export function entryId({channel, key, author, recordedAt}: Entry): string {
  return `${channel} ${key} ${author} ${recordedAt}`;
}

export function isClosed({delivered}: Entry): boolean {
  return delivered >= progress.resolved;
}

/** The value of `progress` that is waiting to be sent, if any. */
export function nextMessage(entry: Entry): number | undefined {
  if (entry.delivered < entry.level) return entry.level;
  return entry.ended && !isClosed(entry) ? progress.resolved : undefined;
}

/** The failed attempts to send the message that is waiting. */
export function currentRetry(entry: Entry): Entry['retry'] {
  return entry.retry?.message === nextMessage(entry) ? entry.retry : undefined;
}

export function mergeEntries(a: Entry, b: Entry): Entry {
  const delivered = Math.max(a.delivered, b.delivered);
  const level = Math.max(a.level, b.level);
  const worse = b.level > a.level ? b : a;
  // A closed entry must not grow into the time of the next incident with its key.
  const closed = [a, b].filter(isClosed);
  const sightings = closed.length > 0 ? closed : [a, b];
  const seenAt = Math.max(...sightings.map((each) => each.seenAt));
  const [retry] = [a.retry, b.retry]
    .flatMap((each) => (each !== undefined && each.message > delivered ? [each] : []))
    .sort((x, y) => y.message - x.message || y.lastAt - x.lastAt);
  return {
    ...worse,
    inMinority: a.inMinority || b.inMinority,
    delivered,
    seenAt,
    ended: closed.length > 0 || sightings.some((each) => each.ended && each.seenAt === seenAt),
    firing: delivered < level ? worse.firing : undefined,
    retry,
  };
}

/** Controllers that cannot reach each other record the same incident separately. Only one of their entries is used. */
function supersedes(a: Entry, b: Entry): boolean {
  const isSameIncident =
    a.channel === b.channel &&
    a.key === b.key &&
    a.author !== b.author &&
    a.recordedAt <= b.seenAt &&
    b.recordedAt <= a.seenAt;
  return (
    isSameIncident && (a.delivered - b.delivered || b.recordedAt - a.recordedAt || (a.author < b.author ? 1 : -1)) > 0
  );
}

export class Outbox {
  readonly #entries = new Map<string, Entry>();

  /** All entries, oldest first. */
  all(): readonly Entry[] {
    return [...this.#entries.values()].sort((a, b) => a.recordedAt - b.recordedAt);
  }

  /** The entries that are neither closed nor superseded, oldest first. */
  open(): readonly Entry[] {
    const all = this.all();
    return all.filter((entry) => !isClosed(entry) && !all.some((other) => supersedes(other, entry)));
  }

  merge(entry: Entry): void {
    const id = entryId(entry);
    this.#entries.set(id, mergeEntries(this.#entries.get(id) ?? entry, entry));
  }

  /**
   * A controller that is cut off sees all others as failed. If a majority has been connected since before such an
   * entry, that majority has recorded what really happened.
   */
  discardMinorityView(majoritySince: Instant): void {
    for (const [id, {inMinority, recordedAt, delivered}] of this.#entries)
      if (inMinority && delivered === progress.none && recordedAt > majoritySince) this.#entries.delete(id);
  }

  /** Closes the duplicates of closed entries, and applies the limits. Returns the undelivered entries that it removed. */
  prune(now: Instant): readonly Entry[] {
    const all = this.all();
    const closed = all.filter(isClosed);
    const unclosed = all.filter((entry) => !isClosed(entry));
    for (const entry of unclosed)
      if (closed.some((other) => supersedes(other, entry))) this.merge({...entry, delivered: progress.resolved});
    const removed = [...closed, ...unclosed].filter(
      ({seenAt}, index) => index < all.length - maxEntries || now - seenAt > retainedMs,
    );
    for (const entry of removed) this.#entries.delete(entryId(entry));
    return removed.filter((entry) => !isClosed(entry));
  }
}
