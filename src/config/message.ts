// A message about the configuration: where in the file, which key, what was expected, and what to do.

import {concat, type Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';

export type ConfigMessage = {
  readonly level: 'error' | 'warning';
  readonly file: string;
  /** 1-based; 0 when the message is about the whole file. */
  readonly line: number;
  readonly column: number;
  /** `nodes.controllers[1].priority`; '' for the whole file. */
  readonly key: string;
  readonly what: Text;
  readonly hint?: Text;
};

export type KeyPath = readonly (string | number)[];

/** `['nodes', 'controllers', 1, 'priority']` → `nodes.controllers[1].priority`. */
export function keyName(path: KeyPath): string {
  return path
    .map((part, index) => (typeof part === 'number' ? `[${part}]` : `${index === 0 ? '' : '.'}${part}`))
    .join('');
}

/** A message about the file as a whole. */
export function fileMessage(file: string, level: ConfigMessage['level'], what: Text, hint: Text): ConfigMessage {
  return {level, file, line: 0, column: 0, key: '', what, hint};
}

/** One message as the command line prints it: `file:line:column key: what` and the hint on a line of its own. */
export function formatMessage({file, line, column, key, what, hint}: ConfigMessage): Text {
  const position = line === 0 ? file : `${file}:${line}:${column}`;
  const remedy = hint === undefined ? '' : concat`\n    ${t('do: {hint}', {hint})}`;
  return concat`${position}:${key === '' ? '' : ` ${key}:`} ${what}${remedy}`;
}

/** Whether a password or a key may stand there: what is written there is never shown. */
export function holdsSecret(path: KeyPath): boolean {
  return path[0] === 'environment' || /password|secret|webhook/.test(String(path.at(-1)));
}

// What a check of the whole configuration hands its messages to, and how it finds a host's place in the file.

/** The position in the file comes from the path. */
export type Report = (level: ConfigMessage['level'], path: KeyPath, what: Text, hint?: Text) => void;

/** Resolved hosts are sorted; this finds where the file has them. */
export type Locations = {readonly controller: (name: string) => KeyPath; readonly compute: (name: string) => KeyPath};
