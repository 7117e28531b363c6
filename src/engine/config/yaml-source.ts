// Parses a YAML file and keeps the line and column of every key, for error messages.

import {isMap, isNode, isScalar, LineCounter, parseDocument} from 'yaml';
import type {Text} from '../../base/core/message.ts';
import {characterFaults} from './file-text.ts';
import type {ConfigMessage, KeyPath} from './message.ts';
import {holdsSecret, keyName} from './message.ts';
import type {YamlFault} from './yaml-faults.ts';
import {misreadValues, syntaxFaults} from './yaml-faults.ts';
import {duplicateKeyErrors, sizeFaults} from './yaml-limits.ts';

export type Position = {readonly line: number; readonly column: number};

export type YamlSource = {
  readonly file: string;
  /** Syntax errors and duplicate keys. If there are any, `value` must not be used. */
  readonly errors: readonly ConfigMessage[];
  readonly value: unknown;
  /** The position of the value, or of its nearest existing parent. The line is 0 if there is none. */
  position(path: KeyPath): Position;
  /** The position of the key itself. */
  keyPosition(path: KeyPath): Position;
  /** The name of a path as the file spells it. In a legacy file, it differs from the schema's name. */
  nameOf(path: KeyPath): string;
  /** The source text of a scalar, before YAML converted it to a number or a boolean. */
  written(path: KeyPath): string | undefined;
};

/**
 * Parses YAML 1.2 with the merge keys (`<<`) of YAML 1.1 and a limit on aliases. Never throws: errors become messages.
 */
export function parseYaml(file: string, text: string): YamlSource {
  const counter = new LineCounter();
  const document = parseDocument(text, {
    lineCounter: counter,
    prettyErrors: false,
    uniqueKeys: false,
    merge: true,
    logLevel: 'error',
  });
  document.errors.push(...duplicateKeyErrors(document));
  document.errors.sort((a, b) => a.pos[0] - b.pos[0]);
  keepAsWritten(document.get('environment', true));
  const at = (offset: number | undefined): Position => {
    if (offset === undefined) return {line: 0, column: 0};
    const {line, col} = counter.linePos(offset);
    return {line, column: col};
  };
  const position = (path: KeyPath): Position => {
    for (let length = path.length; length > 0; length--) {
      const node = document.getIn(path.slice(0, length), true);
      if (isNode(node) && node.range) return at(node.range[0]);
    }
    return at(undefined);
  };
  const keyPosition = (path: KeyPath): Position => {
    const parent = path.length === 1 ? document.contents : document.getIn(path.slice(0, -1), true);
    const last = path.at(-1);
    if (isMap(parent)) {
      for (const pair of parent.items) {
        if (isScalar(pair.key) && pair.key.value === last && pair.key.range) return at(pair.key.range[0]);
      }
    }
    return position(path);
  };
  const written = (path: KeyPath): string | undefined => {
    const node = document.getIn(path, true);
    return isScalar(node) ? node.source : undefined;
  };
  const ofCharacters = characterFaults(text);
  const faults =
    ofCharacters.length > 0
      ? ofCharacters
      : document.errors.length > 0
        ? syntaxFaults(document, text)
        : [...misreadValues(document, (key) => holdsSecret([String(key)])), ...sizeFaults(document)];
  const lines = faults.length > 0 ? text.split('\n') : [];
  const errors = faults.map((fault) => faultMessage(file, fault, at(fault.offset), lines));
  // sizeFaults has already limited the aliases, by what they expand to.
  const value: unknown = errors.length > 0 ? undefined : document.toJS({maxAliasCount: -1});
  return {file, value, errors, position, keyPosition, nameOf: keyName, written};
}

/** Names the key on the same line, if any, because an invalid file has no key paths. */
function faultMessage(
  file: string,
  {what, hint}: YamlFault,
  location: Position,
  lines: readonly string[],
): ConfigMessage {
  const line = lines[location.line - 1] ?? '';
  const [, key = ''] = /^\s*(?:- +)*([\w.-]+):(?:\s|$)/.exec(line) ?? [];
  return {level: 'error', file, ...location, key, what, hint};
}

/** Variables are always text. As a number, the password 0123456 would lose its zero, and a long one its last digits. */
function keepAsWritten(section: unknown): void {
  if (!isMap(section)) return;
  for (const {value} of section.items) {
    if (isScalar(value) && value.value !== null && value.source !== undefined) value.value = value.source;
  }
}

/** A message at the value of a path. */
export function messageAt(
  source: YamlSource,
  path: KeyPath,
  level: ConfigMessage['level'],
  what: Text,
  hint?: Text,
): ConfigMessage {
  return {
    level,
    file: source.file,
    ...source.position(path),
    key: source.nameOf(path),
    what,
    ...(hint === undefined ? {} : {hint}),
  };
}
