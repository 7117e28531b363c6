// The supervisor's side of the channel to the hook in slurmctld (native/slurmctld-hook.c).
//
// The hook gives each reply and launch a ticket, and reports the highest ticket that a save of slurmctld covers.
// Invariant: a ticket is released only after a majority has a state that was captured after that report.

import type {System} from '../system/system.ts';

/** slurmctld does not repeat a save that failed. */
const requestEveryMs = 2000;

const waitStepMs = 100;

export class HookChannel {
  readonly #system: System;
  readonly #send: (command: string) => void;
  readonly #events = new Set<string>();
  #waiting = 0;
  #saved = 0;
  #released = 0;
  #waitingSince = 0;
  #requestedAt = 0;
  #nextReport = new AbortController();

  constructor(system: System, send: (command: string) => void) {
    this.#system = system;
    this.#send = send;
  }

  readReport(line: string): void {
    const [event = '', ticket] = line.split(' ');
    this.#events.add(event);
    if (event === 'saved') this.#saved = Number(ticket);
    if (event === 'waiting') {
      this.#waiting = Number(ticket);
      this.#waitingSince = this.#system.now();
    }
    if (event === 'waiting' || event === 'ready') this.#requestSave();
    this.#nextReport.abort('');
    this.#nextReport = new AbortController();
  }

  /** The time counts in steps, so that a supervisor that was frozen reads the pending reports before it gives up. */
  async awaitReport(event: 'ready' | 'waiting' | 'saved' | 'holding', ms: number, stop: AbortSignal): Promise<boolean> {
    for (let waitedMs = 0; waitedMs < ms && !this.#events.has(event) && !stop.aborted; waitedMs += waitStepMs) {
      this.#repeatRequest();
      await this.#system.sleep(waitStepMs, this.#nextReport.signal);
    }
    return this.#events.has(event);
  }

  /** Resolves to a ticket that is saved and not released yet, or to null if there is none within that time. */
  async awaitSavedTicket(ms: number): Promise<number | null> {
    this.#repeatRequest();
    const deadline = this.#system.now() + ms;
    while (this.#saved <= this.#released && this.#system.now() < deadline)
      await this.#system.sleep(deadline - this.#system.now(), this.#nextReport.signal);
    return this.#saved > this.#released ? this.#saved : null;
  }

  release(ticket: number): void {
    this.#released = ticket;
    this.#send(`release ${ticket}`);
  }

  /** From now on the hook keeps back the messages. Before, it only counts them. */
  startHolding(): void {
    this.#send('hold');
  }

  /** Makes slurmctld ping the compute nodes now, and request the registration of the next group of them. */
  pingNodes(): void {
    this.#send('ping');
  }

  /** For how long a message has been waiting for a save of slurmctld. */
  overdueMs(): number {
    return this.#waiting > this.#saved ? this.#system.now() - this.#waitingSince : 0;
  }

  /** A slurmctld that is paused cannot save. */
  restartOverdueClock(): void {
    this.#waitingSince = this.#system.now();
  }

  #repeatRequest(): void {
    if (this.#system.now() - this.#requestedAt >= requestEveryMs) this.#requestSave();
  }

  /** Without its save thread the hook reads no commands. */
  #requestSave(): void {
    if (this.#waiting <= this.#saved || !this.#events.has('ready')) return;
    this.#requestedAt = this.#system.now();
    this.#send('save');
  }
}
