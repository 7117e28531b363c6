// The page for submitting a job, with a typed or uploaded script and the most common options.

import {Button} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useRef, useState} from 'react';
import {submitJob} from '../../shared/api/jobs.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useSay} from '../../shared/words/use-words.tsx';
import {readDraft, writeDraft} from './draft.ts';
import {OptionFields, optionNames, optionsOf, typedIn} from './option-fields.tsx';
import {ScriptField} from './script-field.tsx';
import style from './submit-page.module.css';

export function SubmitPage(): ReactNode {
  const say = useSay();
  const {go} = useRoute();
  const {account} = useSession();
  const [before] = useState(readDraft);
  const [script, setScript] = useState(before.script);
  const form = useRef<HTMLFormElement>(null);
  const latest = useRef(before.script);
  const {busy, failure, order} = useMutation();
  const [fault, setFault] = useState<string | null>(null);

  if (account.unix === null) return <Note level="warning">{say('profile.no-unix')}</Note>;

  const faults = fieldFaults(failure, optionNames);
  const keep = (): void => {
    if (form.current !== null) writeDraft({script: latest.current, fields: typedIn(form.current)});
  };
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const options = optionsOf(typedIn(event.currentTarget));
    if (!script.startsWith('#!')) {
      setFault(say('submit.no-shebang'));
      return;
    }
    setFault(null);
    await order(submitJob(script.replaceAll('\r\n', '\n'), options), ({id}) => go(`jobs/${encodeURIComponent(id)}`));
  };

  return (
    <>
      <PageHead title={say('submit.title')} lead={say('submit.lead')} />
      <form ref={form} className={style['columns']} onSubmit={(event) => void submit(event)} onChange={keep} noValidate>
        <Panel title={say('submit.script')}>
          <ScriptField
            script={script}
            fault={fault}
            change={(next) => {
              latest.current = next;
              setScript(next);
              keep();
            }}
          />
        </Panel>
        <Panel title={say('submit.options')}>
          <OptionFields typed={before.fields} faultAt={faults.at} />
          {faults.rest !== null && <FailureNote failure={faults.rest} />}
          <Button type="submit" loading={busy} mt="md" fullWidth>
            {say('submit.button')}
          </Button>
        </Panel>
      </form>
    </>
  );
}
