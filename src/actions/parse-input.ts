// Parses the untyped input of an action against its fields. The command line loads this file at every start, so it
// uses only the small phrase table.

import type {FieldDefinition, Fields, ParsedInput} from '../base/core/action-definition.ts';
import {type ActionValue, flagForField, isFieldShown} from '../base/core/action-form.ts';
import {HpchaError} from '../base/core/error.ts';
import {asPhrase, concat, joinTexts, type Text} from '../base/core/message.ts';
import {t} from '../base/text/phrases/command-line.ts';
import {nearestWord} from '../engine/config/nearest.ts';

type Given = Readonly<Record<string, unknown>>;
type Field = FieldDefinition & {readonly name: string};

/** Throws an HpchaError with the code `usage` for missing or invalid values. Other keys of `given` are ignored. */
export function parseInput<Table extends Fields>(action: string, table: Table, given: Given): ParsedInput<Table> {
  const fields = Object.entries(table)
    .map(([name, field]) => ({...field, name}))
    .filter((field) => isFieldShown(field, given));
  const missing = fields.filter((field) => isRequired(field, given) && isBlank(given[field.name]));
  if (missing.length > 0) throw usageError(action, joinTexts(missing.map(requiredText), '; '));
  const defaults = Object.entries(table).flatMap(([name, field]) =>
    'default' in field ? [[name, field.default]] : [],
  );
  const values = fields
    .filter((field) => isGiven(field, given[field.name]))
    .map((field) => [field.name, parseField(action, field, given[field.name])]);
  return Object.fromEntries([...defaults, ...values]);
}

function isRequired({required, requiredIn = []}: Field, given: Given): boolean {
  return required === true || requiredIn.includes(String(given['mode']));
}

function isBlank(value: unknown): boolean {
  return value === undefined || String(value).trim() === '';
}

/**
 * An empty text box of a form means that the field was left out. Any other empty value is validated, because
 * `uninstall "$UNSET"` must not mean the whole cluster.
 */
function isGiven({kind, title}: Field, value: unknown): boolean {
  if (kind === 'flag') return value === true;
  const isTextBox = title !== undefined && kind !== 'choice' && kind !== 'number';
  return isTextBox ? !isBlank(value) : value !== undefined;
}

function parseField(action: string, field: Field, value: unknown): ActionValue | readonly ActionValue[] {
  const text = String(value).trim();
  const parse = (word: string) => parseValue(action, field, word);
  return field.isList ? (text.match(/\S+/g) ?? []).map(parse) : parse(text);
}

function parseValue(action: string, field: Field, text: string): ActionValue {
  const given = `${flagForField(field)} ${text.length > 80 ? `${text.slice(0, 80)}...` : text}`;
  const invalid = (): HpchaError =>
    usageError(
      action,
      field.problem === undefined
        ? t('{given} is not valid. Example: {example}', {given, example: field.example ?? ''})
        : concat`${given}: ${asPhrase(field.problem)}`,
    );
  if (field.kind === 'flag') return true;
  if (field.kind === 'choice') {
    if (field.choices.includes(text)) return text;
    throw usageError(action, unknownChoiceText(given, text, field.choices));
  }
  if (field.kind === 'number') {
    if (text === '' || !Number.isFinite(Number(text)))
      throw usageError(action, t('{flag} {value}: expected a number', {flag: flagForField(field), value: text}));
    if (field.accepts?.(Number(text)) === false) throw invalid();
    return Number(text);
  }
  const normalized = field.normalize?.(text) ?? text;
  if (field.accepts?.test(normalized) === false) throw invalid();
  return normalized;
}

function requiredText(field: Field): Text {
  const flag = flagForField(field);
  return field.title === undefined
    ? t('{flag} is required', {flag})
    : t('{flag} is required: {title}', {flag, title: asPhrase(field.title)});
}

function unknownChoiceText(given: string, text: string, choices: readonly string[]): Text {
  const near = nearestWord(text, choices);
  const what = t('{given}: expected one of {names}', {given, names: choices.join(', ')});
  return near === undefined ? what : concat`${what}; ${t('did you mean {word}?', {word: near})}`;
}

function usageError(action: string, what: Text): HpchaError {
  const command = {phases: 'start', 'first-contact': 'setup', 'restore-cluster': 'restore'}[action] ?? action;
  return new HpchaError({code: 'usage', where: action, what, hint: t('see hpcha-tui {command} --help', {command})});
}
