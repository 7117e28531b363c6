// Describes a failed request as plain data: an error from a service, or a problem in transit.

import {isRecord} from '../../../src/base/core/json.ts';
import {isTextId, type TextId} from '../words/catalogue.ts';

export type Failure =
  /** An error reported by the service (docs/development/web-services.md#errors). */
  | {
      readonly kind: 'told';
      readonly status: number;
      readonly code: string;
      readonly where: string;
      readonly what: string;
      readonly hint: string | null;
      /** The invalid field, as the service names it, and what it accepts. */
      readonly field?: string;
      readonly expected?: string;
      /** The Retry-After header, in seconds. */
      readonly retryAfter: number | null;
    }
  | {readonly kind: 'network'}
  | {readonly kind: 'timeout'; readonly seconds: number}
  | {readonly kind: 'shape'; readonly where: string}
  | {readonly kind: 'status'; readonly status: number};

export type ApiResult<T> =
  | {readonly kind: 'ok'; readonly value: T}
  | {readonly kind: 'failed'; readonly failure: Failure};

export function serviceFailure(status: number, body: unknown, retryAfter: string | null): Failure {
  const error = isRecord(body) ? body['error'] : undefined;
  if (!isRecord(error) || typeof error['what'] !== 'string') return {kind: 'status', status};
  const {code, where, what, hint, field, expected} = error;
  const wait = Number(retryAfter ?? Number.NaN);
  return {
    kind: 'told',
    status,
    code: typeof code === 'string' ? code : '',
    where: typeof where === 'string' ? where : '',
    what,
    hint: typeof hint === 'string' ? hint : null,
    ...(typeof field === 'string' ? {field} : {}),
    ...(typeof expected === 'string' ? {expected} : {}),
    retryAfter: Number.isFinite(wait) ? wait : null,
  };
}

/** A failure that the page itself has found. `what` is in the user's language. */
export function ownFailure(code: string, what: string): Failure {
  return {kind: 'told', status: 409, code, where: 'page', what, hint: null, retryAfter: null};
}

type Translate = (id: TextId, params?: Readonly<Record<string, string | number>>) => string;

export function failureText(failure: Failure, t: Translate): {readonly what: string; readonly hint: string | null} {
  switch (failure.kind) {
    case 'told': {
      // The service names an invalid field as the API does. The fields of a template keep the names of their author.
      const label = `input.${failure.field?.replace(/^(options|template|slurm)\./g, '')}`;
      const isNamed = failure.expected !== undefined && isTextId(label);
      return {what: isNamed ? `${t(label)}: ${failure.expected}` : failure.what, hint: failure.hint};
    }
    case 'network':
      return {what: t('failure.network'), hint: t('failure.network-hint')};
    case 'timeout':
      return {what: t('failure.timeout', {seconds: failure.seconds}), hint: t('failure.network-hint')};
    case 'shape':
      return {what: t('failure.shape', {where: failure.where}), hint: t('failure.reload-hint')};
    case 'status':
      return {what: t('failure.status', {status: failure.status}), hint: null};
  }
}

/** Returns the service's error code, or null if there is none. */
export function codeOf(failure: Failure): string | null {
  return failure.kind === 'told' ? failure.code : null;
}

export function statusOf(failure: Failure): number | null {
  return failure.kind === 'told' || failure.kind === 'status' ? failure.status : null;
}
