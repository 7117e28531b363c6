// The drill engine: preflight, baseline, arm, inject, observe, restore, heal, verify
// (docs/development/services.md#drill-engine). However a drill ends, the fault is undone first.

import {open} from 'node:fs/promises';
import {availableParallelism, loadavg} from 'node:os';
import type {DrillSpec, DrillState} from '../../../base/core/drill/drill.ts';
import type {DrillMoments} from '../../../base/core/drill/measure.ts';
import type {DrillReport} from '../../../base/core/drill/report.ts';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Finding} from '../../../base/core/finding.ts';
import {concat} from '../../../base/core/message.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import {AttemptLog} from './attempt-log.ts';
import {AttemptRecorder} from './attempt-recorder.ts';
import {clearCanaryStores, makeCanaryStores, readCanaryStores} from './canary-stores.ts';
import {composeReport} from './compose-report.ts';
import {watchFromConsole} from './console-canaries.ts';
import {clearHost} from './dead-man.ts';
import type {DrillDeps} from './drill-deps.ts';
import {attemptsPath, makeDrillDirectory} from './drill-store.ts';
import {checkExpectations} from './expectations.ts';
import {type Armed, arm, inject, restore} from './fault.ts';
import {Impact} from './impact.ts';
import {type ControllerObserver, watchFromController} from './observers.ts';
import {checkPreflight} from './preflight.ts';
import {waitUntilHealed} from './recovery-wait.ts';
import {redisLocations} from './redis-canary.ts';
import {StreamStability} from './stream-stability.ts';

/**
 * Probes use CPU time that the controllers need for the recovery being measured, so the first status check is delayed.
 */
const firstStatusDelayMs = 8_000;
const pollMs = 8_000;
/** How long the canaries continue after the fault is undone, if all are stable, if all answer, and at most. */
const failbackWatchMs = {stable: 12_000, answering: 40_000, max: 120_000} as const;

/**
 * Rejects if the drill could not start or could not be completed. Undoing the fault has then already been attempted.
 */
