// The lease while this process holds it.
//
// Invariant: the head in etcd changes only in a transaction that checks the holder and the head's previous revision. A
// replaced holder therefore cannot save anything, however long it was frozen and whatever its clock says. The timers
// here decide only how soon it stops.

import {errorText} from '../runtime.ts';
import type {Generation} from '../state/generation.ts';
import type {System} from '../system/system.ts';
import type {Etcd, Put} from './etcd.ts';
import {type ControlRecords, controlPrefix, controlRecordsOf, type Holder, headKey, holderKey} from './records.ts';

const renewEveryMs = 700;

/** etcd checks for expired leases twice a second, and we stop trusting ours that much earlier. */
export const safetyMarginMs = 500;

export class HeldLease {
  readonly #system: System;
  readonly holder: Holder;
  /** The last saved generation at the moment when the lease was taken. */
  readonly inheritedHead: Generation | null;
  /** Why the last renewal failed; null after one that succeeded. */
  renewalError: string | null = null;
  readonly #etcd: Etcd;
  readonly #seconds: number;
  readonly #ended = new AbortController();
  #leaseId: string;
  #retaking: Promise<void> | null = null;
  #renewedAt: number;
  #renewsUntil = Number.POSITIVE_INFINITY;
  #headRevision: string;

  /** Resolves to null where another host holds the lease. */
  static async acquire(system: System, etcd: Etcd, host: string, seconds: number): Promise<HeldLease | null> {
    const holder = {host, termId: system.randomId()};
    const grantedAt = system.now();
    const leaseId = await etcd.grantLease(seconds);
    const put = {key: holderKey, value: JSON.stringify(holder), leaseId};
    const records = controlRecordsOf(await etcd.transact([{key: holderKey, revision: '0'}], [put], controlPrefix));
    if (records.holder?.termId !== holder.termId) return null;
    return new HeldLease(system, etcd, holder, {leaseId, seconds, grantedAt}, records);
  }

  private constructor(
    system: System,
    etcd: Etcd,
    holder: Holder,
    grant: {readonly leaseId: string; readonly seconds: number; readonly grantedAt: number},
    records: ControlRecords,
  ) {
    this.#system = system;
    this.#etcd = etcd;
    this.holder = holder;
    this.#leaseId = grant.leaseId;
    this.#seconds = grant.seconds;
    this.#renewedAt = grant.grantedAt;
    this.inheritedHead = records.head;
    this.#headRevision = records.headRevision;
    void this.#renewUntilEnded();
  }

  /** Aborts when the lease was released or left to expire, or when another holder has followed this one. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  /** For how much longer no other host can hold the lease. Zero or less means that this is not known. */
  remainingMs(): number {
    return this.ended.aborted ? 0 : this.#renewedAt + this.#seconds * 1000 - safetyMarginMs - this.#system.now();
  }

  /**
   * Leaves the lease to expire after that time, unless this is called again. Renewals need only the network, so a
   * holder that hangs in the kernel would otherwise keep the lease forever.
   */
  keepFor(ms: number): void {
    this.#renewsUntil = this.#system.now() + ms;
  }

  /** Makes the generation the last saved one. After a rejection it is safe to commit it, or a later one, again. */
  async commit(generation: Generation, alongside: readonly Put[] = []): Promise<void> {
    const conditions = [
      {key: holderKey, value: JSON.stringify(this.holder)},
      {key: headKey, revision: this.#headRevision},
    ];
    const puts = [{key: headKey, value: JSON.stringify(generation)}, ...alongside];
    const {holder, head, headRevision} = controlRecordsOf(await this.#etcd.transact(conditions, puts, controlPrefix));
    if (holder?.termId !== this.holder.termId) {
      await this.#retake();
      if (this.ended.aborted) throw new Error('the lease has expired');
      return this.commit(generation, alongside);
    }
    this.#headRevision = headRevision;
    const isSaved = head?.termId === generation.termId && head.sequence >= generation.sequence;
    // An earlier commit of ours that timed out was applied after all, so the revision was out of date.
    if (!isSaved) await this.commit(generation, alongside);
  }

  async release(): Promise<void> {
    if (this.ended.aborted) return;
    this.#ended.abort();
    try {
      await this.#retaking;
      await this.#etcd.revokeLease(this.#leaseId);
    } catch (thrown) {
      this.#system.log(`the lease could not be released and will expire: ${errorText(thrown)}`);
    }
  }

  /** A renewal does not wait for the one before it, which may be stuck on a member that is down. */
  async #renewUntilEnded(): Promise<void> {
    while (!this.ended.aborted) {
      if (this.#system.now() > this.#renewsUntil) {
        // It is not revoked, because the gate may be open for the rest of the lease.
        this.#ended.abort();
        this.#system.log('the lease is left to expire, because this controller makes no progress');
        return;
      }
      void this.#renew();
      await this.#system.sleep(renewEveryMs, this.ended);
    }
  }

  async #renew(): Promise<void> {
    const sentAt = this.#system.now();
    try {
      const leaseId = this.#leaseId;
      if (await this.#etcd.renewLease(leaseId)) this.#renewedAt = Math.max(this.#renewedAt, sentAt);
      else if (leaseId === this.#leaseId) await this.#retake();
      this.renewalError = null;
    } catch (thrown) {
      this.renewalError = errorText(thrown);
    }
  }

  /**
   * Before etcd 3.4.31 and 3.5.13, a leader whose disk stalled revokes leases that its successor has been renewing. The
   * term can go on under a new lease if there is no other holder and the head is still its own, because every other term
   * commits before it serves. Otherwise this ends the lease.
   */
  #retake(): Promise<void> {
    this.#retaking ??= this.#attachNewLease().finally(() => {
      this.#retaking = null;
    });
    return this.#retaking;
  }

  async #attachNewLease(): Promise<void> {
    const entries = await this.#etcd.list(controlPrefix);
    const {holder, head, headRevision} = controlRecordsOf(entries);
    const isOwnHead = headRevision === this.#headRevision || head?.termId === this.holder.termId;
    const hasOtherHolder = holder !== null && holder.termId !== this.holder.termId;
    if (!isOwnHead || hasOtherHolder) this.#ended.abort();
    if (this.ended.aborted) return;

    const grantedAt = this.#system.now();
    const leaseId = await this.#etcd.grantLease(this.#seconds);
    // The revision keeps an earlier attempt that arrives late from moving the key to a lease that is not renewed.
    const conditions = [
      {key: holderKey, revision: entries.find(({key}) => key === holderKey)?.revision ?? '0'},
      {key: headKey, revision: headRevision},
    ];
    const put = {key: holderKey, value: JSON.stringify(this.holder), leaseId};
    const afterwards = await this.#etcd.transact(conditions, [put], controlPrefix);
    if (!afterwards.some((entry) => entry.key === holderKey && entry.leaseId === leaseId))
      return this.#attachNewLease();
    this.#leaseId = leaseId;
    this.#renewedAt = grantedAt;
    this.#system.log('etcd had dropped the lease, and this controller took it again');
  }
}
