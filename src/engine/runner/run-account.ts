// Summarises a run that did not complete: what was done, what was not, and what to do next.

import {isHpchaError} from '../../base/core/error.ts';
import {concat, joinTexts, mapText, type Text} from '../../base/core/message.ts';
import type {Plan} from '../../base/core/plan.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import type {HostInspector} from '../transport/host.ts';
import type {Execution} from './execute-plan.ts';

/** The pending restarts by host. The value is null for a host that does not respond. */
export type PendingRestarts = ReadonlyMap<string, readonly string[] | null>;

/** Reads the restart markers on the given hosts. */
export async function readPendingRestarts(
  inspectors: readonly HostInspector[],
  signal: AbortSignal,
): Promise<PendingRestarts> {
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

/** The summary for the operator. Each line describes the state of the cluster. */
export function summarizeRun(plan: Plan, execution: Execution, pending: PendingRestarts): Text {
  const {counts, bad, results, stoppedBy} = execution;
  // Identical failures are listed once, with all their hosts.
  const causes = bad.map(({step, result, saw}) => {
    const how = result === 'unknown' ? t('outcome unknown') : t('failed');
    const hostPrefix = `${step.on}: `;
    const seen = mapText(saw, (text) => (text.startsWith(hostPrefix) ? text.slice(hostPrefix.length) : text));
    return {on: step.on, cause: concat`${step.title}: ${how}: ${seen}`};
  });
  const lines = [...Map.groupBy(causes, ({cause}) => String(cause)).values()].map(
    (same) => concat`${same.map(({on}) => on).join(', ')}: ${same[0]?.cause ?? ''}`,
  );
  const nodes = new Set(plan.failAlone);
  const failed = bad.map(({step}) => step.on).sort();
  if (failed.length > 0 && failed.every((host) => nodes.has(host)))
    lines.push(
      t('to retry only these nodes: hpcha-tui setup --nodes {nodes}', {nodes: `'${compressHostlist(failed)}'`}),
    );
  if (stoppedBy !== null) lines.push(t('stopped before the next step: {why}', {why: stoppedBy}));
  const done = plan.stages.filter((stage) =>
    plan.steps.every((step) => step.stage !== stage.id || isDone(results.get(step.id))),
  );
  const unfinished = plan.stages.filter((stage) => !done.includes(stage));
  lines.push(
    t('steps: {changed} changed, {unchanged} unchanged, {skipped} not started', {
      changed: counts.changed,
      unchanged: counts.unchanged,
      skipped: counts.skipped,
    }),
  );
  if (unfinished.length > 0)
    lines.push(t('unfinished stages: {titles}', {titles: abbreviateTitles(unfinished.map((stage) => stage.title))}));
  for (const [host, marks] of pending) {
    if (marks === null) lines.push(t('{host} does not respond, so its state is unknown', {host}));
    else if (marks.length > 0)
      lines.push(t('{host}: restart pending after a configuration change: {units}', {host, units: marks.join(', ')}));
  }
  lines.push(t('nothing was rolled back; run the same command again to complete the remaining steps'));
  return joinTexts(lines, '\n');
}

/** Names only the first few stages, because the rest can be read in the plan. */
function abbreviateTitles(titles: readonly Text[]): Text {
  const rest = titles.length <= 4 ? [] : [t('and {count} later stages', {count: titles.length - 4})];
  return joinTexts([...titles.slice(0, 4), ...rest], '; ');
}

function isDone(result: string | undefined): boolean {
  return result === 'changed' || result === 'unchanged';
}
