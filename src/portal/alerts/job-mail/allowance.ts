// Limits how many mails each user's jobs cause. What exceeds the limit waits, and is then combined into one mail.

import type {QueuedMail} from './queued-mail.ts';

const burst = 10;
const refillMs = 5 * 60_000;

export const ownerOf = ({user, recipients}: QueuedMail): string => user || recipients.join();

export class Allowance {
  /** When each owner may send a whole burst again. */
  readonly #fullAt = new Map<string, number>();

  /** The mails that may be sent now, each made of one or more of `waiting`. The oldest come first. */
  take(waiting: readonly QueuedMail[], now: number): readonly (readonly QueuedMail[])[] {
    return [...Map.groupBy(waiting, ownerOf)].flatMap(([owner, own]) => {
      const fullAt = Math.max(now, this.#fullAt.get(owner) ?? 0);
      const allowed = Math.max(0, burst - Math.ceil((fullAt - now) / refillMs));
      const groups =
        own.length <= allowed
          ? own.map((each) => [each])
          : [...Map.groupBy(own, ({recipients}) => recipients.join()).values()].slice(0, allowed);
      this.#fullAt.set(owner, fullAt + groups.length * refillMs);
      return groups;
    });
  }

  /** Returns the allowance of a mail that the server did not get. */
  refund(mail: QueuedMail): void {
    this.#fullAt.set(ownerOf(mail), (this.#fullAt.get(ownerOf(mail)) ?? 0) - refillMs);
  }

  /** Nothing would be forgotten if the process exited now. */
  isUnused(now: number): boolean {
    return [...this.#fullAt.values()].every((fullAt) => fullAt <= now);
  }
}
