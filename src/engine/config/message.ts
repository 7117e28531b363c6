// A message about the configuration: its position, the key, the problem and the fix.

import {concat, type Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

export type ConfigMessage = {
  readonly level: 'error' | 'warning';
  readonly file: string;
  /** 1-based; 0 when the message is about the whole file. */
  readonly line: number;
  readonly column: number;
  /** Such as `nodes.controllers[1].priority`. Empty for the whole file. */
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

/** Whether the key may hold a secret. Its value is then never shown. */
export function holdsSecret(path: KeyPath): boolean {
  return path[0] === 'environment' || /password|secret|webhook|encryption_key/.test(String(path.at(-1)));
}

/** Receives the messages of a check. The position in the file is derived from the path. */
export type Report = (level: ConfigMessage['level'], path: KeyPath, what: Text, hint?: Text) => void;

/** Finds the path of a host in the file, whose order differs from that of the resolved configuration. */
export type Locations = {readonly controller: (name: string) => KeyPath; readonly compute: (name: string) => KeyPath};
