// Builds a run's audit log entry from its run log, with every secret redacted.

import {createHash} from 'node:crypto';
import {isLarge} from '../../../base/core/plan-packing.ts';
import type {RunEvent} from '../../../base/core/run-event.ts';
import {findStep} from '../../../base/core/run-progress.ts';
import {compressHostlist} from '../../../base/core/slurm-hostlist.ts';
import {actorText} from '../actor.ts';
import {hostsOfPlan} from '../execute-plan.ts';
import type {Redact} from '../record/redact.ts';
import type {RunRequest} from '../run-request.ts';
import type {AuditBody} from './chain.ts';

/** Limits the observations in an audit log entry. The run log has all of them. */
const maxObservations = 40;
const maxObservationLength = 300;

type FilledByRunner = 'epoch' | 'result' | 'counts' | 'tookMs' | 'stop' | 'copies';

export function auditBody(
  request: RunRequest,
  events: readonly RunEvent[],
  redact: Redact,
): Omit<AuditBody, FilledByRunner> {
  const {plan, runId, cluster, actor, reason, planHash} = request;
  return {
    schema: 1,
    at: new Date(events.at(-1)?.at ?? 0).toISOString(),
    opId: runId,
    cluster,
    operator: actorText(actor),
    reason: reason === undefined ? null : redact(reason),
    action: plan.action,
    title: redact(String(plan.title)),
    danger: plan.danger,
    targets: isLarge(plan) ? compressHostlist(hostsOfPlan(plan)).split(',') : [...hostsOfPlan(plan)],
    planHash,
    decidedBy: {target: redact(plan.target), ...plan.decidedBy},
    saw: observationLines(request, events, redact),
    journal: events
      .reduce(
        (hash, event, index) => hash.update((index === 0 ? '' : ',') + JSON.stringify(event)),
        createHash('sha256').update('['),
      )
      .update(']')
      .digest('hex'),
  };
}

/** The failures with their causes, and the results of verifications and measurements. */
function observationLines({plan}: RunRequest, events: readonly RunEvent[], redact: Redact): string[] {
  return events
    .flatMap((event): readonly string[] => {
      if (event.type !== 'step-finished' || event.saw === undefined || event.saw === '') return [];
      const step = findStep(plan, event.step);
      if (step === undefined) return [];
      const reports = event.result === 'failed' || event.result === 'unknown' || step.operation.kind === 'verify';
      return reports
        ? [`${step.on}: ${step.title}: ${event.result}: ${redact(String(event.saw)).slice(0, maxObservationLength)}`]
        : [];
    })
    .slice(0, maxObservations);
}
