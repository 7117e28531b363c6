// Aborts all probes of a controller as soon as it is known to be unreachable, so that a failure costs one timeout.

import {HpchaError} from '../../base/core/error.ts';
import type {ReadError, Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';

export class HostGates {
  readonly #open = new Map<HostName, AbortController>();

  /** Returns a signal that aborts with the outer one, or when the controller becomes unreachable. */
  signalFor(host: HostName, outer: AbortSignal): AbortSignal {
    const gate = this.#open.get(host) ?? new AbortController();
    this.#open.set(host, gate);
    return AbortSignal.any([outer, gate.signal]);
  }

  /** Called with every reading of `reach`. */
  settle(host: HostName, reach: Reading<unknown>): void {
    if (reach.kind !== 'lost') return;
    this.#open.get(host)?.abort(asError(host, reach.error));
    this.#open.delete(host);
  }
}

function asError(host: HostName, {code, what, hint}: ReadError): HpchaError {
  return new HpchaError({code, where: host, what, ...(hint === undefined ? {} : {hint})});
}
