// The type of a table of refusals. refusals.ts combines all tables.

import type {Message} from '../../core/message.ts';

/** The HTTP statuses of the API (docs/development/web-services.md#errors). 408 and 500 come from the server itself. */
export type RefusalStatus = 400 | 401 | 403 | 404 | 408 | 409 | 413 | 422 | 429 | 500 | 502 | 503;

/** `{name}` in a text is filled from the refusal's parameters. */
export type RefusalText = {
  readonly status: RefusalStatus;
  readonly what: Message;
  readonly hint?: Message;
};

export type RefusalTable = Readonly<Record<string, RefusalText>>;
