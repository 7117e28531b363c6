// Executes one step: inspect the host, check the preconditions, apply the change and verify it. Exit code 0 alone never
// counts as success.

import type {DrillSpec} from '../../base/core/drill/drill.ts';
import {type HpchaError, isNoResponse, toHpchaError} from '../../base/core/error.ts';
import {joinTexts, type Text} from '../../base/core/message.ts';
import type {Permit} from '../../base/core/permit.ts';
import type {Step} from '../../base/core/plan.ts';
import type {StepResult} from '../../base/core/run-event.ts';
import type {SecretValues} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {stateTransferTimeoutMs} from '../../base/core/state-transfer.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import type {HostConnection} from '../transport/host.ts';
import type {Applied, ApplyContext, Inspection, ProgramSource} from './operations/contract.ts';
import {applyOperation, inspectOperation} from './operations/registry.ts';
import {createRestartMarkers, removeRestartMarker} from './operations/restart-markers.ts';
import {type CheckDeps, checkTimeoutMs, evaluateChecks, waitForChecks} from './poll-checks.ts';

export type StepDeps = CheckDeps & {
  readonly secrets: SecretValues;
  readonly permit: Permit;
  connection(host: HostName): HostConnection;
  /** A reason to start no further step and to stop waiting for this step's checks, or null to continue. */
  stopRequested(): Text | null;
  /** The executable that a `program` operation uploads, if the Runner has one. */
  readonly program?: ProgramSource;
  /** Called before a step changes anything. Returns an error message, or null on success. */
  readonly announce?: (step: Step, signal: AbortSignal) => Promise<Text | null>;
  /** Runs a drill. It is absent if the Runner has no drill support. */
  readonly drill?: (
    step: Step,
    spec: DrillSpec,
    progress: (line: Text) => void,
    signal: AbortSignal,
  ) => Promise<Applied>;
};

export type StepOutcome = {
  /** `skipped` means that the step was only waiting, and a request to stop ended the wait. */
  readonly result: StepResult;
  readonly diff?: string;
  readonly saw?: Text;
};

/**
 * If the connection breaks during a change, the host has this long to respond again before the outcome is `unknown`.
 */
const reconnectTimeoutMs = 30_000;
/** Some changes take effect shortly after their command, such as a peer connecting. They are awaited for this long. */
const settleTimeoutMs = 20_000;

type Progress = (line: Text) => void;

/** Never throws. Every error becomes an outcome that describes what was observed. */
export async function executeStep(
  step: Step,
  deps: StepDeps,
  progress: Progress,
  signal: AbortSignal,
): Promise<StepOutcome> {
  const run = new StepRun(step, deps, progress, signal);
  try {
    return await run.run();
  } catch (thrown) {
    return {result: 'failed', saw: errorText(toHpchaError(thrown, step.on))};
  }
}

class StepRun {
  private readonly step: Step;
  private readonly deps: StepDeps;
  private readonly progress: Progress;
  private readonly signal: AbortSignal;
  private deadline: number;

  constructor(step: Step, deps: StepDeps, progress: Progress, signal: AbortSignal) {
    this.step = step;
    this.deps = deps;
    this.progress = progress;
    this.signal = signal;
    this.deadline = deps.clock.monotonicMs() + step.timeoutMs;
  }

  async run(): Promise<StepOutcome> {
    const {step, deps, signal} = this;
    // The inspection is never cached, because a step may depend on what an earlier step has just changed on another
    // host.
    const inspection = await inspectOperation(step.operation, this.inspectContext(), signal);
    if (!inspection.needed) return this.verify('unchanged', {});
    if (step.before.length > 0) {
      const before = await evaluateChecks(step.before, step.on, deps, signal);
      if (before.holds !== 'yes')
        return {
          result: 'failed',
          saw: joinLines(t('not started, because these preconditions are not met:'), before.saw),
        };
    }
    return this.change(inspection);
  }

  private async change(inspection: Inspection): Promise<StepOutcome> {
    const shown = inspection.diff === undefined ? {} : {diff: inspection.diff};
    const context = this.applyContext();
    const announceError = (await this.deps.announce?.(this.step, this.signal)) ?? null;
    if (announceError !== null) this.progress(announceError);
    await createRestartMarkers(inspection.marks ?? restartMarkers(this.step), context, this.signal);
    let applied: Applied;
    try {
      applied = await this.apply(context);
    } catch (thrown) {
      const error = toHpchaError(thrown, this.step.on);
      return {...(await this.afterApplyError(error)), ...shown};
    }
    const result = leavesNoChange(this.step) ? 'unchanged' : 'changed';
    return {...(await this.verify(result, applied)), ...shown};
  }

  private async apply(context: ApplyContext): Promise<Applied> {
    const {operation, receives, timeoutMs} = this.step;
    if (receives === undefined) return applyOperation(operation, context, this.signal);
    const report = (): void => {
      context.inspector.inspect(['du', '-sh', `${receives}/`], {timeoutMs: checkTimeoutMs}, this.signal).then(
        ({stdout}) => this.progress(t('{path} now holds {size}', {path: receives, size: stdout.split('\t')[0] ?? ''})),
        (thrown: unknown) => this.progress(toHpchaError(thrown, this.step.on).text),
      );
    };
    const timer = setInterval(report, 30_000);
    try {
      return await applyOperation(operation, {...context, timeoutMs: stateTransferTimeoutMs}, this.signal);
    } finally {
      clearInterval(timer);
      this.deadline = this.deps.clock.monotonicMs() + timeoutMs;
    }
  }

