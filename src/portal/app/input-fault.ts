// Converts a zod validation error to a refusal that names the field and the violated rule.

import type * as z from 'zod';
import type {Params} from '../../base/core/message.ts';
import {type FieldRule, ruleIn} from '../../base/text/web/field-rules.ts';
import {WebRefusal} from './web-refusal.ts';

type Issue = z.core.$ZodIssue;

/**
 * An `input-invalid` refusal for the first invalid field. The first `below` parts of its path are internal, and are
 * omitted.
 */
export function inputFault({issues}: {readonly issues: readonly Issue[]}, below = 0): WebRefusal {
  const [first] = issues;
  const field = first?.path.slice(below).map(String).join('.') || 'request';
  return new WebRefusal('input-invalid', {field, ...(first === undefined ? {rule: 'form'} : ruleOf(first))});
}

function ruleOf(issue: Issue): Params & {readonly rule: FieldRule} {
  const message = ruleIn(issue.message);
  if (message !== undefined) return {rule: message};
  switch (issue.code) {
    case 'invalid_type':
      return {rule: issue.input === undefined ? 'needed' : (types[issue.expected] ?? 'form')};
    case 'too_small':
      if (issue.origin === 'string' && Number(issue.minimum) === 1) return {rule: 'needed'};
      return {rule: issue.origin === 'string' ? 'shortest' : 'least', limit: Number(issue.minimum)};
    case 'too_big':
      return {rule: issue.origin === 'string' ? 'longest' : 'most', limit: Number(issue.maximum)};
    case 'invalid_value':
      return {rule: 'one-of', values: issue.values.map(String).join(', ')};
    case 'unrecognized_keys':
      return {rule: 'unknown', values: issue.keys.join(', ')};
    default:
      return {rule: 'form'};
  }
}

const types: Readonly<Partial<Record<string, FieldRule>>> = {
  number: 'whole-number',
  int: 'whole-number',
  string: 'text',
  boolean: 'yes-or-no',
};
