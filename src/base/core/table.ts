// A table that is read on request. The console shows it as a page, and its command prints it as text or JSON.

import type {Text} from './message.ts';

export type TableColumn = {
  /** The field in JSON. */
  readonly key: string;
  /** The default is the key. */
  readonly title?: Text;
  /** How text shows the value: a number of bytes, or an ISO 8601 time in the local zone. JSON has the value itself. */
  readonly format?: 'bytes' | 'time';
};

/** Null is unknown or not applicable. JSON has the English text of a phrase. */
export type TableValue = Text | number | boolean | null | readonly string[];

export type Table = {
  readonly columns: readonly TableColumn[];
  /** Each row has one value per column. */
  readonly rows: readonly (readonly TableValue[])[];
  /** Why the table may be incomplete, such as a host that could not be read. */
  readonly problems?: readonly Text[];
};
