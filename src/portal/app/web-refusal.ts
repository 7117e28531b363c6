// The error with which a web service refuses a request. Its code selects a message in the client's language.

import {type ErrorCode, HpchaError} from '../../base/core/error.ts';
import type {Params} from '../../base/core/message.ts';
import type {RefusalStatus} from '../../base/text/web/refusal-table.ts';
import {type RefusalCode, refusalSentence} from '../../base/text/web/refusals.ts';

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
 * Thrown by routes and hooks. The error handler converts it into the API's error body
 * (docs/development/web-services.md#errors).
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
