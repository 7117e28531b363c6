// Has the reachable controllers ping an unreachable one, to find out whether it is down or only cut off from us
// (docs/development/services.md#evidence-from-peers).

import type {ReachFacts} from '../base/core/facts/host.ts';
import type {Reading} from '../base/core/reading.ts';
import type {HostName} from '../base/core/service.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {HostReader} from '../engine/transport/host.ts';
import {peerPingCommand} from './host/commands.ts';

/** Two observers are enough, and more would only cost time. */
const maxObservers = 2;

export class PeerPings {
  readonly #config: ClusterConfig;
  readonly #readerOf: (host: HostName) => HostReader;
  readonly #signal: AbortSignal;
  readonly #onUnresponsive: (host: HostName) => void;
  readonly #results = new Map<HostName, Map<HostName, boolean>>();
  readonly #pending: Promise<void>[] = [];

  /** `onUnresponsive` is called as soon as every observer has pinged a host without a reply. */
  constructor(
    config: ClusterConfig,
    readerOf: (host: HostName) => HostReader,
    onUnresponsive: (host: HostName) => void,
    signal: AbortSignal,
  ) {
    this.#config = config;
    this.#readerOf = readerOf;
    this.#onUnresponsive = onUnresponsive;
    this.#signal = signal;
  }

  /** Starts the pings. An observer that cannot run ping, or whose connection fails, contributes no result. */
  start(reached: readonly HostName[], unresponsive: readonly HostName[]): void {
    for (const to of unresponsive) {
      const address = this.#config.nodes.controllers.find((each) => each.hostname === to)?.ip_address;
      if (address === undefined) continue;
      const pings = reached.slice(0, maxObservers).map((from) => this.#ping(from, to, address));
      this.#pending.push(this.#reportIfUnresponsive(to, pings));
    }
  }

  /** Returns the ping results by observer and target, once all pings have finished or been cancelled. */
  async results(): Promise<ReadonlyMap<HostName, ReadonlyMap<HostName, boolean>>> {
    await Promise.all(this.#pending);
    return this.#results;
  }

  async #reportIfUnresponsive(to: HostName, pings: readonly Promise<boolean | undefined>[]): Promise<void> {
    const replies = await Promise.all(pings);
    if (replies.length > 0 && replies.every((replied) => replied === false)) this.#onUnresponsive(to);
  }

  async #ping(from: HostName, to: HostName, address: string): Promise<boolean | undefined> {
    const [result] = await this.#readerOf(from)
      .readAll([peerPingCommand(address)], this.#signal)
      .catch(() => []);
    if (result?.kind !== 'output') return undefined;
    const known = this.#results.get(from) ?? new Map<HostName, boolean>();
    const replied = result.output.exitCode === 0;
    known.set(to, replied);
    this.#results.set(from, known);
    return replied;
  }
}

/** Adds each controller's ping results to its `reach` reading. */
export function withPings(
  readings: Readonly<Record<HostName, Reading<ReachFacts>>>,
  received: ReadonlyMap<HostName, ReadonlyMap<HostName, boolean>>,
): Readonly<Record<HostName, Reading<ReachFacts>>> {
  const entries = Object.entries(readings).map(([host, reading]): readonly [HostName, Reading<ReachFacts>] => {
    const receives = received.get(host);
    if (reading.kind !== 'seen' || receives === undefined) return [host, reading];
    return [host, {...reading, value: {...reading.value, hears: Object.fromEntries(receives)}}];
  });
  return Object.fromEntries(entries);
}
