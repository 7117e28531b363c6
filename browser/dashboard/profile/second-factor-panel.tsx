// The panel in which users set up, replace or turn off their second factor.

import {Button, Group, PasswordInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import type {SecondFactorStatus, Setup} from '../../shared/api/second-factor.ts';
import {removeSecondFactor, secondFactorStatus, startSetup} from '../../shared/api/second-factor.ts';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {CodeField, codeIn} from '../../shared/session/code-field.tsx';
import {SecondFactorSetup} from '../../shared/session/second-factor-setup.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

type Change = 'set-up' | 'turn-off';

export function SecondFactorPanel(): ReactNode {
  const t = useTranslate();
  const resource = useResource(secondFactorStatus);
  const [change, setChange] = useState<Change | null>(null);
  const [setup, setSetup] = useState<Setup | null>(null);
  const close = (): void => {
    setChange(null);
    setSetup(null);
    resource.again();
  };
  if (resource.value?.available === false) return null;
  return (
    <Panel title={t('factor.title')}>
      <ResourceView resource={resource}>
        {(status) => {
          if (setup !== null) return <SecondFactorSetup setup={setup} done={close} cancel={close} />;
          if (change === null) return <Summary status={status} choose={setChange} />;
          return <CredentialsForm change={change} needsCode={status.enabled} started={setSetup} close={close} />;
        }}
      </ResourceView>
    </Panel>
  );
}

type SummaryProps = {readonly status: SecondFactorStatus; readonly choose: (change: Change) => void};

function Summary({status: {enabled, required, recoveryCodesLeft}, choose}: SummaryProps): ReactNode {
  const t = useTranslate();
  return (
    <div className="stack">
      <div>
        {enabled ? t('factor.on', {count: recoveryCodesLeft}) : t('factor.off')} {required && t('factor.required')}
      </div>
      <Group gap="xs">
        <Button variant="default" onClick={() => choose('set-up')}>
          {t(enabled ? 'factor.replace' : 'factor.set-up')}
        </Button>
        {enabled && !required && (
          <Button variant="default" onClick={() => choose('turn-off')}>
            {t('factor.turn-off')}
          </Button>
        )}
      </Group>
    </div>
  );
}

type CredentialsFormProps = {
  readonly change: Change;
  readonly needsCode: boolean;
  readonly started: (setup: Setup) => void;
  readonly close: () => void;
};

/** The credentials are required again, because the browser may have been left unattended. */
function CredentialsForm({change, needsCode, started, close}: CredentialsFormProps): ReactNode {
  const t = useTranslate();
  const {name} = useSession().account;
  const {busy, failure, order} = useMutation();
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const password = String(new FormData(event.currentTarget).get('password') ?? '');
    const credentials = {name, password, ...(needsCode && {code: codeIn(event.currentTarget)})};
    if (change === 'set-up') void order(startSetup(credentials), started);
    else void order(removeSecondFactor(credentials), close);
  };
  const faults = fieldFaults(failure, ['password', 'code'], {'password-wrong': 'password'});
  return (
    <form className="stack" onSubmit={submit} noValidate>
      {faults.rest !== null && <FailureNote failure={faults.rest} />}
      <input type="text" name="name" autoComplete="username" value={name} readOnly hidden />
      <PasswordInput
        name="password"
        label={t('login.password')}
        error={faults.at('password')}
        autoComplete="current-password"
        autoFocus
      />
      {needsCode && <CodeField description={t('factor.code-rule')} error={faults.at('code')} />}
      <Group gap="xs">
        <Button type="submit" loading={busy}>
          {t(change === 'set-up' ? 'factor.continue' : 'factor.turn-off')}
        </Button>
        <Button variant="default" onClick={close}>
          {t('frame.cancel')}
        </Button>
      </Group>
    </form>
  );
}
