// Between confirmation and lock the cluster may have changed: then the plan that was confirmed is not the one that fits.

import {HpchaError} from '../core/error.ts';
import {type Plan, type PlanResult, planHash, type Step} from '../core/plan.ts';
import {findingText} from '../text/findings.ts';

// Says in a few words where two plans of the same action differ, for whoever confirmed the first.

const shown = 5;

/** Facts that decided them first, then the steps; at most a handful. */
export function planDifference(before: Plan, now: Plan): string {
  const keys = [...new Set([...Object.keys(before.decidedBy), ...Object.keys(now.decidedBy)])];
  const facts = keys
    .filter((key) => before.decidedBy[key] !== now.decidedBy[key])
    .map(
      (key) => `${key}: ${String(before.decidedBy[key] ?? 'not known')} → ${String(now.decidedBy[key] ?? 'not known')}`,
    );
  const all = [...facts, ...stepDifferences(before.steps, now.steps)];
  if (all.length === 0) return 'its stages are arranged differently';
  return all.length <= shown ? all.join('; ') : `${all.slice(0, shown).join('; ')}; and ${all.length - shown} more`;
}

function stepDifferences(before: readonly Step[], now: readonly Step[]): readonly string[] {
  const old = new Map(before.map((step) => [step.id, step]));
  const fresh = new Map(now.map((step) => [step.id, step]));
  return [
    ...before.filter((step) => !fresh.has(step.id)).map((step) => `no longer: ${step.on} ${step.title}`),
    ...now.filter((step) => !old.has(step.id)).map((step) => `new: ${step.on} ${step.title}`),
    ...now
      .filter((step) => old.has(step.id) && JSON.stringify(old.get(step.id)) !== JSON.stringify(step))
      .map((step) => `different: ${step.on} ${step.title}`),
  ];
}

/** Rejects with `refused`, saying what is different, unless the action answers with the very plan that was confirmed. */
export function mustStillFit(confirmed: Plan, hash: string, fresh: PlanResult): void {
  if (fresh.kind !== 'refusal' && planHash(fresh.plan) === hash) return;
  const now =
    fresh.kind === 'refusal'
      ? `it is now refused: ${fresh.findings.map((finding) => findingText(finding)).join('; ')}`
      : `another plan would be made now (${planDifference(confirmed, fresh.plan)})`;
  throw new HpchaError({
    code: 'refused',
    where: confirmed.target,
    what: `the cluster changed since the plan was shown: ${now.replace(/\.$/, '')}. Nothing was begun`,
    hint: 'run the same again: it plans with what is true now',
  });
}
