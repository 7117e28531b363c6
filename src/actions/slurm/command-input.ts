// Validates operator input and converts it to the `Key=value` arguments of scontrol.

import type {ActionInput} from '../../base/core/action-form.ts';
import {t} from '../../base/text/phrases.ts';
import {inputError} from '../input-validation.ts';

/** Returns `Key=value` for each field that was given. Throws the HpchaError `usage` for an invalid value. */
export function parseSettings(
  action: string,
  input: ActionInput,
  fields: readonly (readonly [
    field: string,
    key: string,
    form: RegExp,
    example: string,
    word?: (text: string) => string,
  ])[],
): readonly string[] {
  return fields.flatMap(([field, key, pattern, example, normalize = String]) => {
    const given = String(input[field] ?? '').trim();
    if (given === '') return [];
    if (pattern.test(normalize(given))) return `${key}=${normalize(given)}`;
    throw inputError(
      action,
      t('--{flag} {value} is not valid. Example: {example}', {flag: field, value: given, example}),
    );
  });
}

export const timePattern = /^(\d[\d:-]{0,15}|UNLIMITED|INFINITE)$/i;
export const nameListPattern = /^\w[\w.,[\]-]{0,500}$/;
