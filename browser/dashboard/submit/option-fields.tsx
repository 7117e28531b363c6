// The option fields of the submit form. Empty fields leave the choice to the script and to Slurm.

import {NativeSelect, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import type {SubmitOptions} from '../../shared/api/jobs.ts';
import {listPartitions} from '../../shared/api/jobs.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useSay} from '../../shared/words/use-words.tsx';
import style from './option-fields.module.css';

const texts = ['name', 'partition', 'nodes', 'memory', 'timeLimit'] as const;
const numbers = ['tasks', 'cpusPerTask'] as const;
export const optionNames: readonly string[] = [...texts, ...numbers];

type OptionFieldsProps = {
  /** The saved values, by field name. */
  readonly typed: Readonly<Record<string, string>>;
  /** Returns a field's error, if any. */
  readonly faultAt: (name: string) => string | undefined;
};

export function OptionFields({typed, faultAt}: OptionFieldsProps): ReactNode {
  const say = useSay();
  const wide = style['wide'] ?? '';
  const field = (name: string) => ({name, defaultValue: typed[name] ?? '', error: faultAt(name), spellCheck: false});
  return (
    <div className={style['fields']}>
      <TextInput {...field('name')} label={say('submit.name')} maxLength={256} className={wide} />
      <PartitionField typed={typed['partition'] ?? ''} fault={faultAt('partition')} />
      <TextInput {...field('nodes')} label={say('submit.nodes')} inputMode="numeric" />
      <TextInput {...field('tasks')} label={say('submit.tasks')} inputMode="numeric" />
      <TextInput {...field('cpusPerTask')} label={say('submit.cpus')} inputMode="numeric" />
      <TextInput {...field('memory')} label={say('submit.memory')} description={say('submit.memory-rule')} />
      <TextInput
        {...field('timeLimit')}
        label={say('submit.time')}
        description={say('submit.time-rule')}
        className={wide}
      />
    </div>
  );
}

function PartitionField({typed, fault}: {readonly typed: string; readonly fault: string | undefined}): ReactNode {
  const say = useSay();
  const partitions = useResource(listPartitions()).value ?? [];
  const [chosen, setChosen] = useState(typed);
  // The partitions load after the page, and the saved choice must survive until then.
  const isListed = chosen === '' || partitions.some(({name}) => name === chosen);
  return (
    <NativeSelect
      name="partition"
      label={say('submit.partition')}
      className={style['wide'] ?? ''}
      error={fault}
      value={chosen}
      onChange={(event) => setChosen(event.currentTarget.value)}
      data={[
        {value: '', label: say('submit.partition-default')},
        ...(isListed ? [] : [{value: chosen, label: chosen}]),
        ...partitions.map(({name, up}) => ({value: name, label: name, disabled: !up})),
      ]}
    />
  );
}

/** Reads the trimmed value of every field. */
export function typedIn(form: HTMLFormElement): Readonly<Record<string, string>> {
  const fields = new FormData(form);
  return Object.fromEntries(optionNames.map((name) => [name, String(fields.get(name) ?? '').trim()]));
}

/** Returns only the fields that were filled in. The jobs API and sbatch validate them. */
export function optionsOf(typed: Readonly<Record<string, string>>): SubmitOptions {
  const filled = Object.entries(typed).filter(([, text]) => text !== '');
  // A value that is not a number is sent as typed, so that the service can explain what it expects.
  const isNumber = (name: string, text: string): boolean => numbers.some((one) => one === name) && /^\d+$/.test(text);
  return Object.fromEntries(filled.map(([name, text]) => [name, isNumber(name, text) ? Number(text) : text]));
}