  /**
   * A command that was refused or failed is a failure. A broken connection proves nothing, so the host is inspected
   * again first.
   */
  private async afterApplyError(error: HpchaError): Promise<StepOutcome> {
    const isOutcomeUnknown = isNoResponse(error.code) || error.code === 'cancelled';
    if (!isOutcomeUnknown) return {result: 'failed', saw: errorText(error)};
    if (leavesNoChange(this.step) || this.step.operation.kind === 'shell')
      return {result: 'unknown', saw: errorText(error)};
    this.progress(t('{what}; checking whether the change was applied anyway', {what: error.what}));
    const inspectAgain = async (): Promise<StepOutcome | null> => {
      try {
        const inspection = await inspectOperation(this.step.operation, this.inspectContext(), this.signal);
        if (!inspection.needed)
          return await this.verify('changed', {
            saw: t('{what}; verified that the change was applied anyway', {what: error.what}),
          });
        return {
          result: 'unknown',
          saw: joinLines(
            errorText(error),
            t('the change has not been applied so far; it is safe to run the command again'),
          ),
        };
      } catch (thrown) {
        this.progress(toHpchaError(thrown, this.step.on).text);
        return null;
      }
    };
    const timeoutMs = Math.min(reconnectTimeoutMs, this.remainingMs());
    const limits = {pauseMs: 1_000, timeoutMs, clock: this.deps.clock, signal: this.signal};
    const outcome = await retry(inspectAgain, {until: (found) => found !== null, ...limits});
    return (
      outcome ?? {
        result: 'unknown',
        saw: joinLines(
          errorText(error),
          t('{host} is still not responding, so it is unknown whether the change was applied', {host: this.step.on}),
        ),
      }
    );
  }

  /** Success must be observed, through the step's checks or, if it has none, by inspecting the operation again. */
  private async verify(result: 'changed' | 'unchanged', applied: Applied): Promise<StepOutcome> {
    const saw = applied.saw === undefined || applied.saw === '' ? {} : {saw: applied.saw};
    if (this.step.after.length > 0) {
      const shouldStop = (): boolean => this.deps.stopRequested() !== null;
      const options = {timeoutMs: Math.max(0, this.remainingMs()), progress: this.progress, shouldStop};
      const summary = await waitForChecks(this.step.after, this.step.on, options, this.deps, this.signal);
      const stop = this.deps.stopRequested();
      if (summary.holds !== 'yes' && stop !== null && this.remainingMs() > 0) {
        const what = joinLines(applied.saw, stop, t('stopped waiting for these checks:'), summary.saw);
        return {result: leavesNoChange(this.step) ? 'skipped' : 'unknown', saw: what};
      }
      if (summary.holds !== 'yes') {
        const what = joinLines(applied.saw, t('timed out waiting for these checks:'), summary.saw);
        return {result: summary.holds === 'no' ? 'failed' : 'unknown', saw: what};
      }
    } else if (result === 'changed' && isVerifiableByInspection(this.step)) {
      const remainingDiff = await this.remainingDifference();
      if (remainingDiff !== null)
        return {
          result: 'failed',
          saw: joinLines(applied.saw, t('the command succeeded, but the change did not take effect:'), remainingDiff),
        };
    }
    for (const mark of applied.clears ?? []) await removeRestartMarker(mark, this.applyContext(), this.signal);
    return {result, ...saw};
  }

  private async remainingDifference(): Promise<Text | null> {
    const {needed, diff} = await retry(
      () => inspectOperation(this.step.operation, this.inspectContext(), this.signal),
      {
        until: (inspection) => !inspection.needed,
        pauseMs: 300,
        timeoutMs: Math.min(settleTimeoutMs, this.remainingMs()),
        clock: this.deps.clock,
        signal: this.signal,
      },
    );
    return needed ? (diff ?? t('the host is still not in the expected state')) : null;
  }

  private remainingMs(): number {
    return this.deadline - this.deps.clock.monotonicMs();
  }

  private inspectContext() {
    const {connection, secrets, program} = this.deps;
    return {inspector: connection(this.step.on).inspector, secrets, ...(program === undefined ? {} : {program})};
  }

  private applyContext(): ApplyContext {
    const {writer} = this.deps.connection(this.step.on);
    const timeoutMs = Math.max(1_000, this.remainingMs());
    const {drill} = this.deps;
    const drills =
      drill === undefined
        ? {}
        : {drill: (spec: DrillSpec, signal: AbortSignal) => drill(this.step, spec, this.progress, signal)};
    return {...this.inspectContext(), writer, permit: this.deps.permit, timeoutMs, progress: this.progress, ...drills};
  }
}

/**
 * Whether a second inspection can confirm the change. It cannot for a restart, whose marker is removed only after the
 * checks, for a reload, which leaves no trace, or for an operator's own command.
 */
function isVerifiableByInspection({operation}: Step): boolean {
  return !(
    operation.kind === 'restart' ||
    operation.kind === 'shell' ||
    operation.kind === 'verify' ||
    operation.kind === 'drill' ||
    (operation.kind === 'unit' && operation.state === 'reloaded')
  );
}

/** A verification or a drill undoes its own effects, so the host is not inspected afterwards. */
function leavesNoChange({operation}: Step): boolean {
  return operation.kind === 'verify' || operation.kind === 'drill';
}

function restartMarkers({operation}: Step): readonly string[] {
  return 'marks' in operation ? (operation.marks ?? []) : [];
}

function errorText({where, what, text, hint}: HpchaError): Text {
  return joinLines(where === '' ? what : text, hint && t('do: {hint}', {hint}));
}

/** Joins the non-empty texts with newlines. */
function joinLines(...lines: readonly (Text | undefined)[]): Text {
  return joinTexts(
    lines.flatMap((line) => line || []),
    '\n',
  );
}
