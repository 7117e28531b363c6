// Whether controllers can be reached: one failure ends all other questions to a host, and its peers are asked for its network.

import type {ClusterConfig} from '../config/schema.ts';
import {HpchaError} from '../core/error.ts';
import type {ReachFacts} from '../core/facts/host.ts';
import type {ReadError, Reading} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import type {PerHostProbe} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {HostReader} from '../transport/host.ts';
import {peerPingCommand} from './host/commands.ts';
import type {PerHostProbeDefinition} from './probe.ts';

type Gate = {
  /** Ends the attempt to reach the host. */
  readonly reach: AbortController;
  /** Ends everything else that is asked of it. */
  readonly rest: AbortController;
  state: 'open' | 'reached' | 'shut';
};

export type GateOptions = {
  /** Without a reach probe every host counts as reachable until its own probes say otherwise. */
  readonly reachIsAsked: boolean;
  /** How long the others may take to be reached once the first one was: a slow network or machine delays all alike. */
  readonly patienceMs: number;
  /** Once a host is lost, everything else ends this long after the start; undefined: as its own timeouts allow. */
  readonly afterLossUntilMs: number | undefined;
  /** Called once, `lateAfterMs` after the first host was reached, if others still are not. */
  readonly onLate: (reached: readonly HostName[], unresponsive: readonly HostName[]) => void;
  readonly lateAfterMs: number;
};

/** A loss that is noticed late must not cut off answers that are on their way. */
const leastAfterLossMs = 300;

export class ReachGate {
  readonly #gates: ReadonlyMap<HostName, Gate>;
  readonly #signal: AbortSignal;
  readonly #options: GateOptions;
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #startedAt = performance.now();
  #patience = false;
  #hurry = false;
  #wake: (() => void)[] = [];

  constructor(hosts: readonly HostName[], options: GateOptions, signal: AbortSignal) {
    this.#signal = signal;
    this.#options = options;
    this.#gates = new Map(hosts.map((host) => [host, newGate(options.reachIsAsked)]));
    if (signal.aborted) this.#abortAll();
    else signal.addEventListener('abort', this.#abortAll, {once: true});
  }

  /** To be called when nothing more is asked: timers and listeners end here. */
  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#signal.removeEventListener('abort', this.#abortAll);
  }

  signalFor(host: HostName, id: PerHostProbe | 'shared'): AbortSignal {
    const gate = this.#gates.get(host);
    if (gate === undefined) return this.#signal;
    return id === 'reach' ? gate.reach.signal : gate.rest.signal;
  }

  settle(host: HostName, reach: Reading<unknown>): void {
    const gate = this.#gates.get(host);
    if (gate === undefined) return;
    gate.state = reach.kind === 'lost' ? 'shut' : 'reached';
    if (reach.kind === 'lost') {
      gate.rest.abort(asError(host, reach.error));
      this.#startHurry();
    } else this.#startPatience();
    this.#wakeAll();
  }

  /** Ends the attempt to reach a host from which nobody else gets an answer either. */
  giveUp(host: HostName): void {
    const gate = this.#gates.get(host);
    if (gate?.state !== 'open') return;
    const what = t('no response to SSH or to pings from the other controllers');
    gate.reach.abort(new HpchaError({code: 'timeout', where: host, what}));
  }

