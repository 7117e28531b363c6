// Executes a plan. Stages run in order, and the hosts of a stage run concurrently or one at a time. The first failure
// stops the steps that have not started yet.

import {mapConcurrently, maxConcurrentHosts} from '../../base/core/concurrency.ts';
import type {Text} from '../../base/core/message.ts';
import type {Plan, Stage, Step} from '../../base/core/plan.ts';
import type {RunCounts, RunEventBody, RunResult, StepResult} from '../../base/core/run-event.ts';
import type {HostName} from '../../base/core/service.ts';
import {executeStep, type StepDeps} from './execute-step.ts';
import type {LockHeartbeat} from './lock/heartbeat.ts';

export type ExecuteDeps = StepDeps & {
  emit(event: RunEventBody): void;
  readonly lock: LockHeartbeat;
};

export type Execution = {
  readonly result: RunResult;
  readonly counts: RunCounts;
  readonly results: ReadonlyMap<string, StepResult>;
  /** The steps that failed or have an unknown outcome, in the order in which they ended. */
  readonly bad: readonly {readonly step: Step; readonly result: StepResult; readonly saw: Text}[];
  /** The reason from `stopRequested`, if that ended the run. */
  readonly stoppedBy: Text | null;
};

/** Resolves when every step has finished or been skipped. A failed step never makes it reject. */
export async function executePlan(plan: Plan, deps: ExecuteDeps, signal: AbortSignal): Promise<Execution> {
  const run = new PlanRun(plan, deps, signal);
  for (const lanes of laneGroups(plan.stages)) await Promise.all(lanes.map((lane) => run.runLane(lane)));
  return run.execution();
}

/**
 * Groups consecutive stages that have a lane, and splits each group by lane. The lanes of a group run concurrently.
 * Every other stage is a group of its own.
 */
export function laneGroups(stages: readonly Stage[]): readonly (readonly (readonly Stage[])[])[] {
  const groups: Stage[][] = [];
  for (const stage of stages) {
    const group = groups.at(-1);
    if (stage.lane !== undefined && group?.[0]?.lane !== undefined) group.push(stage);
    else groups.push([stage]);
  }
  return groups.map((group) => [...Map.groupBy(group, (stage) => stage.lane).values()]);
}

class PlanRun {
  private readonly plan: Plan;
  private readonly deps: ExecuteDeps;
  private readonly signal: AbortSignal;
  private readonly results = new Map<string, StepResult>();
  private readonly bad: {step: Step; result: StepResult; saw: Text}[] = [];
  private stoppedBy: Text | null = null;
  private readonly failAlone: ReadonlySet<HostName>;
  private readonly failedNodes = new Set<HostName>();
  private readonly fatalSteps: Step[] = [];
  private readonly byStage: ReadonlyMap<string, readonly Step[]>;

  constructor(plan: Plan, deps: ExecuteDeps, signal: AbortSignal) {
    this.plan = plan;
    this.byStage = Map.groupBy(plan.steps, (step) => step.stage);
    this.failAlone = new Set(plan.failAlone);
    this.deps = deps;
    this.signal = signal;
  }

  async runLane(stages: readonly Stage[]): Promise<void> {
    for (const stage of stages) await this.runStage(stage);
  }

  async runStage(stage: Stage): Promise<void> {
    const steps = this.byStage.get(stage.id) ?? [];
    const stopping = this.shouldStop(stage);
    if (stage.when === 'after-failure' && this.bad.length === 0) {
      for (const step of steps) this.deps.emit({type: 'step-finished', step: step.id, result: 'skipped', tookMs: 0});
      return;
    }
    if (stage.when !== undefined) return this.runCleanupStage(stage, steps);
    if (stopping) {
      for (const step of steps) this.skip(step);
      return;
    }
    this.deps.emit({type: 'stage-started', stage: stage.id});
    const byHost = Map.groupBy(steps, (step) => step.on);
    const concurrency = stage.mode === 'rolling' ? 1 : (stage.atOnce ?? maxConcurrentHosts);
    await mapConcurrently(
      [...byHost.values()],
      (hostSteps) => this.runHostSteps(stage, hostSteps),
      Math.max(1, concurrency),
    );
    this.deps.emit({type: 'stage-finished', stage: stage.id});
  }

