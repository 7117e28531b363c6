// Sends a heartbeat for the cluster lock every five seconds, and tracks whether the run still holds the lock.

import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import type {Clock} from '../clock.ts';
import type {StopReasons} from '../stop-reasons.ts';
import type {ClusterLock} from './cluster-lock.ts';
import {unresponsiveAfterSeconds} from './see-locks.ts';

const everyMs = 5_000;
/** A sign that hangs must not delay the next one; a machine that is too busy for that is asked with more patience. */
const answerMs = {sure: 4_000, unsure: 15_000} as const;
/** A confirmation is good for so long: well before anybody is told that the lock is orphaned and may be released. */
const goodForMs = (unresponsiveAfterSeconds - 10) * 1_000;
/** Looks, one a second, until a run that is cut off ends, and until a way back is gone without an answer. */
const patience = {onward: 600, back: 15} as const;

/** What is asked before a step: a Runner that was cut off may have lost its lock to somebody who changes the cluster now. */
export type LockHeartbeat = {
  /** Resolves when a majority has lately confirmed the lock, or when no further step may begin. `say`: why it takes so long. */
  untilConfirmed(report: (line: Text) => void): Promise<void>;
  /** For steps that take something back: they are done without a majority too, but never under somebody else's lock. */
  isTaken(): Promise<boolean>;
};

/** Begins at once; `stop` resolves when no sign is on its way any more. */
export function keepHeartbeat(
  lock: ClusterLock,
  clock: Clock,
  doing: () => Text,
  stops: Pick<StopReasons, 'lockLost' | 'reason'>,
): LockHeartbeat & {stop(): Promise<void>} {
  const ending = new AbortController();
  let heldAt = clock.now();
  let taken = false;
  const isSure = (): boolean => {
    // A clock that was set back tells nothing.
    const age = clock.now() - heldAt;
    return age >= 0 && age < goodForMs;
  };
  const loop = async (): Promise<void> => {
    while (!ending.signal.aborted) {
      await clock.sleep(everyMs, ending.signal);
      if (ending.signal.aborted) return;
      const begun = clock.now();
      const answer = await lock.heartbeat(doing(), isSure() ? answerMs.sure : answerMs.unsure);
      if (answer.kind === 'held') heldAt = begun;
      if (answer.kind === 'taken') taken = true;
      if (answer.kind === 'taken' || answer.kind === 'released') stops.lockLost(answer.why);
    }
  };
  /** Counted in looks: after a laptop has slept, its clock says that all patience is over. */
  const wait = async (reads: number, isOver: () => boolean): Promise<void> => {
    for (let round = 0; round < reads && !isSure() && !isOver(); round += 1) await clock.sleep(1_000, ending.signal);
  };
  let doubt: Promise<void> | null = null;
  const running = loop();
  return {
    async untilConfirmed(report) {
      if (isSure()) return;
      report(t('waiting until a majority of the controllers confirms the lock'));
      await wait(patience.onward, () => stops.reason() !== null);
      if (!isSure() && stops.reason() === null)
        stops.lockLost(t('too few controllers respond to confirm that this run still holds the lock'));
    },
    async isTaken() {
      // Once a run: a service may stand still until its ways back are gone, and the others may be dead for good.
      doubt ??= isSure() ? null : wait(patience.back, () => taken);
      await doubt;
      return taken;
    },
    async stop() {
      ending.abort();
      await running;
    },
  };
}
