// The launch form of an app or a template. It shows what the nodes lack before a job is queued.

import {Button, FileButton, Group, NativeSelect, Progress, SimpleGrid, Stack, TextInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {previewOf} from '../../../src/base/core/web/app-script.ts';
import type {App, Catalogue, Field} from '../../shared/api/apps.ts';
import {launchApp} from '../../shared/api/apps.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {inFolder, makeFolder} from '../../shared/api/files.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import {Panel} from '../../shared/kit/panel.tsx';
import {RawText} from '../../shared/kit/raw-text.tsx';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {FileChooser} from '../files/file-chooser.tsx';
import {runUpload} from '../files/run-upload.ts';
import {SubmissionFailure, useSubmission} from '../submit/use-submission.tsx';

/** Returns an empty string if the app can run in this partition. An empty partition name means any. */
export function lacksOf({partitions, slurm}: App, partition: string): string {
  const named = partition || slurm['partition'];
  const meant = partitions.filter(({name}) => named === undefined || name === named);
  return meant.some(({lacks}) => lacks.length === 0) ? '' : (meant[0]?.lacks.join(', ') ?? '');
}

export function AppForm({app, catalogue}: {readonly app: App; readonly catalogue: Catalogue}): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const {account} = useSession();
  const {busy, failure, submit: order} = useSubmission();
  const [values, setValues] = useState(() =>
    Object.fromEntries(Object.entries(app.fields).map(([name, field]) => [name, field.default ?? ''])),
  );
  const [partition, setPartition] = useState('');
  const [checked, setChecked] = useState(false);
  const faults = fieldFaults(failure, Object.keys(values));
  const lacks = lacksOf(app, partition);
  const preview = previewOf(app, values);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void order(launchApp(app, {values, partition}), ({job}) => go(job === null ? 'apps' : `jobs/${job}`));
  };
  return (
    <SimpleGrid cols={{base: 1, md: 2}} style={{alignItems: 'start'}}>
      <Panel title={t('submit.options')}>
        <form onSubmit={submit} onChange={() => setChecked(false)} noValidate>
          <Stack gap="sm">
            {Object.entries(app.fields).map(([name, field]) => (
              <FieldInput
                key={name}
                name={name}
                field={field}
                catalogue={catalogue}
                value={values[name] ?? ''}
                error={faults.at(name)}
                change={(value) => setValues((old) => ({...old, [name]: value}))}
              />
            ))}
            {app.partitions.length > 1 && (
              <NativeSelect
                label={t('submit.field.partition')}
                value={partition}
                onChange={(event) => setPartition(event.currentTarget.value)}
                data={[
                  {value: '', label: app.slurm['partition'] ?? t('submit.partition-default')},
                  ...app.partitions.map(({name}) => name),
                ]}
              />
            )}
            {lacks !== '' && <Note level="warning">{t('apps.lacks', {lacks})}</Note>}
            <SubmissionFailure failure={faults.rest} />
            {checked && failure === null && <Note level="ok">{t('apps.checked')}</Note>}
            <Group>
              <Button type="submit" loading={busy} disabled={lacks !== ''}>
                {t('apps.start')}
              </Button>
              {app.serve === null && (
                <Button
                  variant="default"
                  disabled={busy}
                  onClick={() => void order(launchApp(app, {values, partition}, true), () => setChecked(true))}
                >
                  {t('apps.check')}
                </Button>
              )}
            </Group>
          </Stack>
        </form>
      </Panel>
      {app.serve === null && (
        <Panel
          title={t('submit.script')}
          aside={
            <Link to={`apps/template/${app.id}`}>
              {t(app.owner === account.unix ? 'template.edit' : 'template.copy')}
            </Link>
          }
        >
          {app.owner !== null && app.owner !== account.unix && (
            <Note level="info">{t('apps.foreign', {owner: app.owner})}</Note>
          )}
          <Stack gap="xs">
            {preview.options !== '' && <RawText title={`${app.id}: ${t('submit.options')}`} text={preview.options} />}
            <RawText title={app.id} text={preview.script} tall />
          </Stack>
        </Panel>
      )}
    </SimpleGrid>
  );
}

type FieldInputProps = {
  readonly name: string;
  readonly field: Field;
  readonly catalogue: Catalogue;
  readonly value: string;
  readonly error: string | undefined;
  readonly change: (value: string) => void;
};

function FieldInput({name, field, catalogue, value, error, change}: FieldInputProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const {type, min, max, optional} = field;
  const common = {
    name,
    value,
    error,
    label: field.label?.[language] ?? name,
    required: !optional,
    onChange: (event: {currentTarget: {value: string}}) => change(event.currentTarget.value),
  };
  const choices = type === 'image' ? catalogue.images : (field.choices ?? []);
  if (type === 'choice' || type === 'image')
    return (
      (choices.length > 0 || !optional) && (
        <NativeSelect {...common} data={[{value: '', label: t('apps.none')}, ...choices]} />
      )
    );
  return (
    <>
      <TextInput
        {...common}
        spellCheck={false}
        rightSection={type === 'file' && <FileChooser kind="file" start={value} choose={change} />}
        inputMode={type === 'number' ? 'decimal' : 'text'}
        description={(min ?? max) === undefined ? null : `${min ?? ''} … ${max ?? ''}`}
      />
      {type === 'file' && <InputUpload home={catalogue.home} placed={change} />}
    </>
  );
}

/** Uploads each file to a new directory, so that a pending job keeps its input. */
function InputUpload({home, placed}: {readonly home: string; readonly placed: (path: string) => void}): ReactNode {
  const t = useTranslate();
  const [percent, setPercent] = useState<number | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const over = (why: Failure | null): void => {
    setPercent(null);
    setFailure(why);
  };
  const send = async (file: File): Promise<void> => {
    const folder = `${home}/inputs/${new Date().toISOString().replaceAll(':', '')}`;
    const path = inFolder(folder, file.name.normalize('NFC'));
    placed('');
    setPercent(0);
    const made = await callApi(makeFolder(folder, true));
    if (made.kind === 'failed') return over(made.failure);
    runUpload(
      {file, path, overwrite: false},
      {
        progress: (sent) => setPercent((100 * sent) / (file.size || 1)),
        retrying: () => undefined,
        failed: over,
        done: () => {
          over(null);
          placed(path);
        },
      },
    );
  };
  return (
    <div>
      {percent === null ? (
        <FileButton onChange={(file) => file && void send(file)}>
          {(props) => (
            <Button {...props} variant="default" size="xs">
              {t('apps.upload')}
            </Button>
          )}
        </FileButton>
      ) : (
        <Progress value={percent} aria-label={t('apps.upload')} />
      )}
      {failure !== null && <FailureNote failure={failure} />}
    </div>
  );
}
