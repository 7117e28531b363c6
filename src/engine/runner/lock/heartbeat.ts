// Sends a heartbeat for the cluster lock every five seconds, and tracks whether the run still holds the lock.

import type {Text} from '../../../base/core/message.ts';
import type {Clock} from '../../../base/system/clock.ts';
import {t} from '../../../base/text/phrases.ts';
import type {StopReasons} from '../stop-reasons.ts';
import type {ClusterLock} from './cluster-lock.ts';
import {unresponsiveAfterSeconds} from './read-locks.ts';

const heartbeatIntervalMs = 5_000;
/**
 * A hanging heartbeat must not delay the next one. Once the lock is unconfirmed, a busy host gets more time to respond.
 */
const heartbeatTimeoutMs = {confirmed: 4_000, unconfirmed: 15_000} as const;
/** A confirmation is valid for this long. It expires well before other operators are shown the lock as orphaned. */
const confirmationValidMs = (unresponsiveAfterSeconds - 10) * 1_000;
/**
 * How many one-second polls to wait for a confirmation: before a cut-off run gives up, and before cleanup steps proceed
 * without one.
 */
const maxWaitPolls = {beforeStep: 600, beforeCleanup: 15} as const;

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
export function startHeartbeat(
  lock: ClusterLock,
  clock: Clock,
  status: () => Text,
  stops: Pick<StopReasons, 'lockLost' | 'reason'>,
): LockHeartbeat & {stop(): Promise<void>} {
  const stopping = new AbortController();
  const readClocks = () => ({wall: clock.now(), monotonic: clock.monotonicMs()});
  let confirmedAt = readClocks();
  let taken = false;
  const isConfirmed = (): boolean => {
    // The wall clock can be set back, and the monotonic clock stops while the host is suspended, so both must agree.
    const {wall, monotonic} = readClocks();
    return Math.max(wall - confirmedAt.wall, monotonic - confirmedAt.monotonic) < confirmationValidMs;
  };
  const loop = async (): Promise<void> => {
    while (!stopping.signal.aborted) {
      await clock.sleep(heartbeatIntervalMs, stopping.signal);
      if (stopping.signal.aborted) return;
      const sentAt = readClocks();
      const result = await lock.heartbeat(
        status(),
        isConfirmed() ? heartbeatTimeoutMs.confirmed : heartbeatTimeoutMs.unconfirmed,
      );
      if (result.kind === 'held') confirmedAt = sentAt;
      if (result.kind === 'taken') taken = true;
      if (result.kind === 'taken' || result.kind === 'released') stops.lockLost(result.why);
    }
  };
  /**
   * The wait counts polls instead of elapsed time, because the clock jumps past any deadline when a laptop wakes from
   * sleep.
   */
  const wait = async (maxPolls: number, isOver: () => boolean): Promise<void> => {
    for (let round = 0; round < maxPolls && !isConfirmed() && !isOver(); round += 1)
      await clock.sleep(1_000, stopping.signal);
  };
  let confirmationWait: Promise<void> | null = null;
  const running = loop();
  return {
    async untilConfirmed(report) {
      if (isConfirmed()) return;
      report(t('waiting until a majority of the controllers confirms the lock'));
      await wait(maxWaitPolls.beforeStep, () => stops.reason() !== null);
      if (!isConfirmed() && stops.reason() === null)
        stops.lockLost(t('too few controllers respond to confirm that this run still holds the lock'));
    },
    async isTaken() {
      // This waits only once per run. A service may be down until the cleanup has finished, and the other controllers
      // may never return.
      confirmationWait ??= isConfirmed() ? null : wait(maxWaitPolls.beforeCleanup, () => taken);
      await confirmationWait;
      return taken;
    },
    async stop() {
      stopping.abort();
      await running;
    },
  };
}
