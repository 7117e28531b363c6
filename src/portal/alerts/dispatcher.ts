// Sends what is waiting in the outbox, and retries it with growing pauses.
//
// At most one controller sends through a channel at a time. It first announces a claim on the channel, and keeps that
// claim for as long as the server takes to respond.

import * as z from 'zod';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Alert, Delivery} from './alert.ts';
import {currentRetry, type Entry, entryId, nextMessage, type Outbox} from './outbox.ts';
import {turnMs, WaitingTimes} from './turns.ts';

export const claimSchema = z.object({channel: z.int(), sending: z.boolean()});
export type Claim = z.output<typeof claimSchema>;

export type DispatcherDeps = {
  readonly node: HostName;
  readonly now: () => Instant;
  /** `recipients` replaces the configured recipients of a mail. */
  readonly send: (channel: number, alert: Alert, recipients?: readonly string[]) => Promise<Delivery>;
  readonly failed: (channel: number, thrown: unknown) => void;
};

/** A message that may be sent now. `message` is a value of `progress`. */
type Work = {readonly id: string; readonly waitMs: number; readonly entry: Entry; readonly message: number};

/** Peers poll every second, so two controllers that claim a channel simultaneously notice that within this time. */
const announceMs = 3_000;
/** A channel is failing once a message has been failing for this long. */
const failingMs = 5 * 60_000;
/** This outlasts greylisting. A recipient that is deferred for longer must not hold back the mails to the others. */
const maxDeferrals = 7;

/**
 * A controller without a majority pauses the whole channel after a failure. It is probably cut off, and an attempt that
 * is still connecting when the network returns would deliver its false view.
 */
const minorityPauseMs = 120_000;

const firstPauseMs = 10_000;

/** Doubles from 10 s to 5 minutes. After about 80 minutes of failures it is one hour. */
function pauseMs(failures: number): number {
  return failures >= 20 ? 3_600_000 : Math.min(firstPauseMs * 2 ** (failures - 1), 300_000);
}

export class Dispatcher {
  readonly #deps: DispatcherDeps;
  readonly #outbox: Outbox;
  readonly #startedAt: Instant;
  readonly #waiting = new WaitingTimes();
  readonly #claims = new Map<number, {readonly at: Instant; readonly sending: boolean}>();
  readonly #peerClaims = new Map<HostName, {readonly at: Instant; readonly claims: readonly Claim[]}>();
  /** When this controller's last attempt on each channel failed. */
  readonly #failedAt = new Map<number, Instant>();
  /** When this controller last delivered a message through each channel. */
  readonly #deliveredAt = new Map<number, Instant>();
  /** The channels whose last mail did not reach all recipients. */
  readonly #incomplete = new Set<number>();

  constructor(deps: DispatcherDeps, outbox: Outbox) {
    this.#deps = deps;
    this.#outbox = outbox;
    this.#startedAt = deps.now();
  }

