// Builds a drill's report from its measurements and decides whether the drill passed.

import type {Attempt} from '../../../base/core/drill/attempt.ts';
import type {CanaryService, DrillSpec, DrillState} from '../../../base/core/drill/drill.ts';
import type {DrillMoments} from '../../../base/core/drill/measure.ts';
import {
  type DrillReport,
  isDrillFailed,
  reportFindings,
  reportTimeline,
  serviceReports,
} from '../../../base/core/drill/report.ts';
import type {FinalReads} from '../../../base/core/drill/write-loss.ts';
import {type Finding, sortFindings} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';

export type ReportInput = {
  readonly spec: DrillSpec;
  readonly deps: DrillDeps;
  /** The CPU count of the measuring host, and its load averages over 1, 5 and 15 minutes. */
  readonly machine: {readonly processors: number; readonly load: readonly number[]};
  readonly moments: DrillMoments;
  readonly attempts: readonly Attempt[];
  readonly reads: Readonly<Partial<Record<CanaryService, FinalReads>>>;
  readonly states: readonly {readonly state: DrillState; readonly at: number}[];
  readonly seen: DrillReport['seen'];
  readonly causes?: readonly Finding[];
  readonly findings: readonly Finding[];
  readonly startedAt: string;
  /** The drill was stopped early, after the fault was injected. */
  readonly aborted: boolean;
  readonly vantageWhy: Text | null;
  readonly clockOffset: number | null;
  readonly dropped: number;
};

/**
 * The drill passes if all services recovered within their targets, and the lossless ones were verified to have lost
 * nothing.
 */
export function composeReport(input: ReportInput): DrillReport {
  const {spec, deps, moments, attempts, vantageWhy} = input;
  const measured = {spec, moments, attempts, reads: input.reads, controllerWatched: vantageWhy === null};
  const {services, streams} = serviceReports(measured);
  const singleObserverFindings: readonly Finding[] =
    vantageWhy === null
      ? []
      : [{code: 'DrillOneVantage', level: 'info', where: spec.target, params: {drill: spec.drill, why: vantageWhy}}];
  const findings = sortFindings([
    ...input.findings,
    ...reportFindings(spec, services),
    ...singleObserverFindings,
    ...overloadFindings(spec, input.machine),
  ]);
  const hasFailed = isDrillFailed(spec, findings);
  const {injectAt, restoreAt, greenAt} = moments;
  return {
    ...{schema: 1, runId: deps.runId, drill: spec.drill, class: spec.class, title: spec.title, cluster: deps.cluster},
    ...{target: spec.target, vantage: vantageWhy === null ? spec.vantage : null, vantageWhy},
    ...{
      startedAt: input.startedAt,
      by: deps.by,
      reason: deps.reason,
      result: input.aborted ? 'aborted' : hasFailed ? 'failed' : 'passed',
    },
    ...{states: input.states, moments, services, streams, findings, seen: input.seen},
    ...(input.causes && {causes: input.causes}),
    healMs: greenAt === null || restoreAt === null ? null : Math.round(greenAt - restoreAt),
    outageMs: greenAt === null || injectAt === null ? null : Math.round(greenAt - injectAt),
    timeline: reportTimeline(
      streams.map(({id}) => id),
      attempts,
      moments,
    ),
    conditions: {
      'load of this machine': input.machine.load.map((load) => load.toFixed(1)).join(' '),
      attempts: attempts.length,
      ...Object.fromEntries(
        Object.entries(spec.unwatched ?? {}).map(([service, why]) => [service, t('not measured: {why}', {why})]),
      ),
      ...(input.dropped === 0 ? {} : {'attempts not kept': input.dropped}),
      ...(input.clockOffset === null
        ? {}
        : {'clock of the second vantage': t('aligned using the message with the lowest latency')}),
    },
  };
}

/** From this load per CPU on, the measuring host itself delays the canaries. */
const busyLoadPerCpu = 4;

/** Notes an overloaded measuring host. It slows the canaries and, in a lab, the whole cluster. */
function overloadFindings(
  {drill, target}: DrillSpec,
  {processors, load: [load = 0]}: ReportInput['machine'],
): readonly Finding[] {
  if (load < busyLoadPerCpu * processors) return [];
  const params = {drill, load: load.toFixed(0), processors};
  return [{code: 'DrillBusyMachine', level: 'info', where: target, params}];
}
