// A process on a simulated host. Everything that wakes it passes through here, so that it can be frozen or killed.

import type {Host} from './host.ts';

/** An error without a stack, because capturing one would take much of a simulation's time. */
export function failure(message: string, code?: string): Error {
  return Object.assign(Object.create(Error.prototype), {message, code});
}

export class Process {
  readonly host: Host;
  isAlive = true;
  /** The number of faults and signals that have stopped it. */
  stops = 0;
  /** The calls that wait for a stalled disk. */
  blockedCalls = 0;
  #waiting: (() => void)[] = [];

  constructor(host: Host) {
    this.host = host;
    host.processes.add(this);
  }

  get isRunning(): boolean {
    return this.isAlive && this.stops === 0 && this.host.faults.frozen === 0;
  }

  /** Runs the action now, or when the process continues. */
  deliver(action: () => void): void {
    if (this.isRunning) action();
    else if (this.isAlive) this.#waiting.push(action);
  }

  /** What became due while the process was frozen arrives in any order. */
  wake(): void {
    const {scheduler, random} = this.host.world;
    for (const action of this.#waiting.splice(0)) scheduler.after(random.integer(0, 2), () => this.deliver(action));
  }

  /** The time counts on the host's clock, which stands still while the host is paused. */
  after(ms: number, action: () => void): () => void {
    const {host} = this;
    const dueAt = host.now() + ms;
    let isCancelled = false;
    const fire = (): void => {
      if (isCancelled) return;
      if (!this.isRunning) this.deliver(fire);
      else if (host.now() < dueAt) cancel = host.world.scheduler.after(dueAt - host.now(), fire);
      else action();
    };
    let cancel = host.world.scheduler.after(ms, fire);
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.after(ms, resolve));
  }

  kill(): void {
    this.isAlive = false;
    this.host.processes.delete(this);
  }
}
