// A model of native/slurmctld-hook.c, and of the receivers that wait for a held message.

import type {Slurmctld} from './slurmctld.ts';

/** Slurm's numbers of the requests, and of the launch. */
export const messageTypes = {submit: 4003, launch: 4005, complete: 5018, requeue: 5023, cancel: 5032};

/** MessageTimeout: the receiver has closed the connection by then. */
export const messageTimeoutMs = 20_000;

export class Hook {
  readonly #daemon: Slurmctld;
  readonly #report: (line: string) => void;
  /** Null if the library is not preloaded. */
  readonly #passing: readonly number[] | null;
  #held: {ticket: number; deliver(): void}[] = [];
  #isReady = false;
  #isHolding = false;
  #hasReportedWaiting = false;
  #requested = 0;
  #saved = 0;
  #released = 0;
  issued = 0;

  constructor(daemon: Slurmctld, env: Record<string, string>, report: (line: string) => void) {
    this.#daemon = daemon;
    this.#report = report;
    this.#passing = env.LD_PRELOAD === undefined ? null : env.HPCHA_HOOK_PASSES.split(',').map(Number);
  }

  get isSaveDue(): boolean {
    return this.#requested > this.#saved;
  }

  /** The save thread does not end before this is false. */
  get awaitsRelease(): boolean {
    return this.#isHolding && this.#released < this.#saved;
  }

  saveThreadStarted(): void {
    this.#isReady = this.#passing !== null && this.#daemon.host.world.setup.hook !== 'unsupported';
    if (this.#isReady) this.#report('ready 0');
  }

  saveFinished(ticket: number): void {
    if (!this.#isReady || ticket <= this.#saved) return;
    this.#saved = ticket;
    this.#report(`saved ${ticket}`);
  }

  /** `arrive` gets false if the receiver has given up. It is not called at all if slurmctld dies first. */
  send(kind: keyof typeof messageTypes, arrive: (isDelivered: boolean) => void): void {
    const {host} = this.#daemon;
    const needsSave = this.#passing?.includes(messageTypes[kind]) === false;
    const sentAt = host.world.scheduler.now;
    const deliver = (): void =>
      arrive((kind === 'requeue' || host.gate.isOpen) && host.world.scheduler.now - sentAt < messageTimeoutMs);
    if (needsSave) this.issued += 1;
    this.#reportWaiting();
    if (needsSave && this.#isHolding) this.#held.push({ticket: this.issued, deliver});
    else deliver();
  }

  obey(line: string): void {
    if (!this.#isReady) return;
    const [command, ticket] = line.split(' ');
    if (command === 'ping') this.#daemon.pingNodes();
    if (command === 'release') this.#release(Number(ticket));
    if (command === 'hold') {
      this.#isHolding = true;
      this.#report(`holding ${this.issued}`);
    }
    if (command === 'save') {
      this.#requested = this.issued;
      this.#daemon.requestSave();
    }
  }

  #release(ticket: number): void {
    const due = this.#held.filter((each) => each.ticket <= ticket);
    this.#held = this.#held.slice(due.length);
    this.#released = Math.max(this.#released, ticket);
    this.#hasReportedWaiting = false;
    for (const {deliver} of due) deliver();
    this.#reportWaiting();
  }

  #reportWaiting(): void {
    if (this.#hasReportedWaiting || this.issued <= this.#released) return;
    this.#hasReportedWaiting = true;
    this.#report(`waiting ${this.issued}`);
  }
}
