// The sign-in form. It explains failures, including how long an account is locked.

import {Button, PasswordInput, TextInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useRef, useState} from 'react';
import {formatDuration} from '../../../src/base/core/quantity.ts';
import type {ApiRequest} from '../api/call-api.ts';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import {codeOf, failureText} from '../api/failure.ts';
import {object} from '../api/schema.ts';
import {type Credentials, type Setup, startSetup} from '../api/second-factor.ts';
import type {Account} from '../api/session.ts';
import {account} from '../api/session.ts';
import {Note} from '../kit/failure-note.tsx';
import type {Translate} from '../words/use-words.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {CodeForm} from './code-form.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {OutsideProvider} from './outside-provider.tsx';
import {OutsideRefusal} from './outside-refusal.tsx';
import {SecondFactorSetup} from './second-factor-setup.tsx';

type LoginPageProps = {readonly ended: boolean; readonly entered: (account: Account) => void};

/** The password is sent again with the code, so the service keeps no half-finished sign-in. */
type SecondStep =
  | {readonly kind: 'code' | 'setup-code'; readonly credentials: Credentials}
  | {readonly kind: 'setup'; readonly setup: Setup};

export function LoginPage({ended, entered}: LoginPageProps): ReactNode {
  const t = useTranslate();
  const [step, setStep] = useState<SecondStep | null>(null);
  const cancel = (): void => setStep(null);
  if (step === null) return <PasswordStep ended={ended} entered={entered} proceed={setStep} />;
  if (step.kind === 'setup')
    return (
      <OutsideFrame title={t('factor.setup-title')}>
        <p className="quiet">{t('factor.required')}</p>
        <SecondFactorSetup setup={step.setup} done={entered} cancel={cancel} />
      </OutsideFrame>
    );
  if (step.kind === 'setup-code')
    return (
      <OutsideFrame title={t('factor.setup-title')}>
        <p className="quiet">
          {t('factor.required')} {t('factor.setup-code-rule')}
        </p>
        <CodeForm
          autoFocus
          button={t('factor.continue')}
          requestFor={(code) => startSetup({...step.credentials, code})}
          done={(setup) => setStep({kind: 'setup', setup})}
          cancel={cancel}
        />
      </OutsideFrame>
    );
  return (
    <OutsideFrame title={t('factor.title')}>
      <p className="quiet">{t('factor.code-rule')}</p>
      <CodeForm
        autoFocus
        button={t('login.button')}
        requestFor={(code) => loginRequest({...step.credentials, code})}
        done={({user}) => entered(user)}
        cancel={cancel}
      />
    </OutsideFrame>
  );
}

type PasswordStepProps = LoginPageProps & {readonly proceed: (step: SecondStep) => void};

function PasswordStep(props: PasswordStepProps): ReactNode {
  const {ended} = props;
  const t = useTranslate();
  const [fault, setFault] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  const password = useRef<HTMLInputElement>(null);

  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const [name, word] = [String(fields.get('name') ?? '').trim(), String(fields.get('password') ?? '')];
    if (name === '' || word === '') return setFault(t('login.needed'));
    setBusy(true);
    const failure = await signIn({name, password: word}, props);
    setBusy(false);
    if (failure === null) return;
    setFault(loginFault(failure, t));
    if (password.current !== null) password.current.value = '';
    password.current?.focus();
  };

  return (
    <OutsideFrame title={t('login.title')}>
      {ended && fault === null && <Note level="info">{t('login.ended')}</Note>}
      {!ended && fault === null && <OutsideRefusal />}
      {fault !== null && <Note level="critical">{fault}</Note>}
      <form className="stack" onSubmit={(event) => void submit(event)} noValidate>
        <TextInput name="name" label={t('login.name')} autoComplete="username" autoCapitalize="none" autoFocus />
        <PasswordInput
          ref={password}
          name="password"
          label={t('login.password')}
          autoComplete="current-password"
          visibilityToggleButtonProps={{'aria-label': t('login.password')}}
        />
        <Button type="submit" loading={busy} fullWidth>
          {t('login.button')}
        </Button>
      </form>
      <OutsideProvider />
    </OutsideFrame>
  );
}

const begun = object({user: account});

function loginRequest(credentials: Credentials): ApiRequest<{readonly user: Account}> {
  return {path: '/api/auth/login', method: 'POST', body: credentials, schema: begun, asAnybody: true};
}

/** Resolves to null if the user is signed in or continues with the second factor. */
async function signIn(credentials: Credentials, {entered, proceed}: PasswordStepProps): Promise<Failure | null> {
  const login = await callApi(loginRequest(credentials));
  if (login.kind === 'ok') entered(login.value.user);
  else if (codeOf(login.failure) === 'second-factor-needed') proceed({kind: 'code', credentials});
  else if (codeOf(login.failure) === 'second-factor-setup-needed') {
    const started = await callApi(startSetup(credentials));
    if (started.kind === 'ok') proceed({kind: 'setup', setup: started.value});
    else if (codeOf(started.failure) === 'setup-code-needed') proceed({kind: 'setup-code', credentials});
    else return started.failure;
  } else return login.failure;
  return null;
}

/** Prefers the auth service's own message, which distinguishes a wrong password from a locked account. */
function loginFault(failure: Failure, t: Translate): string {
  if (failure.kind === 'told' && (failure.status === 429 || failure.status === 423)) {
    if (failure.retryAfter === null) return failure.what || t('login.locked-some');
    return t('login.locked', {wait: formatDuration(failure.retryAfter * 1000)});
  }
  const {what, hint} = failureText(failure, t);
  if (failure.kind === 'status' && failure.status === 401) return t('login.wrong');
  return hint === null ? what : `${what} ${hint}`;
}
