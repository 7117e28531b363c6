// Renders an action's input fields from its description, using a select wherever the choices are known.

import {Checkbox, NativeSelect, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {flagForField, isFieldShown} from '../../../src/base/core/action-form.ts';
import type {Language} from '../../../src/base/core/message.ts';
import type {ActionField, ActionInfo, ActionInput} from '../../shared/api/actions.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {useLive} from '../../shared/live/use-live.tsx';
import {capitalize} from '../../shared/words/capitalize.ts';
import {textIfAny} from '../../shared/words/catalogue.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './action-fields.module.css';

type ActionFieldsProps = {
  readonly offer: ActionInfo;
  /** The initial values from the URL. */
  readonly given: URLSearchParams;
  /** The required field that is empty, if any. */
  readonly missing: string | null;
};

export function ActionFields({offer, given, missing}: ActionFieldsProps): ReactNode {
  const [mode, setMode] = useState(given.get('mode'));
  return (
    <div
      className={style['fields']}
      onChange={({target}) => target instanceof HTMLSelectElement && target.name === 'mode' && setMode(target.value)}
    >
      {offer.fields
        .filter((field) => isFieldShown(field, {mode}))
        .map((field) => (
          <OneField
            key={field.name}
            field={{...field, required: isRequired(field, mode)}}
            given={given.get(field.name) ?? ''}
            missing={missing === field.name}
          />
        ))}
    </div>
  );
}

type OneFieldProps = {readonly field: ActionField; readonly given: string; readonly missing: boolean};

function OneField({field, given, missing}: OneFieldProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const choices = useChoices(field);
  // The selection is held here, so that it survives when the choices load or change.
  const [chosen, setChosen] = useState(given);
  const common = {
    name: field.name,
    label: capitalize(field.title[language]),
    withAsterisk: field.required,
    error: missing ? t('actions.required') : undefined,
    description: field.required ? undefined : t('field.optional'),
  };
  if (field.kind === 'flag') {
    return (
      <Checkbox
        name={field.name}
        label={capitalize(field.title[language])}
        value="yes"
        defaultChecked={given === 'yes'}
      />
    );
  }
  if (choices !== null) {
    // The choices may load after the page, and the value from the URL must survive until then.
    const known = chosen === '' || choices.includes(chosen) ? choices : [chosen, ...choices];
    const none = {value: '', label: field.required ? '–' : t('actions.decide')};
    return (
      <NativeSelect
        {...common}
        value={chosen}
        onChange={(event) => setChosen(event.currentTarget.value)}
        data={[
          none,
          ...known.map((value) => ({
            value,
            label: (field.kind === 'choice' && textIfAny(language, `choice.${value}`)) || value,
          })),
        ]}
      />
    );
  }
  return (
    <TextInput
      {...common}
      defaultValue={given}
      inputMode={field.kind === 'number' ? 'numeric' : 'text'}
      spellCheck={false}
    />
  );
}

/** Returns null for a free-text field. */
function useChoices({kind, choices}: ActionField): readonly string[] | null {
  const {status} = useLive();
  if (kind === 'controller') return Object.keys(status?.controllers ?? {});
  if (kind === 'service') return Object.keys(status?.services ?? {});
  return kind === 'choice' ? (choices ?? []) : null;
}

/** Converts the form's values to the types that the action expects, omitting empty fields. */
export function inputOf(offer: ActionInfo, form: FormData): ActionInput {
  const given = offer.fields.flatMap((field): readonly (readonly [string, string | number | boolean])[] => {
    const text = String(form.get(field.name) ?? '').trim();
    if (text === '') return [];
    if (field.kind === 'flag') return [[field.name, true]];
    // A value that is not a number is sent as typed, so that the action can report the error.
    return [[field.name, field.kind === 'number' && Number.isFinite(Number(text)) ? Number(text) : text]];
  });
  return Object.fromEntries(given);
}

/** Returns the name of the first required field that is empty. */
export function missingIn(offer: ActionInfo, input: ActionInput): string | null {
  return (
    offer.fields.find((field) => isRequired(field, input['mode']) && input[field.name] === undefined)?.name ?? null
  );
}

function isRequired({required, requiredIn}: ActionField, mode: unknown): boolean {
  return required || requiredIn.includes(String(mode));
}

/** An action's errors name the flags of its command, which the form shows under their titles. */
export function withFieldTitles(failure: Failure, {fields}: ActionInfo, language: Language): Failure {
  if (failure.kind !== 'told') return failure;
  const titles = new Map(fields.map((field) => [flagForField(field), `“${field.title[language]}”`]));
  const retitle = (text: string): string => text.replace(/--[a-z-]+/g, (flag) => titles.get(flag) ?? flag);
  return {...failure, what: retitle(failure.what), hint: failure.hint && retitle(failure.hint)};
}
