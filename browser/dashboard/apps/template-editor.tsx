// Edits a job template: a new one, the user's own, a copy of a shared one, or one derived from a job.

import {Button, Group, NativeSelect, SimpleGrid, Stack, TextInput} from '@mantine/core';
import {type FormEvent, type ReactNode, useState} from 'react';
import {scriptOptions} from '../../../src/base/core/slurm/parse-sbatch.ts';
import {formFields} from '../../../src/base/core/slurm/submit-form.ts';
import {fieldTypes} from '../../../src/base/core/web/apps.ts';
import {
  type App,
  type Catalogue,
  type Field,
  removeTemplate,
  saveTemplate,
  type Template,
} from '../../shared/api/apps.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {getDraft} from '../../shared/api/jobs.ts';
import {ConfirmButton} from '../../shared/kit/confirm-button.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useMutation} from '../../shared/resource/use-mutation.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {DraftNotes} from '../submit/draft-notes.tsx';
import {OptionFields, trimmed} from '../submit/option-fields.tsx';
import {ScriptField} from '../submit/script-field.tsx';

const blank: Template = {title: {en: '', ko: ''}, fields: {}, slurm: {}, needs: [], script: '#!/bin/bash\n'};

type EditorProps = {readonly catalogue: Catalogue; readonly app: App | undefined};

export function TemplateEditor(props: EditorProps): ReactNode {
  const job = useRoute().query.get('job');
  const ofJob = useResource(job === null ? null : getDraft(job, false));
  if (job === null) return <Editor {...props} first={props.app ?? blank} />;
  return (
    <ResourceView resource={ofJob}>
      {(draft) => {
        const name = draft.fields['name'] ?? scriptOptions(draft.script).options.get('job-name') ?? '';
        return (
          <>
            <DraftNotes draft={draft} />
            <Editor
              {...props}
              first={{...blank, title: {en: name, ko: name}, script: draft.script, slurm: draft.fields}}
            />
          </>
        );
      }}
    </ResourceView>
  );
}

type Row = {readonly key: string; readonly name?: string; readonly field?: Field};

/** The parts of a field that the service checks against each other. */
const rowParts = ['min', 'default'];

function concerns(failure: Failure | null, field: string): boolean {
  return failure?.kind === 'told' && failure.field?.endsWith(field) === true;
}

function fieldIn(typed: (name: string) => string, {key, field}: Row): readonly [string, Field] {
  const part = (name: string): string | undefined => typed(`${key}.${name}`) || undefined;
  const bound = (name: string): number | undefined => (part(name) === undefined ? undefined : Number(part(name)));
  const label = part('label');
  return [
    part('name') ?? '',
    {
      type: fieldTypes.find((each) => each === part('type')) ?? 'text',
      label: label === undefined ? undefined : {en: label, ko: label},
      default: part('default'),
      optional: field?.optional ?? false,
      min: bound('min'),
      max: bound('max'),
      choices: part('choices')?.split(/\s*,\s*/),
    },
  ];
}

