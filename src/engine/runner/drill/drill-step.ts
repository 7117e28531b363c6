// Runs a drill as one step of a run: it connects the engine to the run's permit, lock and log, stores the report and
// summarises the result in one line.

import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {type DrillReport, worstRto} from '../../../base/core/drill/report.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {concat, joinTexts, type Text} from '../../../base/core/message.ts';
import type {Plan, PlanResult, Step} from '../../../base/core/plan.ts';
import {t} from '../../../base/text/phrases.ts';
import {findingText} from '../../findings/catalogue.ts';
import {actorText} from '../actor.ts';
import {type ExecuteDeps, executePlan} from '../execute-plan.ts';
import type {Applied} from '../operations/contract.ts';
import type {RunRequest} from '../run-request.ts';
import type {DrillDeps, DrillSupport} from './drill-deps.ts';
import {writeReport} from './drill-store.ts';
import {executeDrill} from './engine.ts';

/** Rejects with `command` if the drill did not pass. The report is stored in either case. */
export async function runDrill(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<Applied> {
  const report = await executeDrill(spec, deps, signal);
  await writeReport(deps.state, report);
  const saw = summary(report);
  if (report.result === 'passed') return {saw};
  throw new HpchaError({code: 'command', where: spec.drill, what: saw, hint: `hpcha-tui drill report ${deps.runId}`});
}

function summary({drill, result, services, healMs}: DrillReport): Text {
  const each = services.map((report) => {
    const {service, loss} = report;
    const rto = worstRto(report);
    const recovery =
      rto === null ? t('{service} did not recover', {service}) : `${service} ${(rto / 1000).toFixed(2)} s`;
    return loss === null
      ? recovery
      : t('{back}, lost {lost} of {acked}', {back: recovery, lost: loss.lost, acked: loss.acked});
  });
  const figures = joinTexts(each, '; ');
  return healMs === null
    ? t(`{drill} ${result}: {figures}; the cluster did not become healthy again`, {drill, figures})
    : t(`{drill} ${result}: {figures}; healthy {seconds} s after the fault was undone`, {
        drill,
        figures,
        seconds: (healMs / 1000).toFixed(1),
      });
}

type DrillRunner = NonNullable<ExecuteDeps['drill']>;

type DrillStepDeps = ExecuteDeps & {
  /**
   * Loads the generated secrets that a plan refers to. A recovery plan needs different ones than the drill's own plan.
   */
  provide(plan: Plan, signal: AbortSignal): Promise<void>;
};

/**
 * Builds `ExecuteDeps.drill`. Recovery plans run under this run's lock, and their steps are reported as progress lines.
 */
export function drillStep(request: RunRequest, support: DrillSupport, deps: DrillStepDeps): DrillRunner {
  return (step: Step, spec: DrillSpec, progress: (line: Text) => void, signal: AbortSignal): Promise<Applied> =>
    runDrill(
      spec,
      {
        ...{support, step: step.id, progress},
        ...{runId: request.runId, state: request.state, cluster: request.cluster},
        ...{by: actorText(request.actor), reason: request.reason ?? null},
        ...{clock: deps.clock, permit: deps.permit, secrets: deps.secrets},
        connection: deps.connection,
        emit: deps.emit,
        stopRequested: deps.stopRequested,
        executePlan: (planResult, planSignal) => executeRecoveryPlan(planResult, deps, progress, planSignal),
      },
      signal,
    );
}

async function executeRecoveryPlan(
  planResult: PlanResult,
  deps: DrillStepDeps,
  progress: (line: Text) => void,
  signal: AbortSignal,
): Promise<void> {
  if (planResult.kind === 'refusal') {
    const what = planResult.findings.map((finding) => findingText(finding)).join('; ');
    throw new HpchaError({code: 'refused', where: 'drill', what});
  }
  const {plan} = planResult;
  const titles = new Map(plan.steps.map((step) => [step.id, concat`${step.on} ${step.title}`]));
  const emit: ExecuteDeps['emit'] = (event) => {
    if (event.type === 'step-finished' && event.result !== 'unchanged')
      progress(concat`${titles.get(event.step) ?? event.step}: ${event.result}`);
  };
  await deps.provide(plan, signal);
  // An operator who cancels a drill wants the cluster recovered, so the recovery ignores requests to stop.
  const {result, bad} = await executePlan(plan, {...deps, emit, stopRequested: () => null}, signal);
  if (result === 'done') return;
  const saw = joinTexts(
    bad.map(({step, saw: text}) => concat`${step.on} ${step.title}: ${text}`),
    '\n',
  );
  throw new HpchaError({
    code: 'command',
    where: 'drill',
    what: t('{title}: the result was {result}: {saw}', {title: plan.title, result, saw}),
  });
}
