// Tracks which hosts are reachable during one collection. If a host is unreachable, its other probes are cancelled.

import {HpchaError} from '../base/core/error.ts';
import type {ReadError, Reading} from '../base/core/reading.ts';
import type {HostName} from '../base/core/service.ts';
import type {PerHostProbe} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';

type Gate = {
  /** Cancels the attempt to reach the host. */
  readonly reach: AbortController;
  /** Cancels all other probes of the host. */
  readonly otherProbes: AbortController;
  state: 'pending' | 'reached' | 'unreachable';
};

export type GateOptions = {
  /** Without a reach probe, every host counts as reachable until its own probes fail. */
  readonly hasReachProbe: boolean;
  /** The time allowed for the other hosts once the first was reached. A slow network delays all hosts alike. */
  readonly slowHostTimeoutMs: number;
  /**
   * Once a host is unreachable, all remaining probes are cancelled this long after the start of the collection. If
   * undefined, they run until their own timeouts.
   */
  readonly afterLossUntilMs: number | undefined;
  /** Called once, `lateAfterMs` after the first host was reached, if other hosts are still pending. */
  readonly onLate: (reached: readonly HostName[], unresponsive: readonly HostName[]) => void;
  readonly lateAfterMs: number;
};

/** The minimum time left after a host fails, so that a late failure does not cancel responses that are in flight. */
const minTimeAfterFailureMs = 300;

export class ReachGate {
  readonly #gates: ReadonlyMap<HostName, Gate>;
  readonly #signal: AbortSignal;
  readonly #options: GateOptions;
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #startedAt = performance.now();
  #isGracePeriodStarted = false;
  #areDeadlinesShortened = false;
  #wake: (() => void)[] = [];

  constructor(hosts: readonly HostName[], options: GateOptions, signal: AbortSignal) {
    this.#signal = signal;
    this.#options = options;
    this.#gates = new Map(hosts.map((host) => [host, newGate(options.hasReachProbe)]));
    if (signal.aborted) this.#abortAll();
    else signal.addEventListener('abort', this.#abortAll, {once: true});
  }

  /** Clears timers and listeners. Call it when the collection has finished. */
  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#signal.removeEventListener('abort', this.#abortAll);
  }

  signalFor(host: HostName, id: PerHostProbe | 'shared'): AbortSignal {
    const gate = this.#gates.get(host);
    if (gate === undefined) return this.#signal;
    return id === 'reach' ? gate.reach.signal : gate.otherProbes.signal;
  }

  settle(host: HostName, reach: Reading<unknown>): void {
    const gate = this.#gates.get(host);
    if (gate === undefined) return;
    gate.state = reach.kind === 'lost' ? 'unreachable' : 'reached';
    if (reach.kind === 'lost') {
      gate.otherProbes.abort(asError(host, reach.error));
      this.#shortenDeadlines();
    } else this.#startGracePeriod();
    this.#wakeAll();
  }

  /** Cancels the attempt to reach a host that does not respond to its peers either. */
  giveUp(host: HostName): void {
    const gate = this.#gates.get(host);
    if (gate?.state !== 'pending') return;
    const what = t('no response to SSH or to pings from the other controllers');
    gate.reach.abort(new HpchaError({code: 'timeout', where: host, what}));
  }

  /**
   * Returns the first of these hosts that has been reached, waiting if necessary. Returns undefined if all have failed.
   */
  async firstReached(hosts: readonly HostName[]): Promise<HostName | undefined> {
    for (;;) {
      const reached = hosts.find((host) => this.#gates.get(host)?.state === 'reached');
      if (reached !== undefined) return reached;
      const isAnyPending = hosts.some((host) => this.#gates.get(host)?.state === 'pending');
      if (!isAnyPending || this.#signal.aborted) return undefined;
      await new Promise<void>((resolve) => this.#wake.push(resolve));
    }
  }

  #startGracePeriod(): void {
    if (this.#isGracePeriodStarted) return;
    this.#isGracePeriodStarted = true;
    const seconds = (this.#options.slowHostTimeoutMs / 1000).toFixed(1);
    const what = t('no response within {seconds} s after the first controller responded', {seconds});
    const giveUp = (): void => {
      for (const [host, gate] of this.#gates) {
        if (gate.state === 'pending') gate.reach.abort(new HpchaError({code: 'timeout', where: host, what}));
      }
    };
    this.#timers.push(setTimeout(giveUp, this.#options.slowHostTimeoutMs));
    this.#timers.push(setTimeout(() => this.#reportLateHosts(), this.#options.lateAfterMs));
  }

  #reportLateHosts(): void {
    const hosts = (state: Gate['state']) =>
      [...this.#gates].filter(([, gate]) => gate.state === state).map(([host]) => host);
    const unresponsive = hosts('pending');
    if (unresponsive.length > 0) this.#options.onLate(hosts('reached'), unresponsive);
  }

  #shortenDeadlines(): void {
    const {afterLossUntilMs} = this.#options;
    if (this.#areDeadlinesShortened || afterLossUntilMs === undefined) return;
    this.#areDeadlinesShortened = true;
    const what = t('no response; the timeout was shortened because a controller is unreachable');
    const giveUp = (): void => {
      for (const [host, gate] of this.#gates)
        gate.otherProbes.abort(new HpchaError({code: 'timeout', where: host, what}));
    };
    this.#timers.push(
      setTimeout(giveUp, Math.max(minTimeAfterFailureMs, afterLossUntilMs - (performance.now() - this.#startedAt))),
    );
  }

  readonly #abortAll = (): void => {
    for (const gate of this.#gates.values()) {
      gate.reach.abort(this.#signal.reason);
      gate.otherProbes.abort(this.#signal.reason);
    }
    this.#wakeAll();
  };

  #wakeAll(): void {
    const waiting = this.#wake;
    this.#wake = [];
    for (const wake of waiting) wake();
  }
}

function newGate(hasReachProbe: boolean): Gate {
  return {
    reach: new AbortController(),
    otherProbes: new AbortController(),
    state: hasReachProbe ? 'pending' : 'reached',
  };
}

function asError(where: HostName, {code, what, hint}: ReadError): HpchaError {
  return new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
}