  /**
   * A cleanup stage runs regardless of earlier failures, unless another operation has taken the lock. A failed step
   * does not stop the others.
   */
  private async runCleanupStage(stage: Stage, steps: readonly Step[]): Promise<void> {
    this.deps.emit({type: 'stage-started', stage: stage.id});
    const queues = [...Map.groupBy(steps, (step) => step.on).values()];
    const runQueue = async (queue: readonly Step[]): Promise<void> => {
      for (const step of queue) {
        if (await this.deps.lock.isTaken()) this.skip(step);
        else await this.step(step, {...this.deps, stopRequested: () => null});
      }
    };
    if (stage.mode === 'rolling') for (const queue of queues) await runQueue(queue);
    else await Promise.all(queues.map(runQueue));
    this.deps.emit({type: 'stage-finished', stage: stage.id});
  }

  /** Removes the nodes that have already failed from the step's checks, so that it does not wait for them. */
  private withoutFailedNodes(step: Step): Step {
    if (this.failedNodes.size === 0) return step;
    return {
      ...step,
      after: step.after.map((check) => {
        const {nodes} = check.args;
        return Array.isArray(nodes)
          ? {...check, args: {...check.args, nodes: nodes.filter((node) => !this.failedNodes.has(node))}}
          : check;
      }),
    };
  }

  private async runHostSteps(stage: Stage, steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      if (!this.shouldStop(stage)) await this.deps.lock.untilConfirmed((line) => this.reportProgress(step, line));
      if (this.shouldStop(stage) || this.failedNodes.has(step.on)) this.skip(step);
      else await this.step(this.withoutFailedNodes(step));
    }
  }

  private async step(step: Step, deps: StepDeps = this.deps): Promise<void> {
    const startedAt = this.deps.clock.monotonicMs();
    this.deps.emit({type: 'step-started', step: step.id});
    const outcome = await executeStep(step, deps, (line) => this.reportProgress(step, line), this.signal);
    this.results.set(step.id, outcome.result);
    if (outcome.result === 'failed' || outcome.result === 'unknown') {
      this.bad.push({step, result: outcome.result, saw: outcome.saw ?? ''});
      if (this.failAlone.has(step.on)) this.failedNodes.add(step.on);
      else this.fatalSteps.push(step);
    }
    const tookMs = Math.round(this.deps.clock.monotonicMs() - startedAt);
    this.deps.emit({type: 'step-finished', step: step.id, tookMs, ...outcome});
  }

  private reportProgress(step: Step, line: Text): void {
    this.deps.emit({type: 'step-progress', step: step.id, line});
  }

  private skip(step: Step): void {
    this.results.set(step.id, 'skipped');
    this.deps.emit({type: 'step-finished', step: step.id, result: 'skipped', tookMs: 0});
  }

  private shouldStop(stage: Stage): boolean {
    if (this.fatalSteps.some((step) => this.failureStopsStage(step, stage))) return true;
    this.stoppedBy ??= this.deps.stopRequested();
    return this.stoppedBy !== null;
  }

  private failureStopsStage(failedStep: Step, stage: Stage): boolean {
    const group = this.plan.stages.find(({id}) => id === failedStep.stage)?.group;
    return group === undefined || group === stage.group;
  }

  execution(): Execution {
    const counts = countResults(this.results.values());
    return {result: this.result(counts), counts, results: this.results, bad: this.bad, stoppedBy: this.stoppedBy};
  }

  private result(counts: RunCounts): RunResult {
    if (counts.failed > 0) return 'failed';
    if (counts.unknown > 0) return 'unknown';
    return counts.skipped > 0 ? 'cancelled' : 'done';
  }
}

export function countResults(results: Iterable<StepResult>): RunCounts {
  const counts = {changed: 0, unchanged: 0, failed: 0, unknown: 0, skipped: 0};
  for (const result of results) counts[result] += 1;
  return counts;
}

/** The hosts that a plan affects, in the order of its steps. */
export function hostsOfPlan(plan: Plan): readonly HostName[] {
  return [...new Set(plan.steps.map((step) => step.on))];
}
