// The Runner executes one plan. It acquires the cluster lock, checks that the plan is still current, executes the
// steps, writes the audit log and releases the lock.

import {toHpchaError} from '../../base/core/error.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Permit} from '../../base/core/permit.ts';
import {continuationWait, type Plan, type PlanResult} from '../../base/core/plan.ts';
import {isLarge} from '../../base/core/plan-packing.ts';
import type {RunResult, RunStop} from '../../base/core/run-event.ts';
import type {Secret} from '../../base/core/secret.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import type {HostConnection} from '../transport/host.ts';
import {createAnnouncer} from './announce-change.ts';
import {auditBody} from './audit/audit-body.ts';
import {writeAudit} from './audit/replicas.ts';
import {drillStep} from './drill/drill-step.ts';
import {type ExecuteDeps, type Execution, executePlan, hostsOfPlan} from './execute-plan.ts';
import {ensureGeneratedSecrets, generatedSecretNames} from './generated-secrets.ts';
import {acquireLock, type ClusterLock} from './lock/cluster-lock.ts';
import {type LockHeartbeat, startHeartbeat} from './lock/heartbeat.ts';
import {makePermit} from './permit.ts';
import {PhaseLogs} from './phase-log.ts';
import {assertPlanUnchanged} from './recheck-plan.ts';
import {type Journal, openJournal} from './record/journal.ts';
import {createRedactor} from './record/redact.ts';
import {runDirectory} from './record/run-directory.ts';
import {processStart, pruneRuns, type RunMeta, writeMeta} from './record/run-meta.ts';
import {readPendingRestarts, summarizeRun} from './run-account.ts';
import {lockRecord, type RunnerDeps, type RunRequest, stageText} from './run-request.ts';
import {StopReasons} from './stop-reasons.ts';

/**
 * Executes one confirmed plan. The run's directory must exist. A failure in the cluster never makes it reject, but
 * shows in the result and in the run log. `signal` asks the run to stop after its current steps, as when the host shuts
 * down.
 */
export async function runRunner(request: RunRequest, deps: RunnerDeps, signal: AbortSignal): Promise<RunResult> {
  const runner = new Runner(request, deps, signal);
  await runner.begin();
  return runner.execute();
}

/** Either the steps were started, or something prevented that. */
type RunEnd = {readonly execution: Execution; readonly stop: null} | {readonly execution: null; readonly stop: RunStop};

class Runner {
  private readonly request: RunRequest;
  private readonly deps: RunnerDeps;
  private readonly signal: AbortSignal;
  /** Generated secrets are added once they are loaded, so that they are redacted too. */
  private readonly secrets: Map<string, Secret>;
  private readonly journal: Journal;
  private readonly stops: StopReasons;
  private readonly startedAt: number;
  private readonly startedMs: number;
  private meta: RunMeta | null = null;
  private lockStatus: Text = t('starting the run');

  constructor(request: RunRequest, deps: RunnerDeps, signal: AbortSignal) {
    this.request = request;
    this.deps = deps;
    this.signal = signal;
    this.secrets = new Map(deps.secrets);
    this.startedAt = deps.clock.now();
    this.startedMs = deps.clock.monotonicMs();
    const redact = (text: string): string => createRedactor(this.secrets)(text);
    this.journal = openJournal(runDirectory(request.state, request.runId), deps.clock, redact);
    this.stops = new StopReasons(request, this.journal, signal);
  }

  async begin(): Promise<void> {
    const {runId, cluster, plan, actor, reason, state} = this.request;
    const why = reason === undefined ? {} : {reason};
    const hash = this.request.planHash;
    const pidStart = (await processStart(process.pid)) ?? '';
    this.meta = {
      ...{runId, cluster, action: plan.action, title: plan.title, user: actor.user, console: actor.console, ...why},
      ...{planHash: hash, startedAt: this.startedAt, pid: process.pid, pidStart},
    };
    await writeMeta(state, this.meta);
    this.journal.emit({type: 'run-started', runId, cluster, actor, ...why, planHash: hash, plan, pid: process.pid});
  }