function Editor({catalogue, app, first}: EditorProps & {readonly first: Template}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const {go} = useRoute();
  const own = useSession().account.unix === app?.owner ? app : undefined;
  const {busy, failure, order} = useMutation();
  const [id] = useState(() => own?.id ?? crypto.randomUUID().replaceAll('-', '').slice(16));
  const [script, setScript] = useState(first.script);
  const [rows, setRows] = useState<readonly Row[]>(
    Object.entries(first.fields).map(([name, field]) => ({key: name, name, field})),
  );
  const [slurm, setSlurm] = useState(first.slurm);
  /** The variable of each row, as it was last saved. */
  const [names, setNames] = useState<readonly string[]>([]);
  const faults = fieldFaults(failure, [...formFields, 'licenses', 'script', ...rowParts], {'script-syntax': 'script'});
  const rowFault = (index: number, part: string): string | undefined => {
    const name = names[index] ?? '';
    if (part === 'name') return names.indexOf(name) < index && name !== '' ? t('submit.duplicate-variable') : undefined;
    return concerns(failure, `fields.${name}.${part}`) ? faults.at(part) : undefined;
  };
  const save = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const typed = (name: string): string => String(form.get(name) ?? '').trim();
    const variables = rows.map(({key}) => typed(`${key}.name`));
    setNames(variables);
    if (new Set(variables).size < variables.length) return;
    const options = Object.entries({...trimmed(slurm), licenses: typed('licenses')});
    const template = {
      title: {en: typed('title'), ko: typed('title')},
      script,
      needs: first.needs,
      slurm: Object.fromEntries(options.filter(([, value]) => value !== '')),
      fields: Object.fromEntries(rows.map((row) => fieldIn(typed, row))),
    };
    void order(saveTemplate(id, template, typed('group') || null), () => go(`apps/start/${id}`));
  };
  return (
    <form onSubmit={save} className="stack">
      <SimpleGrid cols={{base: 1, md: 2}}>
        <Panel title={t('submit.script')}>
          <ScriptField script={script} fault={faults.at('script') ?? null} change={setScript} />
        </Panel>
        <Panel title={t('submit.options')}>
          <Stack gap="sm">
            <TextInput
              name="title"
              label={t('template.title')}
              defaultValue={first.title[language]}
              maxLength={120}
              required
            />
            <OptionFields fields={slurm} script={script} change={setSlurm} faultAt={faults.at} />
            <TextInput
              name="licenses"
              label={t('template.licenses')}
              defaultValue={first.slurm['licenses']}
              placeholder="ansys:2"
              error={faults.at('licenses')}
            />
            <NativeSelect
              name="group"
              label={t('template.group')}
              defaultValue={own?.group ?? ''}
              data={[{value: '', label: t('apps.none')}, ...catalogue.groups]}
            />
          </Stack>
        </Panel>
      </SimpleGrid>
      <Panel
        title={t('template.fields')}
        aside={
          <Button variant="default" size="xs" onClick={() => setRows([...rows, {key: crypto.randomUUID()}])}>
            {t('template.add')}
          </Button>
        }
      >
        <span className="quiet">{t('template.fields-rule')}</span>
        {rows.map((row, index) => (
          <FieldRow
            key={row.key}
            row={row}
            faultAt={(part) => rowFault(index, part)}
            remove={() => {
              setRows(rows.filter((each) => each !== row));
              setNames(names.filter((_, other) => other !== index));
            }}
          />
        ))}
      </Panel>
      {faults.rest !== null && <FailureNote failure={faults.rest} />}
      <Group justify="space-between">
        <Button type="submit" loading={busy}>
          {t('template.save')}
        </Button>
        {own !== undefined && (
          <ConfirmButton
            label={t('template.delete')}
            question={t('template.delete-ask')}
            confirmed={() => void order(removeTemplate(id), () => go('apps'))}
          />
        )}
      </Group>
    </form>
  );
}

type FieldRowProps = {
  readonly row: Row;
  readonly faultAt: (part: string) => string | undefined;
  readonly remove: () => void;
};

function FieldRow({row: {key, name, field}, faultAt, remove}: FieldRowProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const [type, setType] = useState<string>(field?.type ?? 'text');
  const part = (
    which: 'name' | 'label' | 'type' | 'default' | 'min' | 'max' | 'choices',
    defaultValue: string | number = '',
  ) => ({name: `${key}.${which}`, label: t(`template.${which}`), defaultValue, error: faultAt(which), w: 150});
  return (
    <Group align="start" mt="xs" gap="xs">
      <TextInput {...part('name', name)} pattern="[a-z][a-z0-9_]{0,31}" title="a-z 0-9 _" required />
      <TextInput {...part('label', field?.label?.[language])} />
      <NativeSelect
        {...part('type', type)}
        onChange={(event) => setType(event.currentTarget.value)}
        data={fieldTypes.map((value) => ({value, label: t(`template.type.${value}`)}))}
      />
      <TextInput {...part('default', field?.default)} />
      {type === 'number' &&
        (['min', 'max'] as const).map((bound) => (
          <TextInput key={bound} {...part(bound, field?.[bound])} type="number" step="any" w={90} />
        ))}
      {type === 'choice' && <TextInput {...part('choices', field?.choices?.join(', '))} required />}
      <Button variant="default" mt="1.35rem" onClick={remove}>
        {t('template.delete')}
      </Button>
    </Group>
  );
}
