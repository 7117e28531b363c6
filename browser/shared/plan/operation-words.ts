// Summarizes an operation in one line, with its kind and its subject.

import {isRecord} from '../../../src/base/core/json.ts';

export function operationLine(operation: unknown): string {
  if (!isRecord(operation)) return '';
  const text = (key: string): string => (typeof operation[key] === 'string' ? operation[key] : '');
  const kind = text('kind');
  const words = isWords(operation['argv']) ? operation['argv'].join(' ') : '';
  const about = text('path') || text('unit') || words || namesOf(operation['names']) || text('name') || text('source');
  const how = kind === 'unit' ? text('state') : kind === 'restart' ? text('how') : '';
  return [kind, about, how].filter((part) => part !== '').join(' ');
}

/** An argument can also be a reference to a secret, which is not a string. */
function isWords(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((word) => typeof word === 'string');
}

function namesOf(value: unknown): string {
  return isWords(value) ? value.join(' ') : '';
}
