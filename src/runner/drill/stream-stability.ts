// Tracks which canary streams count and whether they are stable. No fault is injected until all of them are stable.

import type {DrillSpec, StreamSpec} from '../../core/drill/drill.ts';
import {HpchaError} from '../../core/error.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';
import {pause} from './stream.ts';
import type {Watch} from './watch.ts';

/**
 * A stream without any acknowledgement is excluded after the first time, if another stream of its service works. The
 * drill is refused if the streams are still unstable after the maximum.
 */
const patienceMs = {mute: 20_000, most: 45_000, mostInLab: 150_000} as const;

export class Steady {
  readonly #spec: DrillSpec;
  readonly #watch: Watch;
  readonly #deps: DrillDeps;
  /** Streams that never succeeded although others of the same service do. The cause is a firewall, not a fault. */
  #mute: ReadonlySet<string> = new Set();
  #both = false;

  constructor(spec: DrillSpec, watch: Watch, deps: DrillDeps) {
    this.#spec = spec;
    this.#watch = watch;
    this.#deps = deps;
  }

  /** Includes the streams of the observer on a controller. */
  withController(): void {
    this.#both = true;
  }

  get streams(): readonly StreamSpec[] {
    return this.#spec.streams.filter(({id, vantage}) => (vantage === 'console' || this.#both) && !this.#mute.has(id));
  }

  get isSteady(): boolean {
    return this.#watch.unstable(this.streams).length === 0;
  }

  /**
   * Resolves when every stream is stable, because a canary that fails before the fault cannot measure it. Rejects with
   * `refused`.
   */
  async baseline(refuseToGoOn: () => void, signal: AbortSignal): Promise<void> {
    const {baselineMs} = this.#spec.waits;
    const begun = this.#watch.now();
    for (;;) {
      await pause(250, signal);
      refuseToGoOn();
      const since = this.#watch.now() - begun;
      const open = this.#watch.unstable(this.streams);
      if (since >= baselineMs && open.length === 0) return;
      if (since >= baselineMs + patienceMs.mute) this.#muteSilent(open);
      // All hosts of a lab share one machine, which may be busy with other work.
      if (since < baselineMs + (this.#deps.support.config.lab ? patienceMs.mostInLab : patienceMs.most)) continue;
      const what = t('no fault was injected, because these canaries were not stable during the baseline: {canaries}', {
        canaries: open.join(', '),
      });
      const hint = 'hpcha-tui status; hpcha-tui test --all';
      throw new HpchaError({code: 'refused', where: this.#spec.drill, what, hint});
    }
  }

  #muteSilent(open: readonly string[]): void {
    const watched = this.streams;
    const unresponsive = watched.filter(({id, service}) => {
      const others = watched.filter((each) => each.service === service && each.id !== id && !open.includes(each.id));
      return this.#watch.acked(id) === 0 && others.length > 0;
    });
    if (unresponsive.length === 0) return;
    this.#mute = new Set([...this.#mute, ...unresponsive.map(({id}) => id)]);
    this.#deps.progress(
      t('these canaries never reached their service and are left out: {canaries}', {
        canaries: [...this.#mute].join(', '),
      }),
    );
  }
}
