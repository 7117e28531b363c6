// Converts between the outbox and the notices of versions without an outbox, which run beside this one in an upgrade.

import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {type Entry, isClosed, type Outbox, progress} from './outbox.ts';
import {turnMs} from './turns.ts';

/** The record of a sent alert. `at` is when a controller last saw the incident, or sent its resolution. */
export type Notice = {
  readonly channel: number;
  readonly key: string;
  readonly what: string;
  readonly since: Instant;
  readonly at: Instant;
  readonly state: 'told' | 'told-critical' | 'over';
};

const progressOf = {told: progress.warning, 'told-critical': progress.critical, over: progress.resolved} as const;

export function noticesOf(entries: readonly Entry[]): readonly Notice[] {
  const reported = entries.filter(({delivered}) => delivered > progress.none);
  const latest = new Map(reported.map((entry) => [`${entry.channel} ${entry.key}`, entry]));
  return [...latest.values()].map(({channel, key, what, since, seenAt, delivered}) => {
    const state = delivered === progress.warning ? 'told' : delivered === progress.critical ? 'told-critical' : 'over';
    // Of two notices the later one wins, so a resolution must be later than the last sighting.
    return {channel, key, what, since, state, at: state === 'over' ? seenAt + turnMs : seenAt};
  });
}

export function mergeNotice(outbox: Outbox, author: HostName, {channel, key, what, since, at, state}: Notice): void {
  const last = outbox.all().findLast((entry) => entry.channel === channel && entry.key === key);
  const delivered = progressOf[state];
  const level = state === 'over' ? progress.none : delivered;
  if (last !== undefined && !isClosed(last)) {
    const seenAt = state === 'over' ? last.seenAt : at;
    if (at >= last.recordedAt) outbox.merge({...last, level, delivered, seenAt, ended: false});
  } else if (state !== 'over' && (last === undefined || at > last.seenAt + turnMs)) {
    const recorded = {author, recordedAt: at, inMinority: false, where: 'cluster'};
    outbox.merge({channel, key, what, since, seenAt: at, ended: false, level, delivered, ...recorded});
  }
}