  async execute(): Promise<RunResult> {
    const watching = new AbortController();
    const watch = this.stops.watch(this.deps.clock, watching.signal);
    const ended = await this.lockAndExecute().catch(
      (thrown: unknown): RunEnd => ({execution: null, stop: toRunStop(thrown)}),
    );
    watching.abort();
    await watch;
    const result = await this.finish(ended);
    this.journal.close();
    return result;
  }

  private async lockAndExecute(): Promise<RunEnd> {
    const {plan, runId} = this.request;
    const permit = makePermit(runId, this.request.planHash);
    const {without = [], unreached = []} = plan;
    const controllers = this.deps.controllers
      .filter((host) => !without.includes(host) && !unreached.includes(host))
      .map((host) => this.deps.transport.connection(host));
    const targets = hostsOfPlan(plan).filter((host) => this.deps.controllers.includes(host));
    const record = lockRecord(this.request, this.startedAt);
    const lock = await acquireLock({record, controllers, targets, unreached}, permit, this.signal);
    this.journal.emit({type: 'lock-acquired', controllers: lock.hosts, epoch: lock.epoch});
    const heartbeat = startHeartbeat(lock, this.deps.clock, () => this.lockStatus, this.stops);
    const locked = controllers.filter(({host}) => lock.hosts.includes(host));
    try {
      const ended = await this.executeLocked(locked, permit, heartbeat).catch(
        (thrown: unknown): RunEnd => ({execution: null, stop: toRunStop(thrown)}),
      );
      await this.audit(ended, lock.epoch, locked, permit);
      return ended;
    } finally {
      await heartbeat.stop();
      await this.release(lock);
    }
  }

  private async executeLocked(
    controllers: readonly HostConnection[],
    permit: Permit,
    lock: LockHeartbeat,
  ): Promise<RunEnd> {
    this.lockStatus = t('checking the plan against the current cluster state');
    assertPlanUnchanged(this.request.plan, this.request.planHash, await this.replan());
    this.lockStatus = t('reading generated secrets');
    const provide = async (plan: Plan, signal: AbortSignal): Promise<void> => {
      const names = generatedSecretNames(plan);
      const generated = await ensureGeneratedSecrets(names, controllers, permit, signal, this.deps.generateSecret);
      for (const [name, value] of generated) this.secrets.set(name, value);
    };
    await provide(this.request.plan, this.signal);
    for (const [name, content] of (await this.deps.revisions?.(this.signal)) ?? []) this.secrets.set(name, content);
    const logs = new PhaseLogs(this.request.plan, controllers, permit, () => this.journal.events());
    const {drill} = this.deps;
    const steps = {
      ...this.executeDeps(permit, logs, lock),
      announce: createAnnouncer(this.request.plan, controllers, permit),
    };
    const execution = await executePlan(
      this.request.plan,
      drill === undefined ? steps : {...steps, drill: drillStep(this.request, drill, {...steps, provide})},
      // Steps are never interrupted midway. A request to stop takes effect between two steps.
      new AbortController().signal,
    );
    for (const finding of await logs.finish()) this.journal.emit({type: 'note', finding});
    return {execution, stop: null};
  }

  /** One slow probe must not leave an operation of several runs half done, with no operator to start it again. */
  private replan(): Promise<PlanResult> {
    const isFinal = ({kind}: PlanResult): boolean =>
      kind !== 'refusal' || this.request.plan.continues !== true || this.stops.reason() !== null;
    const limits = {...continuationWait, clock: this.deps.clock, signal: this.signal};
    return retry(() => this.deps.replan(this.signal), {until: isFinal, ...limits});
  }

