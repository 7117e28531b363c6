// The cluster may change between the confirmation of a plan and the acquisition of the lock. The Runner therefore plans
// again, and refuses to start if the new plan differs from the confirmed one.

import {HpchaError} from '../../base/core/error.ts';
import {joinTexts, mapText, type Text} from '../../base/core/message.ts';
import type {Plan, PlanResult, Step} from '../../base/core/plan.ts';
import {planHash} from '../../base/core/plan-hash.ts';
import {t} from '../../base/text/phrases.ts';
import {findingPhrase} from '../findings/catalogue.ts';

const maxDifferences = 5;

/** Lists the first few differences between two plans: the deciding facts first, then the steps. */
function planDifference(before: Plan, now: Plan): Text {
  const keys = [...new Set([...Object.keys(before.decidedBy), ...Object.keys(now.decidedBy)])];
  const facts = keys
    .filter((key) => before.decidedBy[key] !== now.decidedBy[key])
    .map((key) => `${key}: ${String(before.decidedBy[key] ?? 'unknown')} → ${String(now.decidedBy[key] ?? 'unknown')}`);
  const all = [...facts, ...stepDifferences(before.steps, now.steps)];
  if (all.length === 0) return t('its stages are arranged differently');
  const rest = all.length <= maxDifferences ? [] : [t('and {count} more', {count: all.length - maxDifferences})];
  return joinTexts([...all.slice(0, maxDifferences), ...rest], '; ');
}

function stepDifferences(before: readonly Step[], now: readonly Step[]): readonly Text[] {
  const old = new Map(before.map((step) => [step.id, step]));
  const fresh = new Map(now.map((step) => [step.id, step]));
  return [
    ...before
      .filter((step) => !fresh.has(step.id))
      .map((step) => t('removed step: {host} {title}', {host: step.on, title: step.title})),
    ...now
      .filter((step) => !old.has(step.id))
      .map((step) => t('added step: {host} {title}', {host: step.on, title: step.title})),
    ...now
      .filter((step) => old.has(step.id) && JSON.stringify(old.get(step.id)) !== JSON.stringify(step))
      .map((step) => t('changed step: {host} {title}', {host: step.on, title: step.title})),
  ];
}

/** Rejects with `refused` and the differences, unless the new plan is identical to the confirmed one. */
export function assertPlanUnchanged(confirmed: Plan, hash: string, fresh: PlanResult): void {
  if (fresh.kind !== 'refusal' && planHash(fresh.plan) === hash) return;
  const now =
    fresh.kind === 'refusal'
      ? t('the operation is now refused: {why}', {why: joinTexts(fresh.findings.map(findingPhrase), '; ')})
      : t('the plan is now different ({difference})', {difference: planDifference(confirmed, fresh.plan)});
  throw new HpchaError({
    code: 'refused',
    where: confirmed.target,
    what: t('the cluster changed since the plan was shown: {now}. No step was started', {
      now: mapText(now, (text) => text.replace(/\.$/, '')),
    }),
    hint: t('run the command again to get a plan for the current state'),
  });
}