export async function executeDrill(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<DrillReport> {
  const directory = await makeDrillDirectory(deps.state, deps.runId);
  const log = new AttemptLog(await open(attemptsPath(directory), 'ax', 0o600));
  const drill = new Drill(spec, deps, new AttemptRecorder(spec.streams, log), signal);
  return drill.run();
}

class Drill {
  readonly #spec: DrillSpec;
  readonly #deps: DrillDeps;
  readonly #watch: AttemptRecorder;
  readonly #signal: AbortSignal;
  readonly #startedAt: string;
  readonly #states: {state: DrillState; at: number}[] = [];
  readonly #impact: Impact;
  readonly #stability: StreamStability;
  readonly #findings: Finding[] = [];
  readonly #stopWatching = new AbortController();
  #watching: Promise<void> = Promise.resolve();
  #observer: ControllerObserver = {
    why: t('the observer was not started'),
    stop: async () => undefined,
    offset: () => null,
  };
  #armed: Armed | null = null;
  #injectAt: number | null = null;
  #restoreAt: number | null = null;
  #greenAt: number | null = null;
  #endAt: number | null = null;
  #hasCanaryStores = false;
  #aborted = false;

  constructor(spec: DrillSpec, deps: DrillDeps, watch: AttemptRecorder, signal: AbortSignal) {
    this.#spec = spec;
    this.#deps = deps;
    this.#watch = watch;
    this.#signal = signal;
    this.#stability = new StreamStability(spec, watch, deps);
    this.#impact = new Impact(deps, () => watch.now());
    this.#startedAt = new Date(deps.clock.now()).toISOString();
  }

  async run(): Promise<DrillReport> {
    try {
      this.#enterState('preflight');
      await checkPreflight(this.#spec, this.#deps, this.#signal);
      await this.#prepare();
      await this.#injectAndObserve().catch((thrown: unknown) => this.#abort(thrown));
      await this.#restore();
      await this.#watchFailback();
      await this.#heal();
      return await this.#verify();
    } finally {
      await this.#cleanUp();
    }
  }

  #enterState(state: DrillState): void {
    const elapsedMs = Math.round(this.#watch.now());
    this.#states.push({state, at: elapsedMs});
    this.#deps.emit({type: 'drill-state', step: this.#deps.step, state, elapsedMs});
    this.#deps.progress(t(`{seconds} s: ${state}`, {seconds: (elapsedMs / 1000).toFixed(1)}));
  }

  /**
   * Creates the canary stores, starts the observers, measures the baseline and arms the dead-man timer. A failure here
   * happens before any fault is injected.
   */
  async #prepare(): Promise<void> {
    const {waits, vantage} = this.#spec;
    this.#hasCanaryStores = true;
    const password = await makeCanaryStores(this.#spec, this.#deps, this.#signal);
    const locations = redisLocations(this.#spec, this.#deps);
    const maxDurationMs = waits.baselineMs + waits.mostMs + waits.healMs + 120_000;
    if (vantage !== null) {
      const options = {host: vantage, password, places: locations, mostMs: maxDurationMs};
      this.#observer = await watchFromController(options, this.#watch, this.#deps, this.#signal);
    } else this.#observer = {...this.#observer, why: t('no other controller can act as an observer')};
    this.#watching = this.#watchAll(locations);
    this.#enterState('baseline');
    if (this.#observer.why === null) this.#stability.withController();
    await this.#stability.baseline(() => this.#throwIfStopped(), this.#signal);
    // The timer is armed as late as possible, so that its whole duration is available for the fault.
    this.#armed = await arm(this.#spec, this.#deps, this.#signal);
    this.#enterState('armed');
  }

  async #watchAll(locations: ReturnType<typeof redisLocations>): Promise<void> {
    const stop = this.#stopWatching.signal;
    const ticks = async (): Promise<void> => {
      while (!stop.aborted) {
        await sleep(1_000, stop);
        const elapsedMs = Math.round(this.#watch.now());
        this.#deps.emit({type: 'drill-tick', step: this.#deps.step, elapsedMs, streams: this.#watch.tick()});
      }
    };
    await Promise.all([watchFromConsole(this.#watch, locations, this.#deps, stop), ticks()]);
  }

  async #injectAndObserve(): Promise<void> {
    this.#enterState('inject');
    await inject(this.#spec, this.#deps, this.#signal, () => {
      this.#injectAt ??= this.#watch.now();
    });
    this.#injectAt ??= this.#watch.now();
    this.#enterState('observe');
    if (this.#spec.injections.length > 0) await this.#observe(this.#injectAt);
    this.#findings.push(...(await checkExpectations(this.#spec, this.#impact.seen, this.#deps, this.#signal)));
  }

  /** Once the fault is injected, an aborted drill is restored, healed and reported like any other. */
  #abort(thrown: unknown): void {
    if (this.#injectAt === null || this.#signal.aborted) throw thrown;
    const why = toHpchaError(thrown, this.#spec.drill).what;
    this.#aborted = true;
    this.#deps.progress(why);
    const params = {drill: this.#spec.drill, why};
    this.#findings.push({code: 'DrillAborted', level: 'critical', where: this.#spec.target, params});
  }

  async #observe(injectAt: number): Promise<void> {
    const {waits} = this.#spec;
    let nextStatusAt = injectAt + firstStatusDelayMs;
    let statusRead: Promise<void> | null = null;
    for (;;) {
      await sleep(250, this.#signal);
      this.#throwIfStopped();
      const since = this.#watch.now() - injectAt;
      if (statusRead === null && this.#watch.now() >= nextStatusAt) {
        nextStatusAt = this.#watch.now() + pollMs;
        statusRead = this.#impact.probe(this.#signal).finally(() => {
          statusRead = null;
        });
      }
      const steady = this.#stability.isStable;
      if ((since >= waits.observeMs && steady) || since >= waits.mostMs) break;
    }
    await statusRead;
    await this.#impact.probe(this.#signal);
  }

  #throwIfStopped(): void {
    const why = this.#deps.stopRequested();
    if (why !== null)
      throw new HpchaError({
        code: 'refused',
        where: this.#spec.drill,
        what: t('the drill was stopped early: {why}', {why}),
      });
    const {abortFinding: found} = this.#impact;
    if (found === null) return;
    const what = t('{code} was detected on {host}; aborting the drill and undoing the fault', {
      code: found.code,
      host: found.where,
    });
    throw new HpchaError({code: 'refused', where: this.#spec.drill, what});
  }

  async #restore(): Promise<void> {
    this.#enterState('restore');
    this.#restoreAt = this.#watch.now();
    await restore(this.#spec, this.#deps, this.#armed);
    this.#armed = null;
    for (const action of this.#spec.recover) await this.#recover(action);
  }

  /** An action may first return a plan that only collects evidence. It is then planned again, a few times at most. */
  async #recover(action: string): Promise<void> {
    for (let round = 1; round <= 4; round += 1) {
      const answer = await this.#deps.support.ask(action, this.#signal);
      this.#deps.progress(concat`${action}: ${answer.kind === 'refusal' ? 'refused' : answer.plan.title}`);
      await this.#deps.executePlan(answer, this.#signal);
      if (answer.kind === 'plan') return;
    }
  }

  /**
   * A returning node can cause a second interruption, for example when the primary slurmctld takes control back. The
   * canaries therefore continue until they are stable again.
   */
  async #watchFailback(): Promise<void> {
    this.#enterState('heal');
    const startedAt = this.#watch.now();
    for (;;) {
      await sleep(500, this.#signal);
      const since = this.#watch.now() - startedAt;
      if (since >= failbackWatchMs.stable && this.#stability.isStable) break;
      if (since >= failbackWatchMs.answering && this.#stability.isAnswering) break;
      if (since >= failbackWatchMs.max) break;
    }
    this.#endAt = this.#watch.now();
    await this.#stopCanaries();
  }

  async #heal(): Promise<void> {
    const healed = await waitUntilHealed(this.#spec, this.#deps, this.#impact, () => this.#watch.now(), this.#signal);
    this.#greenAt = healed.greenAt;
    this.#findings.push(...healed.findings);
  }

  async #verify(): Promise<DrillReport> {
    this.#enterState('verify');
    const endAt = this.#endAt ?? this.#watch.now();
    const reads = await readCanaryStores(this.#spec, this.#watch.attempts, this.#deps, this.#signal);
    this.#enterState('reported');
    const moments: DrillMoments = {injectAt: this.#injectAt, restoreAt: this.#restoreAt, greenAt: this.#greenAt, endAt};
    return composeReport({
      machine: {processors: availableParallelism(), load: loadavg()},
      ...{
        spec: {...this.#spec, streams: this.#stability.streams},
        deps: this.#deps,
        moments,
        attempts: this.#watch.attempts,
        reads,
        states: this.#states,
      },
      ...{
        seen: this.#impact.seen,
        causes: this.#impact.causes,
        findings: [...this.#findings, ...this.#impact.afterRestore],
        startedAt: this.#startedAt,
        aborted: this.#aborted,
      },
      ...{vantageWhy: this.#observer.why, clockOffset: this.#observer.offset(), dropped: this.#watch.dropped},
    });
  }

  async #stopCanaries(): Promise<void> {
    this.#stopWatching.abort();
    await Promise.all([this.#observer.stop(), this.#watching]);
  }

  /**
   * Always runs, even after a failure. It undoes the fault and then removes the canary data. Errors are reported and do
   * not stop the remaining cleanup.
   */
  async #cleanUp(): Promise<void> {
    const signal = AbortSignal.timeout(180_000);
    const report = (thrown: unknown): void => this.#deps.progress(toHpchaError(thrown, this.#spec.drill).message);
    if (this.#armed !== null) {
      this.#enterState('restore');
      const isDone = await restore(this.#spec, this.#deps, this.#armed).then(() => true, report);
      if (isDone === true) this.#armed = null;
      await this.#stopCanaries().catch(report);
      // Files that are deleted while a brick is still healing would reappear on that brick as orphans.
      if (this.#injectAt !== null) await this.#heal().catch(report);
    }
    await this.#stopCanaries().catch(report);
    if (this.#hasCanaryStores)
      await clearCanaryStores(this.#spec, this.#watch.attempts, this.#deps, signal).catch(report);
    const {target, vantage, injections} = this.#spec;
    // Hosts that are still armed are not cleaned, because only their dead-man timer can now undo the fault.
    const armed = this.#armed?.scripted ?? [];
    const hosts = new Set([target, ...injections.map(({on}) => on), ...(vantage === null ? [] : [vantage])]);
    for (const host of armed) hosts.delete(host);
    await Promise.all([...hosts].map((host) => clearHost(host, this.#deps, signal).catch(report)));
    await this.#watch.close().catch(report);
  }
}
