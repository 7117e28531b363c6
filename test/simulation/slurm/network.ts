// The network between the controllers: links that are cut in one direction or both, and lost or late messages.

import type {HttpClient, HttpResponse, ReceivedRequest} from '../../../src/controller/supervisor/system/system.ts';
import type {Host} from './host.ts';
import {failure, type Process} from './process.ts';
import type {World} from './world.ts';

export type Listener = {
  readonly process: Process;
  handle(request: ReceivedRequest, respond: (response: HttpResponse) => void): void;
};

/** TCP doubles its wait before each retransmission. */
const firstRetransmissionMs = 200;

export class Network {
  readonly #world: World;
  /** The number of faults that cut each direction. */
  readonly #cuts = new Array(25).fill(0);

  constructor(world: World) {
    this.#world = world;
  }

  cut(from: Host, to: Host, change: 1 | -1): void {
    this.#cuts[from.index * 5 + to.index] += change;
  }

  passes(from: Host, to: Host): boolean {
    return from === to || (this.#cuts[from.index * 5 + to.index] === 0 && to.isOnline);
  }

  areLinked(a: Host, b: Host): boolean {
    return this.passes(a, b) && this.passes(b, a);
  }

  /** A request can arrive after its sender has given up, and can take effect although its response is lost. */
  clientOf(process: Process): HttpClient {
    const own = process.host;
    return (request) =>
      new Promise((resolve, reject) => {
        const {address, port, timeoutMs} = request;
        const peer = this.#world.hostAt(address);
        const cancel = process.after(timeoutMs, () => reject(failure(`${address}:${port}: timed out`)));
        const respond = (response: HttpResponse | null): void =>
          this.#send(peer, own, () =>
            process.deliver(() => {
              cancel();
              if (response === null) reject(failure(`${address}:${port}: connect ECONNREFUSED`));
              else resolve(response);
            }),
          );
        this.#send(own, peer, () => {
          const listener = peer.listeners.get(port);
          if (listener?.process.isAlive) listener.process.deliver(() => listener.handle(request, respond));
          else respond(null);
        });
      });
  }

  #send(from: Host, to: Host, arrive: () => void, waitMs = firstRetransmissionMs): void {
    const {scheduler, random} = this.#world;
    if (!this.passes(from, to)) {
      const retransmit = (): void => void (from.isOn && this.#send(from, to, arrive, 2 * waitMs));
      if (waitMs < 10_000 && random.chance(0.8)) scheduler.after(waitMs, retransmit);
      return;
    }
    const isLossy = from !== to && from.faults.lossy + to.faults.lossy > 0;
    if (isLossy && random.chance(0.15)) return;
    scheduler.after(isLossy ? random.magnitude(1, 5000) : random.integer(0, 2), () => void (to.isOn && arrive()));
  }
}
