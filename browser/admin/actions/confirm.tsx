// Confirms a plan. A safe plan needs one click, and a disruptive one needs the target's name and a reason.

import {Button, TextInput} from '@mantine/core';
import type {ClipboardEvent, FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import type {ShownPlan} from '../../shared/api/actions.ts';
import {capitalize} from '../../shared/words/capitalize.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './confirm.module.css';

type ConfirmProps = {
  readonly plan: ShownPlan;
  readonly typed: boolean;
  /** The initial reason of a safe plan, such as the one that was given for draining a node. */
  readonly why: string;
  readonly busy: boolean;
  readonly run: (confirmed: {readonly confirm?: string; readonly reason?: string}) => void;
};

export function Confirm({plan, typed, why, busy, run}: ConfirmProps): ReactNode {
  const t = useTranslate();
  const [fault, setFault] = useState<'name' | 'reason' | null>(null);
  const [safeReason, setSafeReason] = useState(why);
  if (!typed) {
    return (
      <div className={style['safe']}>
        <TextInput
          label={t('plan.reason')}
          maxLength={500}
          mb="sm"
          value={safeReason}
          onChange={(event) => setSafeReason(event.currentTarget.value)}
        />
        <Button loading={busy} onClick={() => run(safeReason.trim() === '' ? {} : {reason: safeReason.trim()})}>
          {t('plan.run')}
        </Button>
      </div>
    );
  }
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const [name, reason] = [String(fields.get('name') ?? ''), String(fields.get('reason') ?? '').trim()];
    if (name !== plan.target) setFault('name');
    else if (reason === '') setFault('reason');
    else run({confirm: name, reason});
  };
  // Pasting makes it too easy to confirm the wrong target. The console rejects it as well.
  const noPaste = (event: ClipboardEvent): void => event.preventDefault();
  return (
    <form className={style['typed']} onSubmit={submit} autoComplete="off">
      <p>{t('plan.confirm-lead')}</p>
      <TextInput
        name="name"
        label={capitalize(t('confirm.name', {target: plan.target}))}
        error={fault === 'name' ? t('confirm.wrong', {target: plan.target}) : undefined}
        onPaste={noPaste}
        onDrop={(event) => event.preventDefault()}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <TextInput
        name="reason"
        label={capitalize(t('confirm.reason'))}
        maxLength={500}
        error={fault === 'reason' ? t('confirm.no-reason') : undefined}
      />
      <Button type="submit" color={plan.danger === 'destructive' ? 'red' : 'orange.9'} loading={busy}>
        {t('plan.run')}
      </Button>
    </form>
  );
}
