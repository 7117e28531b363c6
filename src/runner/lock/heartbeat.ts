// Sends a heartbeat for the cluster lock every five seconds, and tracks whether the run still holds the lock.

import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import type {Clock} from '../clock.ts';
import type {StopReasons} from '../stop-reasons.ts';
import type {ClusterLock} from './cluster-lock.ts';
import {unresponsiveAfterSeconds} from './see-locks.ts';

const everyMs = 5_000;
/**
 * A hanging heartbeat must not delay the next one. Once the lock is unconfirmed, a busy host gets more time to respond.
 */
const answerMs = {sure: 4_000, unsure: 15_000} as const;
/** A confirmation is valid for this long. It expires well before other operators are shown the lock as orphaned. */
const goodForMs = (unresponsiveAfterSeconds - 10) * 1_000;
/**
 * How many one-second polls to wait for a confirmation: before a cut-off run gives up, and before cleanup steps proceed
 * without one.
 */
const patience = {onward: 600, back: 15} as const;

/**
 * Consulted before each step. A Runner that was cut off may have lost its lock to another run that is now changing the
 * cluster.
 */
export type LockHeartbeat = {
  /**
   * Resolves when a majority has recently confirmed the lock, or when no further step may start. `report` receives the
   * reason for a delay.
   */
  untilConfirmed(report: (line: Text) => void): Promise<void>;
  /** For cleanup steps, which run even without a majority, but never while another run holds the lock. */
  isTaken(): Promise<boolean>;
};

/** Starts the heartbeat. `stop` resolves when no heartbeat is in flight any more. */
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
    // If the clock was set back, the age of the confirmation is unknown.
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
  /**
   * The wait counts polls instead of elapsed time, because the clock jumps past any deadline when a laptop wakes from
   * sleep.
   */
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
      // This waits only once per run. A service may be down until the cleanup has finished, and the other controllers
      // may never return.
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