  /** The first of these hosts that is reached by now; waits while none is but some still may be; undefined: none will be. */
  async firstReached(hosts: readonly HostName[]): Promise<HostName | undefined> {
    for (;;) {
      const reached = hosts.find((host) => this.#gates.get(host)?.state === 'reached');
      if (reached !== undefined) return reached;
      const hopeful = hosts.some((host) => this.#gates.get(host)?.state === 'open');
      if (!hopeful || this.#signal.aborted) return undefined;
      await new Promise<void>((resolve) => this.#wake.push(resolve));
    }
  }

  #startPatience(): void {
    if (this.#patience) return;
    this.#patience = true;
    const seconds = (this.#options.patienceMs / 1000).toFixed(1);
    const what = t('no response within {seconds} s after the first controller responded', {seconds});
    const giveUp = (): void => {
      for (const [host, gate] of this.#gates) {
        if (gate.state === 'open') gate.reach.abort(new HpchaError({code: 'timeout', where: host, what}));
      }
    };
    this.#timers.push(setTimeout(giveUp, this.#options.patienceMs));
    this.#timers.push(setTimeout(() => this.#tellLate(), this.#options.lateAfterMs));
  }

  #tellLate(): void {
    const hosts = (state: Gate['state']) =>
      [...this.#gates].filter(([, gate]) => gate.state === state).map(([host]) => host);
    const unresponsive = hosts('open');
    if (unresponsive.length > 0) this.#options.onLate(hosts('reached'), unresponsive);
  }

  #startHurry(): void {
    const {afterLossUntilMs} = this.#options;
    if (this.#hurry || afterLossUntilMs === undefined) return;
    this.#hurry = true;
    const what = t('no response; the timeout was shortened because a controller is unreachable');
    const giveUp = (): void => {
      for (const [host, gate] of this.#gates) gate.rest.abort(new HpchaError({code: 'timeout', where: host, what}));
    };
    this.#timers.push(
      setTimeout(giveUp, Math.max(leastAfterLossMs, afterLossUntilMs - (performance.now() - this.#startedAt))),
    );
  }

  readonly #abortAll = (): void => {
    for (const gate of this.#gates.values()) {
      gate.reach.abort(this.#signal.reason);
      gate.rest.abort(this.#signal.reason);
    }
    this.#wakeAll();
  };

  #wakeAll(): void {
    const waiting = this.#wake;
    this.#wake = [];
    for (const wake of waiting) wake();
  }
}

function newGate(reachIsAsked: boolean): Gate {
  return {reach: new AbortController(), rest: new AbortController(), state: reachIsAsked ? 'open' : 'reached'};
}

function asError(where: HostName, {code, what, hint}: ReadError): HpchaError {
  return new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
}

// While one controller cannot be reached, the others are asked whether its network still answers them (docs/services.md#peers-as-witnesses).

/** Two vantages are enough to tell, and more would only cost time. */
const observers = 2;

export class PeerPings {
  readonly #config: ClusterConfig;
  readonly #readerOf: (host: HostName) => HostReader;
  readonly #signal: AbortSignal;
  readonly #onSilent: (host: HostName) => void;
  readonly #heard = new Map<HostName, Map<HostName, boolean>>();
  readonly #pending: Promise<void>[] = [];

  /** `onSilent` is told as soon as every vantage that was asked got no answer. */
  constructor(
    config: ClusterConfig,
    readerOf: (host: HostName) => HostReader,
    onUnresponsive: (host: HostName) => void,
    signal: AbortSignal,
  ) {
    this.#config = config;
    this.#readerOf = readerOf;
    this.#onSilent = onUnresponsive;
    this.#signal = signal;
  }

  /** Starts asking; what cannot be asked (no ping there, a lost connection) is simply not heard. */
  ask(reached: readonly HostName[], unresponsive: readonly HostName[]): void {
    for (const to of unresponsive) {
      const address = this.#config.nodes.controllers.find((each) => each.hostname === to)?.ip_address;
      if (address === undefined) continue;
      const asked = reached.slice(0, observers).map((from) => this.#askOne(from, to, address));
      this.#pending.push(this.#conclude(to, asked));
    }
  }

  /** What each controller heard; resolves when all that were asked have answered or been given up. */
  async heard(): Promise<ReadonlyMap<HostName, ReadonlyMap<HostName, boolean>>> {
    await Promise.all(this.#pending);
    return this.#heard;
  }

  async #conclude(to: HostName, asked: readonly Promise<boolean | undefined>[]): Promise<void> {
    const answers = await Promise.all(asked);
    if (answers.length > 0 && answers.every((answered) => answered === false)) this.#onSilent(to);
  }

  async #askOne(from: HostName, to: HostName, address: string): Promise<boolean | undefined> {
    const [result] = await this.#readerOf(from)
      .readAll([peerPingCommand(address)], this.#signal)
      .catch(() => []);
    if (result?.kind !== 'output') return undefined;
    const known = this.#heard.get(from) ?? new Map<HostName, boolean>();
    const answered = result.output.exitCode === 0;
    known.set(to, answered);
    this.#heard.set(from, known);
    return answered;
  }
}

/** The readings of `reach` with what each controller heard of the silent ones. */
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

// Asks whether a host can be reached at all, and who we are there.

/** Where no controller answers at all; once one does, the others have less (collect.ts). */
export const reachTimeoutMs = 6_000;

export const reachProbe: PerHostProbeDefinition<'reach'> = {
  per: 'host',
  id: 'reach',
  service: 'host',
  intervalMs: 2_000,
  watchedMs: 10_000,
  timeoutMs: reachTimeoutMs,
  read: async (reader, _context, signal) => {
    const {user, rttMs} = await reader.ping(signal);
    return {user, root: user === 'root', rttMs};
  },
};
