// The controllers of the simulation: power, frozen hosts, the network, and calls from one host to another.

import type {Random} from '../random.ts';
import {Scheduler} from '../scheduler.ts';
import type {Trace} from '../simulation.ts';

/** The caller cannot know whether the call was carried out. */
export class NoResponse extends Error {}

const callTimeoutMs = 7_000;

export class Host {
  readonly name: string;
  isOn = true;
  freezes = 0;
  /** Changes at every power failure. */
  boot = 0;
  #whenThawed: (() => void)[] = [];
  readonly #scheduler: Scheduler;

  constructor(name: string, scheduler: Scheduler) {
    this.name = name;
    this.#scheduler = scheduler;
  }

  get isRunning(): boolean {
    return this.isOn && this.freezes === 0;
  }

  /** The action is late if the host is frozen, and never runs if the host loses power first. */
  after(ms: number, action: () => void): void {
    const boot = this.boot;
    const run = (): void => {
      if (boot !== this.boot || !this.isOn) return;
      if (this.freezes > 0) this.#whenThawed.push(run);
      else action();
    };
    if (this.isOn) this.#scheduler.after(ms, run);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await this.sleep(500);
  }

  powerOff(): void {
    this.isOn = false;
    this.boot += 1;
  }

  thaw(): void {
    this.freezes -= 1;
    for (const action of this.#whenThawed.splice(0)) this.#scheduler.after(0, action);
  }
}

export class World {
  readonly scheduler = new Scheduler();
  readonly random: Random;
  /** Each partition cuts its hosts off from all others. */
  readonly partitions = new Set<readonly Host[]>();
  /** While it is positive, some responses are lost. */
  lossyPeriods = 0;
  readonly #trace: Trace;

  constructor(random: Random, trace: Trace) {
    this.random = random;
    this.#trace = trace;
  }

  log(line: string): void {
    this.#trace(`${(this.scheduler.now / 1000).toFixed(1).padStart(7)} ${line}`);
  }

  /** An error of a simulated process ends the simulation. */
  spawn(process: Promise<unknown>): void {
    process.catch((thrown) =>
      this.scheduler.after(0, () => {
        throw thrown;
      }),
    );
  }

  areConnected(a: Host, b: Host): boolean {
    return [...this.partitions].every((side) => side.includes(a) === side.includes(b));
  }

  reaches(from: Host, to: Host): boolean {
    return to.isRunning && this.areConnected(from, to);
  }

  /** A frozen host carries the call out when it thaws, which may be long after the caller has given up. */
  call<Result>(from: Host, to: Host, action: () => Result | Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const {boot} = to;
      let isSettled = false;
      let isBroken = !to.isOn || !this.areConnected(from, to);
      const watchConnection = (): void => {
        if (isSettled) return;
        if (isBroken || to.boot !== boot || !this.reaches(from, to))
          reject(new NoResponse(`no response from ${to.name}`));
        else from.after(callTimeoutMs, watchConnection);
      };
      const respond = (result: Result): void => {
        isBroken ||= !this.areConnected(from, to) || (from !== to && this.lossyPeriods > 0 && this.random.chance(0.1));
        if (isBroken) return;
        isSettled = true;
        from.after(this.random.magnitude(5, 300), () => resolve(result));
      };
      from.after(callTimeoutMs, watchConnection);
      if (!isBroken) to.after(this.random.magnitude(5, 300), () => this.spawn(Promise.resolve(action()).then(respond)));
    });
  }
}
