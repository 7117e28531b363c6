// Tracks which canary streams count and whether they are stable. No fault is injected until all of them are stable.

import type {DrillSpec, StreamSpec} from '../../../base/core/drill/drill.ts';
import {isAnswering} from '../../../base/core/drill/measure.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import type {AttemptRecorder} from './attempt-recorder.ts';
import type {DrillDeps} from './drill-deps.ts';

/**
 * A stream without any acknowledgement is excluded after `excludeAfter`, if another stream of its service works. The
 * drill is refused if the streams are still unstable after the maximum.
 */
const baselineLimitsMs = {excludeAfter: 20_000, max: 45_000, maxInLab: 150_000} as const;

export class StreamStability {
  readonly #spec: DrillSpec;
  readonly #watch: AttemptRecorder;
  readonly #deps: DrillDeps;
  /** Streams that never succeeded although others of the same service do. The cause is a firewall, not a fault. */
  #excluded: ReadonlySet<string> = new Set();
  #hasSecondObserver = false;

  constructor(spec: DrillSpec, watch: AttemptRecorder, deps: DrillDeps) {
    this.#spec = spec;
    this.#watch = watch;
    this.#deps = deps;
  }

  /** Includes the streams of the observer on a controller. */
  withController(): void {
    this.#hasSecondObserver = true;
  }

  get streams(): readonly StreamSpec[] {
    return this.#spec.streams.filter(
      ({id, vantage}) => (vantage === 'console' || this.#hasSecondObserver) && !this.#excluded.has(id),
    );
  }

  get isStable(): boolean {
    return this.#watch.unstable(this.streams).length === 0;
  }

  get isAnswering(): boolean {
    return this.streams.every(({id, periodMs}) => isAnswering(this.#watch.of(id), this.#watch.now(), periodMs));
  }

  /**
   * Resolves when every stream is stable, because a canary that fails before the fault cannot measure it. Rejects with
   * `refused`.
   */
  async baseline(throwIfStopped: () => void, signal: AbortSignal): Promise<void> {
    const {baselineMs} = this.#spec.waits;
    const startedAt = this.#watch.now();
    for (;;) {
      await sleep(250, signal);
      throwIfStopped();
      const since = this.#watch.now() - startedAt;
      const unstableIds = this.#watch.unstable(this.streams);
      if (since >= baselineMs && unstableIds.length === 0) return;
      if (since >= baselineMs + baselineLimitsMs.excludeAfter) this.#excludeUnreachable(unstableIds);
      // All hosts of a lab share one machine, which may be busy with other work.
      if (since < baselineMs + (this.#deps.support.config.lab ? baselineLimitsMs.maxInLab : baselineLimitsMs.max))
        continue;
      const what = t('no fault was injected, because these canaries were not stable during the baseline: {canaries}', {
        canaries: unstableIds.join(', '),
      });
      const hint = 'hpcha-tui status; hpcha-tui test --all';
      throw new HpchaError({code: 'refused', where: this.#spec.drill, what, hint});
    }
  }

  #excludeUnreachable(unstableIds: readonly string[]): void {
    const watched = this.streams;
    const unresponsive = watched.filter(({id, service}) => {
      const others = watched.filter(
        (each) => each.service === service && each.id !== id && !unstableIds.includes(each.id),
      );
      return this.#watch.acked(id) === 0 && others.length > 0;
    });
    if (unresponsive.length === 0) return;
    this.#excluded = new Set([...this.#excluded, ...unresponsive.map(({id}) => id)]);
    this.#deps.progress(
      t('these canaries never reached their service and are left out: {canaries}', {
        canaries: [...this.#excluded].join(', '),
      }),
    );
  }
}
