// Remembers when each host had a fault, so that a failover or a lost job can be traced to a cause.

import {majorityOf} from '../../../src/base/core/service.ts';
import type {Host} from './host.ts';
import type {World} from './world.ts';

type Period = {readonly hosts: readonly Host[]; readonly isOrderly: boolean; readonly from: number; until: number};

/** After a fault, systemd restarts a service within 2 s, and requests that were sent during it can still be under way. */
const aftermathMs = 5000;

export class Troubles {
  readonly #world: World;
  readonly #periods: Period[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  /** An orderly stop by an operator may move slurmctld, but may not lose anything. */
  async during(hosts: readonly Host[], isOrderly: boolean, cause: () => unknown): Promise<void> {
    const period = {hosts, isOrderly, from: this.#world.scheduler.now, until: Number.POSITIVE_INFINITY};
    this.#periods.push(period);
    await cause();
    period.until = this.#world.scheduler.now + aftermathMs;
  }

  hadFault(since: number): boolean {
    return this.#periods.some(({isOrderly, until}) => !isOrderly && until >= since);
  }

  /** Whether the host itself was affected since that time, or so many at once that no majority was left. */
  threatened(host: Host, since: number): boolean {
    const recent = this.#periods.filter(({until}) => until >= since);
    const faults = recent.filter(({isOrderly}) => !isOrderly);
    const {length} = this.#world.hosts;
    const affectedAt = (at: number): number =>
      new Set(faults.flatMap(({hosts, from, until}) => (from <= at && at <= until ? hosts : []))).size;
    const lostMajority = faults.some(({from}) => length - affectedAt(from) < majorityOf(length));
    return lostMajority || recent.some(({hosts}) => hosts.includes(host));
  }
}
