// What the translation of one legacy value can read and report.

import type {Text} from '../../../base/core/message.ts';
import type {KeyPath} from '../message.ts';
import type {OldFile} from './old-file.ts';

/** The path of a value, the file that contains it, and functions to report problems with it. */
export type Context = {
  readonly old: OldFile;
  readonly path: KeyPath;
  /** Reports something that needs a decision. The translation continues. */
  readonly warn: (what: Text, hint: Text) => void;
  /** Reports a value that cannot be translated. */
  readonly refuse: (what: Text, hint: Text) => void;

  /** Omits the list item that contains the key. */
  readonly leaveOut: () => void;
};
