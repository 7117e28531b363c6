// The kernel's side of the nftables table hpcha_slurm: its timers, the rule that opens it, and the term that it stamps.

import type {Host} from './host.ts';
import {failure} from './process.ts';

const command = /^(flush set|add element|flush chain|add rule) inet hpcha_slurm (\w+)(.*)$/gm;

export class Gate {
  readonly #host: Host;
  /** Null while the table does not exist. Nothing is then blocked or stamped. */
  term: number | null = null;
  readonly #expiries = new Map<string, number>();
  #openingSet: string | null = null;
  #openUntil = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  get isOpen(): boolean {
    return this.term === null || this.#openUntil > this.#host.now();
  }

  /** One transaction of nft. */
  apply(commands: string): void {
    if (!commands.includes('hpcha_slurm')) return;
    if (commands.startsWith('table ')) {
      this.term = Number(/urgptr set (\d+)/.exec(commands)[1]);
      this.#expiries.clear();
      this.#openingSet = null;
    }
    if (this.term === null) throw failure('nft: No such file or directory');
    for (const [, verb, name, rest] of commands.matchAll(command)) {
      if (verb === 'flush set') this.#expiries.delete(name);
      if (verb === 'add element') this.#expiries.set(name, this.#host.now() + timeoutOf(rest));
      if (name === 'pass_if_open') this.#openingSet = verb === 'add rule' ? /@(\w+) accept/.exec(rest)[1] : null;
    }
    this.#openUntil = this.#expiries.get(this.#openingSet) ?? 0;
  }
}

function timeoutOf(element: string): number {
  return Number(/timeout (\d+)ms/.exec(element)?.[1] ?? Number.POSITIVE_INFINITY);
}
