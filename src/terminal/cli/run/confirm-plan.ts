// Asks for the confirmation that a plan's danger requires: `y`, the target's name, or the cluster's name and a reason.
// Scripts confirm with options.

import {HpchaError} from '../../../base/core/error.ts';
import type {Language, Text} from '../../../base/core/message.ts';
import type {Danger, Plan} from '../../../base/core/plan.ts';
import {runText} from '../../../base/text/commands.ts';
import {t} from '../../../base/text/phrases.ts';
import type {CliIo} from '../io.ts';

export type ConfirmFlags = {
  readonly yes: boolean;
  readonly confirm?: string;
  readonly reason?: string;
  /** `setup` and `start` change one host at a time with health checks, so their disruptive plans need only --yes. */
  readonly rolling: boolean;
  readonly language: Language;
};

/** Resolves to the reason, if one was given. Rejects with `refused` if the plan is not confirmed. */
export async function confirmPlan(io: CliIo, plan: Plan, flags: ConfirmFlags): Promise<string | undefined> {
  const tier: Danger = plan.danger === 'disruptive' && flags.rolling ? 'safe' : plan.danger;
  const language = flags.language;
  if (flags.yes) return confirmByFlags(plan, tier, flags);
  refuseWithoutTerminal(io, plan, tier);
  if (tier === 'safe') {
    const answer = await io.ask(runText(language, 'carryOut'));
    if (!/^y(es)?$/i.test(answer.trim())) throw notConfirmedError(t('nothing was changed'));
    return flags.reason;
  }
  const reason =
    tier === 'destructive' ? (flags.reason ?? (await io.ask(runText(language, 'reason'))).trim()) : flags.reason;
  if (tier === 'destructive' && reason === '') throw notConfirmedError(t('a reason is required; nothing was changed'));
  const typed = await io.ask(runText(language, 'type', {name: plan.target}));
  if (typed.trim() !== plan.target)
    throw notConfirmedError(t('the name does not match {target}; nothing was changed', {target: plan.target}));
  return reason;
}

function confirmByFlags(plan: Plan, tier: Danger, {confirm, reason}: ConfirmFlags): string | undefined {
  if (tier === 'safe') return reason;
  if (confirm !== plan.target) {
    throw notConfirmedError(
      confirm === undefined
        ? t(`this operation is ${tier}, so --yes alone is not enough`)
        : t('--confirm {given} does not match the target, {target}', {given: confirm, target: plan.target}),
      `--yes --confirm ${plan.target} --reason "why"`,
    );
  }
  if (reason === undefined || reason.trim() === '') {
    throw notConfirmedError(
      t(`this operation is ${tier}, so a reason is required`),
      `--yes --confirm ${plan.target} --reason "why"`,
    );
  }
  return reason;
}

function refuseWithoutTerminal(io: CliIo, plan: Plan, tier: Danger): void {
  if (io.stdinIsTty) return;
  const flags = tier === 'safe' ? '--yes' : `--yes --confirm ${plan.target} --reason "why"`;
  throw new HpchaError({
    code: 'usage',
    where: plan.action,
    what: t('confirmation is required, but no terminal is attached; nothing was changed'),
    hint: t('add {flags}, or use --dry-run to preview the changes', {flags}),
  });
}

function notConfirmedError(what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'refused', where: 'confirmation', what, ...(hint === undefined ? {} : {hint})});
}
