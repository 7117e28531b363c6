// Decides when the poller judges: shortly after new readings arrive, once for readings that arrive together.

export type Cadence = {
  /** Signals a new reading. `complete` is true once every task has finished at least once. */
  request(complete: boolean): void;
  stop(): void;
};

/** Readings that arrive within this time are judged together. */
const batchMs = 100;
/**
 * The first judgement waits for every task's first reading, because a partial snapshot looks like a fault. A
 * powered-off controller fails its reach probe sooner, so this limit matters only if a probe hangs.
 */
const firstJudgementTimeoutMs = 6000;

export function startCadence(judge: () => void): Cadence {
  const startedAt = performance.now();
  let timer: NodeJS.Timeout | undefined;
  let hasStarted = false;
  const fire = (): void => {
    timer = undefined;
    hasStarted = true;
    judge();
  };
  return {
    request(complete) {
      if (!hasStarted && !complete) {
        timer ??= setTimeout(fire, Math.max(0, firstJudgementTimeoutMs - (performance.now() - startedAt)));
        return;
      }
      if (!hasStarted) {
        hasStarted = true;
        clearTimeout(timer);
        timer = undefined;
      }
      timer ??= setTimeout(fire, batchMs);
    },
    stop: () => clearTimeout(timer),
  };
}