  private executeDeps(permit: Permit, logs: PhaseLogs, lock: LockHeartbeat): ExecuteDeps {
    return {
      checks: this.deps.checks,
      clock: this.deps.clock,
      secrets: this.secrets,
      ...(this.deps.program === undefined ? {} : {program: this.deps.program}),
      permit,
      connection: (host) => this.deps.transport.connection(host),
      reader: (host) => this.deps.transport.connection(host).reader,
      inspector: (host) => this.deps.transport.connection(host).inspector,
      emit: (event) => {
        this.journal.emit(event);
        if (event.type === 'stage-started') this.lockStatus = stageText(this.request, event.stage);
        if (event.type === 'drill-state') this.lockStatus = `drill: ${event.state}`;
        if (event.type === 'stage-finished') logs.stageFinished(event.stage);
      },
      stopRequested: () => this.stops.reason(),
      lock,
    };
  }

  private outcome({execution, stop}: RunEnd) {
    const skipped = this.request.plan.steps.length;
    return {
      counts: execution?.counts ?? {changed: 0, unchanged: 0, failed: 0, unknown: 0, skipped},
      stop: stop ?? (execution?.stoppedBy == null ? null : this.stops.stop()),
      result: execution === null ? ('failed' as const) : this.stops.resultOf(execution.result),
    };
  }

  /**
   * This runs under the lock, so that no other run appends concurrently. A replica that cannot be written is noted and
   * does not fail the run.
   */
  private async audit(ended: RunEnd, epoch: number, locked: readonly HostConnection[], permit: Permit): Promise<void> {
    const {counts, stop, result} = this.outcome(ended);
    this.lockStatus = t('writing the audit log');
    const redact = createRedactor(this.secrets);
    const body = auditBody(this.request, this.journal.events(), redact);
    const tookMs = Math.round(this.deps.clock.monotonicMs() - this.startedMs);
    const end = {epoch, result, counts, tookMs, stop: stop === null ? null : redact(String(stop.what))};
    const missed = await writeAudit({...body, ...end}, this.request.state, locked, permit).catch((thrown: unknown) => [
      `the console (${toHpchaError(thrown, 'audit').what})`,
    ]);
    for (const copy of missed) this.journal.emit({type: 'note', finding: auditNotWrittenFinding(copy)});
  }

  private async finish(ended: RunEnd): Promise<RunResult> {
    const {execution} = ended;
    const {counts, stop, result} = this.outcome(ended);
    const account = execution === null || result === 'done' ? {} : {account: await this.summarize(execution)};
    const tookMs = Math.round(this.deps.clock.monotonicMs() - this.startedMs);
    this.journal.emit({
      type: 'run-finished',
      result,
      counts,
      tookMs,
      ...account,
      ...(stop === null ? {} : {stop}),
    });
    if (this.meta !== null) await writeMeta(this.request.state, {...this.meta, endedAt: this.deps.clock.now(), result});
    await pruneRuns(this.request.state);
    return result;
  }

  private async summarize(execution: Execution): Promise<Text> {
    const {plan} = this.request;
    const inspectors = (isLarge(plan) ? this.deps.controllers : hostsOfPlan(plan)).map(
      (host) => this.deps.transport.connection(host).inspector,
    );
    return summarizeRun(
      this.request.plan,
      execution,
      await readPendingRestarts(inspectors, AbortSignal.timeout(15_000)),
    );
  }

  private async release(lock: ClusterLock): Promise<void> {
    await lock.release(AbortSignal.timeout(15_000));
    this.journal.emit({type: 'lock-released', controllers: lock.hosts});
  }
}

function auditNotWrittenFinding(copy: string): Finding {
  return {code: 'AuditNotWritten', level: 'warning', where: 'cluster', params: {copy}};
}

function toRunStop(thrown: unknown): RunStop {
  const {code, text, what, where, hint} = toHpchaError(thrown, 'runner');
  const sentence = code === 'locked' || where === '' ? what : text;
  return hint === undefined ? {code, what: sentence} : {code, what: sentence, hint};
}