  claims(): readonly Claim[] {
    return [...this.#claims].map(([channel, {sending}]) => ({channel, sending}));
  }

  hear(peer: HostName, claims: readonly Claim[]): void {
    this.#peerClaims.set(peer, {at: this.#deps.now(), claims});
  }

  isFailing(channel: number): boolean {
    const now = this.#deps.now();
    const isStuck = (entry: Entry): boolean => now - (currentRetry(entry)?.firstAt ?? now) >= failingMs;
    return (
      this.#incomplete.has(channel) || this.#outbox.open().some((each) => each.channel === channel && isStuck(each))
    );
  }

  /** `entries` are the open entries that may be sent now, and `senders` the controllers that take turns. */
  dispatch(
    entries: readonly Entry[],
    {senders, hasMajority}: {readonly senders: readonly HostName[]; readonly hasMajority: boolean},
    compose: (entry: Entry, message: number) => Alert,
  ): void {
    const now = this.#deps.now();
    const open = this.#outbox.open();
    const ready = entries
      .filter(({channel}) => hasMajority || now - (this.#failedAt.get(channel) ?? -Infinity) >= minorityPauseMs)
      .filter((entry) => !this.#isPaused(entry, open));
    const due = this.#waiting
      .due(
        ready.flatMap((entry) => this.#workOf(entry, senders) ?? []),
        now,
      )
      .sort((a, b) => b.entry.level - a.entry.level);
    for (const channel of new Set([...this.#claims.keys(), ...due.map(({entry}) => entry.channel)])) {
      const claim = this.#claims.get(channel);
      const work = due.find(({entry}) => entry.channel === channel);
      if (claim?.sending) continue;
      if (work === undefined) this.#claims.delete(channel);
      else if (claim === undefined) this.#claims.set(channel, {at: now, sending: false});
      else if (now - claim.at >= announceMs) void this.#send(work, compose(work.entry, work.message), claim.at);
    }
  }

  #isPaused(entry: Entry, open: readonly Entry[]): boolean {
    const retry = currentRetry(entry);
    // A restart skips the pause, because it usually follows a corrected configuration.
    if (retry === undefined || retry.lastAt < this.#startedAt) return false;
    // A delivery shows that the channel works again, but says nothing about a recipient that was deferred.
    const hasRecovered = (this.#deliveredAt.get(entry.channel) ?? -Infinity) > retry.lastAt;
    if (hasRecovered && retry.recipients === undefined) return false;
    // A recurrence waits behind this entry, so the pauses start again from the time that it was recorded.
    const recurrence = open.findLast(
      ({channel, key, recordedAt}) => channel === entry.channel && key === entry.key && recordedAt > entry.recordedAt,
    );
    const limitMs = recurrence === undefined ? Infinity : Math.max(firstPauseMs, retry.lastAt - recurrence.recordedAt);
    return this.#deps.now() < retry.lastAt + Math.min(pauseMs(retry.failures), limitMs);
  }

  #workOf(entry: Entry, senders: readonly HostName[]): Work | undefined {
    const message = nextMessage(entry);
    if (message === undefined || this.#isClaimedByPeer(entry.channel)) return undefined;
    const retry = currentRetry(entry);
    // Each failure moves the first turn to the next controller, which may have a working route.
    const first = (Math.max(0, senders.indexOf(entry.author)) + (retry?.failures ?? 0)) % senders.length;
    const turn = (senders.indexOf(this.#deps.node) - first + senders.length) % senders.length;
    return {id: `${entryId(entry)} ${message}`, waitMs: turn * turnMs, entry, message};
  }

  /** A claim expires if its controller stops responding. Of two simultaneous claims, the smaller host name wins. */
  #isClaimedByPeer(channel: number): boolean {
    const {now, node} = this.#deps;
    return [...this.#peerClaims].some(
      ([peer, {at, claims}]) =>
        now() - at < turnMs &&
        claims.some((each) => each.channel === channel && (each.sending || peer < node || !this.#claims.has(channel))),
    );
  }

  async #send({entry, message}: Work, alert: Alert, claimedAt: Instant): Promise<void> {
    const {now, send, failed} = this.#deps;
    const {channel} = entry;
    const before = currentRetry(entry);
    const failures = (before?.failures ?? 0) + 1;
    const retryLater = (recipients: readonly string[] | undefined): void => {
      const retry = {message, failures, firstAt: before?.firstAt ?? now(), lastAt: now()};
      this.#outbox.merge({...entry, retry: {...retry, ...(recipients && {recipients: [...recipients]})}});
    };
    this.#claims.set(channel, {at: claimedAt, sending: true});
    try {
      const {refused} = await send(channel, alert, before?.recipients);
      this.#deliveredAt.set(channel, now());
      if (refused !== undefined) {
        failed(channel, refused.reason);
        this.#incomplete.add(channel);
      } else this.#incomplete.delete(channel);
      if (refused?.deferred.length && failures < maxDeferrals) retryLater(refused.deferred);
      else this.#outbox.merge({...entry, delivered: message});
    } catch (thrown) {
      failed(channel, thrown);
      this.#failedAt.set(channel, now());
      // The server rejects the whole mail if it rejects all of the remaining recipients.
      if (before?.recipients !== undefined && failures >= maxDeferrals)
        this.#outbox.merge({...entry, delivered: message});
      else retryLater(before?.recipients);
    } finally {
      this.#claims.delete(channel);
    }
  }
}
