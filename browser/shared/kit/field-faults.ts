// Maps a service's validation error to the form field that caused it.

import type {Failure} from '../api/failure.ts';

type FieldFaults = {
  /** Returns the value for a field's `error` prop, or undefined if the field is valid. */
  readonly at: (name: string) => string | undefined;
  /** A failure that belongs to no field. */
  readonly rest: Failure | null;
};

/** `fields` lists the form's field names. `codes` maps refusal codes to the field they concern. */
export function fieldFaults(
  failure: Failure | null,
  fields: readonly string[],
  codes: Readonly<Record<string, string>> = {},
): FieldFaults {
  const reported = failure?.kind === 'told' ? failure : null;
  // The form calls `options.memory` just `memory`.
  const named = reported === null ? undefined : (codes[reported.code] ?? reported.field?.split('.').at(-1));
  if (reported === null || named === undefined || !fields.includes(named)) return {at: () => undefined, rest: failure};
  const text = asSentence(reported.expected ?? reported.what);
  return {at: (name) => (name === named ? text : undefined), rest: null};
}

/** Turns a service's clause into a sentence. A Korean sentence that ends with an example gets no period. */
function asSentence(clause: string): string {
  const isWhole = /[.!?]$|예: [^가-힣]*$/.test(clause);
  return `${clause.slice(0, 1).toUpperCase()}${clause.slice(1)}${isWhole ? '' : '.'}`;
}
