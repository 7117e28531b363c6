// The program's only error type. It says what went wrong, where, and what to do next, in a form that the console, the
// JSON output and the text output share.

import {concat, type Text} from './message.ts';

/** The kinds of failure. The command line maps each to an exit code. */
export type ErrorCode =
  | 'usage'
  | 'bad-data'
  | 'unreachable'
  | 'auth'
  | 'host-key'
  | 'timeout'
  | 'cancelled'
  | 'command'
  | 'parse'
  | 'locked'
  | 'refused'
  | 'config'
  | 'missing'
  | 'bug';

export type ErrorDetail = {
  readonly code: ErrorCode;
  /** The controller, file or component where the failure occurred. */
  readonly where: string;
  /** One sentence that says what happened. */
  readonly what: Text;
  /** What the operator should do next, with a command if one helps. */
  readonly hint?: Text;
  /**
   * How the program that failed identified the failure: MariaDB's error number, the first word of a Redis error, or
   * `exit code N`. Callers compare this instead of `what`, whose wording may change.
   */
  readonly programCode?: string | undefined;
  readonly cause?: unknown;
};

/**
 * Every expected failure is thrown as this class. Test for it with `isHpchaError`, because `instanceof` does not work
 * across bundles.
 */
export class HpchaError extends Error {
  readonly code: ErrorCode;
  readonly where: string;
  readonly what: Text;
  readonly hint: Text | undefined;
  declare readonly programCode?: string;
  readonly isHpchaError = true;

  constructor(detail: ErrorDetail) {
    super(`${detail.where}: ${detail.what}`, detail.cause === undefined ? undefined : {cause: detail.cause});
    this.name = 'HpchaError';
    this.code = detail.code;
    this.where = detail.where;
    this.what = detail.what;
    this.hint = detail.hint;
    if (detail.programCode !== undefined) this.programCode = detail.programCode;
  }

  /** The same as `message`, but in both languages. */
  get text(): Text {
    return concat`${this.where}: ${this.what}`;
  }

  toJSON(): {code: ErrorCode; where: string; what: Text; hint?: Text; cause?: string} {
    return {
      code: this.code,
      where: this.where,
      what: this.what,
      ...(this.hint === undefined ? {} : {hint: this.hint}),
      ...(this.cause === undefined
        ? {}
        : {cause: this.cause instanceof Error ? this.cause.message : String(this.cause)}),
    };
  }
}

export function isHpchaError(value: unknown): value is HpchaError {
  return typeof value === 'object' && value !== null && 'isHpchaError' in value && value.isHpchaError === true;
}

/** Converts any thrown value to an HpchaError. An error of another type gets the code `bug`. */
export function toHpchaError(thrown: unknown, where: string): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  const what = thrown instanceof Error ? thrown.message : String(thrown);
  return new HpchaError({code: 'bug', where, what, cause: thrown});
}

/** Whether an error with this code means that the host did not respond, as opposed to rejecting or failing a request. */
export function isNoResponse(code: string): boolean {
  return code === 'unreachable' || code === 'timeout';
}
