// The option fields of the submit form. Empty fields leave the choice to the script and to Slurm.

import {NativeSelect, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {conflictsOf, type FormField} from '../../../src/base/core/slurm/submit-form.ts';
import {listPartitions} from '../../shared/api/jobs.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {FileChooser} from '../files/file-chooser.tsx';
import type {Draft} from './draft.ts';
import style from './option-fields.module.css';

type OptionFieldsProps = Draft & {
  readonly change: (fields: Draft['fields']) => void;
  /** Returns a field's error, if any. */
  readonly faultAt: (name: string) => string | undefined;
};

export function OptionFields({fields, script, change, faultAt}: OptionFieldsProps): ReactNode {
  const t = useTranslate();
  const partitions = useResource(listPartitions()).value ?? [];
  const conflicts = conflictsOf(trimmed(fields), script);
  const field = (name: FormField) => {
    const conflict = conflicts.find((each) => each.field === name);
    return {
      name,
      label: t(`submit.field.${name}`),
      description: conflict && t('submit.overrides', conflict),
      inputWrapperOrder: ['label' as const, 'input' as const, 'description' as const, 'error' as const],
      value: fields[name] ?? '',
      onChange: (event: {currentTarget: {value: string}}) => change({...fields, [name]: event.currentTarget.value}),
      error: faultAt(name),
      spellCheck: false,
    };
  };
  const wide = style['wide'] ?? '';
  const partition = fields['partition'] ?? '';
  // The partitions load after the page, and the saved choice must survive until then.
  const isListed = partition === '' || partitions.some(({name}) => name === partition);
  return (
    <div className={style['fields']}>
      <TextInput {...field('name')} maxLength={256} className={wide} />
      <NativeSelect
        {...field('partition')}
        className={wide}
        data={[
          {value: '', label: t('submit.partition-default')},
          ...(isListed ? [] : [{value: partition, label: partition}]),
          ...partitions.map(({name, up}) => ({value: name, label: name, disabled: !up})),
        ]}
      />
      <TextInput {...field('nodes')} inputMode="numeric" />
      <TextInput {...field('tasks')} inputMode="numeric" />
      <TextInput {...field('cpusPerTask')} inputMode="numeric" />
      <TextInput {...field('gpus')} inputMode="numeric" />
      <TextInput {...field('memory')} placeholder={t('submit.memory-rule')} />
      <TextInput {...field('array')} placeholder={t('submit.array-rule')} />
      <TextInput {...field('timeLimit')} placeholder={t('submit.time-rule')} className={wide} />
      <TextInput
        {...field('workDir')}
        className={wide}
        rightSection={
          <FileChooser kind="folder" start={fields['workDir']} choose={(workDir) => change({...fields, workDir})} />
        }
      />
    </div>
  );
}

export function trimmed(fields: Draft['fields']): Draft['fields'] {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, value.trim()]));
}
