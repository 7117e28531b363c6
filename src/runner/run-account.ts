// What is true now, in words, when a run did not come to its end: what was done, what was not, what to do next.

import {createHash} from 'node:crypto';
import {isHpchaError} from '../core/error.ts';
import {concat, joinTexts, mapText, type Text} from '../core/message.ts';
import {isLarge, type Plan} from '../core/plan.ts';
import {type RunEvent, stepOf} from '../core/run-event.ts';
import {foldHosts} from '../core/slurm-conf.ts';
import {t} from '../text/phrases.ts';
import type {HostInspector} from '../transport/host.ts';
import type {AuditBody} from './audit/chain.ts';
import {type Execution, hostsOfPlan} from './execute-plan.ts';
import type {Redact} from './record/journal.ts';
import {actorText, type RunRequest} from './run-request.ts';

/** Restarts that are still owed, by host; `null` for a host that does not answer. */
export type Pending = ReadonlyMap<string, readonly string[] | null>;

/** Looks at the restart marks of all hosts of a plan. */
export async function seePending(inspectors: readonly HostInspector[], signal: AbortSignal): Promise<Pending> {
  const seen = await Promise.all(
    inspectors.map(async (inspector) => {
      try {
        const argv = ['find', '/var/lib/hpcha/pending', '-type', 'f', '-printf', '%f\\n'] as const;
        const output = await inspector.inspect(argv, {timeoutMs: 8_000}, signal);
        return [inspector.host, output.stdout.split('\n').filter((line) => line !== '')] as const;
      } catch (thrown) {
        if (!isHpchaError(thrown)) throw thrown;
        return [inspector.host, null] as const;
      }
    }),
  );
  return new Map(seen);
}

/** A few lines for a person: each is a sentence about the cluster, not about this program. */
export function accountOf(plan: Plan, execution: Execution, pending: Pending): Text {
  const {counts, bad, results, stoppedBy} = execution;
  // One cause once, with all its machines.
  const causes = bad.map(({step, result, saw}) => {
    const how = result === 'unknown' ? t('outcome unknown') : t('failed');
    const here = `${step.on}: `;
    const seen = mapText(saw, (text) => (text.startsWith(here) ? text.slice(here.length) : text));
    return {on: step.on, cause: concat`${step.title}: ${how}: ${seen}`};
  });
  const lines = [...Map.groupBy(causes, ({cause}) => String(cause)).values()].map(
    (same) => concat`${same.map(({on}) => on).join(', ')}: ${same[0]?.cause ?? ''}`,
  );
  const nodes = new Set(plan.failAlone);
  const failed = bad.map(({step}) => step.on).sort();
  if (failed.length > 0 && failed.every((host) => nodes.has(host)))
    lines.push(t('to retry only these nodes: hpcha-tui setup --nodes {nodes}', {nodes: `'${foldHosts(failed)}'`}));
  if (stoppedBy !== null) lines.push(t('stopped before the next step: {why}', {why: stoppedBy}));
  const done = plan.stages.filter((stage) =>
    plan.steps.every((step) => step.stage !== stage.id || isDone(results.get(step.id))),
  );
  const open = plan.stages.filter((stage) => !done.includes(stage));
  lines.push(
    t('steps: {changed} changed, {unchanged} unchanged, {skipped} not started', {
      changed: counts.changed,
      unchanged: counts.unchanged,
      skipped: counts.skipped,
    }),
  );
  if (open.length > 0) lines.push(t('unfinished stages: {titles}', {titles: few(open.map((stage) => stage.title))}));
  for (const [host, marks] of pending) {
    if (marks === null) lines.push(t('{host} does not respond, so its state is unknown', {host}));
    else if (marks.length > 0)
      lines.push(t('{host}: restart pending after a configuration change: {units}', {host, units: marks.join(', ')}));
  }
  lines.push(t('nothing was rolled back; run the same command again to complete the remaining steps'));
  return joinTexts(lines, '\n');
}

/** The first few by name: what comes after them is known from the plan. */
function few(titles: readonly Text[]): Text {
  const rest = titles.length <= 4 ? [] : [t('and {count} later stages', {count: titles.length - 4})];
  return joinTexts([...titles.slice(0, 4), ...rest], '; ');
}

function isDone(result: string | undefined): boolean {
  return result === 'changed' || result === 'unchanged';
}

// What the audit journal tells of a run: taken from the run's own journal, with every secret masked.

/** Lines of what was seen that are kept; the run's own journal has all of it. */
const mostLines = 40;
const longestLine = 300;

type Known = 'epoch' | 'result' | 'counts' | 'tookMs' | 'stop' | 'copies';

export function auditBody(request: RunRequest, events: readonly RunEvent[], redact: Redact): Omit<AuditBody, Known> {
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
    targets: isLarge(plan) ? foldHosts(hostsOfPlan(plan)).split(',') : [...hostsOfPlan(plan)],
    planHash,
    decidedBy: {...plan.decidedBy},
    saw: sawLines(request, events, redact),
    journal: events
      .reduce(
        (hash, event, index) => hash.update((index === 0 ? '' : ',') + JSON.stringify(event)),
        createHash('sha256').update('['),
      )
      .update(']')
      .digest('hex'),
  };
}

/** What failed and why, and what a proof or a measurement has seen. */
function sawLines({plan}: RunRequest, events: readonly RunEvent[], redact: Redact): string[] {
  return events
    .flatMap((event): readonly string[] => {
      if (event.type !== 'step-finished' || event.saw === undefined || event.saw === '') return [];
      const step = stepOf(plan, event.step);
      if (step === undefined) return [];
      const reports = event.result === 'failed' || event.result === 'unknown' || step.operation.kind === 'verify';
      return reports
        ? [`${step.on}: ${step.title}: ${event.result}: ${redact(String(event.saw)).slice(0, longestLine)}`]
        : [];
    })
    .slice(0, mostLines);
}
