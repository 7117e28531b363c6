// Validates operator input and converts it to the `Key=value` arguments of scontrol.

import type {ActionInput} from '../../core/action-form.ts';
import {t} from '../../text/phrases.ts';
import {wrongInput} from '../action.ts';

/** `Key=value` for each field that was given. */
export function settingsOf(
  action: string,
  input: ActionInput,
  forms: readonly (readonly [
    field: string,
    key: string,
    form: RegExp,
    example: string,
    word?: (text: string) => string,
  ])[],
): readonly string[] {
  return forms.flatMap(([field, key, form, example, word = String]) => {
    const given = String(input[field] ?? '').trim();
    if (given === '') return [];
    if (form.test(word(given))) return `${key}=${word(given)}`;
    throw wrongInput(
      action,
      t('--{flag} {value} is not valid. Example: {example}', {flag: field, value: given, example}),
    );
  });
}

export const time = /^(\d[\d:-]{0,15}|UNLIMITED|INFINITE)$/i;
export const names = /^\w[\w.,[\]-]{0,500}$/;
