// The error with which a web service refuses a request. Its code selects a message in the client's language.

import type * as z from 'zod';
import {type ErrorCode, HpchaError} from '../../core/error.ts';
import type {Params} from '../../core/message.ts';
import {type FieldRule, ruleIn} from '../../text/web/field-rules.ts';
import type {RefusalStatus} from '../../text/web/refusal-table.ts';
import {type RefusalCode, refusalSentence} from '../../text/web/refusals.ts';

export type RefusalOptions = {
  /** What the refusal concerns, for example `jobs`. Defaults to the service's name. */
  readonly where?: string;
  /** Sent as `Retry-After`, in whole seconds. */
  readonly retryAfterSeconds?: number;
  readonly cause?: unknown;
};

const kinds: Readonly<Record<RefusalStatus, ErrorCode>> = {
  400: 'usage',
  401: 'auth',
  403: 'refused',
  404: 'missing',
  408: 'timeout',
  409: 'refused',
  413: 'bad-data',
  422: 'bad-data',
  429: 'refused',
  500: 'bug',
  502: 'command',
  503: 'unreachable',
};

/**
 * Thrown by routes and hooks. The error handler converts it into the API's error body (docs/architecture.md#errors).
 */
export class WebRefusal extends HpchaError {
  readonly refusal: RefusalCode;
  readonly status: RefusalStatus;
  readonly params: Params;
  readonly retryAfterSeconds: number | undefined;

  constructor(refusal: RefusalCode, params: Params = {}, options: RefusalOptions = {}) {
    const {status, what, hint} = refusalSentence(refusal, params, 'en');
    super({
      code: kinds[status],
      where: options.where ?? 'web',
      what,
      ...(hint === undefined ? {} : {hint}),
      ...(options.cause === undefined ? {} : {cause: options.cause}),
    });
    this.name = 'WebRefusal';
    this.refusal = refusal;
    this.status = status;
    this.params = params;
    this.retryAfterSeconds = options.retryAfterSeconds;
  }
}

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
