// Decides which plans the portal may start and how they are confirmed. The rules are the CLI's, except that destructive
// plans are never allowed.

import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {Plan} from '../../../base/core/plan.ts';
import {t} from '../../../base/text/phrases.ts';
import type {Confirmation} from './act-protocol.ts';

/** A drill must be observed from outside the controllers that it disrupts. */
const terminalOnlyActions: ReadonlySet<string> = new Set(['drill']);

/** Returns why the plan cannot be run from the portal, or null. `secrets` names those available to the helper. */
export function whyNotFromWeb(plan: Plan, secrets: ReadonlySet<string>): Text | null {
  if (terminalOnlyActions.has(plan.action)) return t('a drill must be observed from outside the controllers');
  if (plan.action === 'exec') return t('arbitrary commands must be run from a terminal');
  if (plan.danger === 'destructive') return t('destructive operations must be run from a terminal');
  const named = [...secretsOf(plan)];
  // A generated password could only be delivered in a response that other users can read.
  if (named.some((name) => name.startsWith('once.')))
    return t('the generated password can be shown only in a terminal');
  const missing = named.filter((name) => !secrets.has(name) && !name.startsWith('generated.'));
  if (missing.length === 0) return null;
  return t('requires secrets that are only in the configuration file: {names}', {names: missing.sort().join(', ')});
}

export function confirmationOf(plan: Plan, secrets: ReadonlySet<string>): Confirmation {
  if (whyNotFromWeb(plan, secrets) !== null) return 'terminal';
  return plan.danger === 'safe' ? 'none' : 'target';
}

/** Throws the HpchaError `refused` unless the confirmation is the one this plan requires. */
export function checkConfirmation(
  plan: Plan,
  secrets: ReadonlySet<string>,
  given: {readonly confirm?: string | undefined; readonly reason?: string | undefined},
): void {
  const why = whyNotFromWeb(plan, secrets);
  if (why !== null) throw refused(why, t('run it with hpcha-tui in a terminal'));
  if (plan.danger === 'safe') return;
  if (given.confirm !== plan.target)
    throw refused(t('this operation is disruptive: type {target} to confirm', {target: plan.target}));
  if (given.reason === undefined || given.reason.trim() === '')
    throw refused(t('this operation is disruptive: a reason is required'));
}

/** Collects the names of all secrets that the plan's steps refer to, at any depth. */
function secretsOf(plan: Plan): ReadonlySet<string> {
  const found = new Set<string>();
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const name: unknown = Reflect.get(value, 'secret');
    if (typeof name === 'string' && !Array.isArray(value)) found.add(name);
    for (const inner of Object.values(value)) visit(inner);
  };
  visit(plan.steps);
  return found;
}

function refused(what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'refused', where: 'act', what, ...(hint === undefined ? {} : {hint})});
}
