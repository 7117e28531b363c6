// Requests the heartbeat URL once a minute, so that an outside service notices when no controller is monitoring.

import type {Instant} from '../../base/core/reading.ts';

const intervalMs = 60_000;

/** Call the result after each assessment. The heartbeat has no timer, so it also stops if the assessments stop. */
export function heartbeat(deps: {
  readonly now: () => Instant;
  readonly request: () => Promise<unknown>;
  readonly failed: (thrown: unknown) => void;
}): () => void {
  let lastAt = Number.NEGATIVE_INFINITY;
  return () => {
    // The absolute value keeps the heartbeat going after the clock was set back.
    if (Math.abs(deps.now() - lastAt) < intervalMs) return;
    lastAt = deps.now();
    deps.request().catch(deps.failed);
  };
}
