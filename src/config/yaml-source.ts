// A parsed YAML file that still knows on which line and column every key stands.

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  LineCounter,
  parseDocument,
  type Scalar,
  stringify,
  visit,
  type YAMLError,
} from 'yaml';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {type ConfigMessage, fileMessage, holdsSecret, type KeyPath, keyName} from './message.ts';

// From the bytes of a file as people save it to text that a YAML parser reads: encodings, line ends, blanks of chat windows.
// Lines stay lines, so that every message names the line of the file itself.

export type FileText = {
  readonly text: string;
  /**
   * `cp949`, the code page of Korean Windows, was concluded from the bytes: whoever uses values from it should say so.
   * `unknown`: letters outside of ASCII became U+FFFD. Neither matters where they stand in comments only.
   */
  readonly encoding: 'utf-8' | 'utf-16' | 'cp949' | 'unknown';
};

export function decodeFile(bytes: Uint8Array): FileText {
  const utf16 = utf16Of(bytes);
  const found =
    (utf16 === undefined ? undefined : decoded(bytes, utf16, 'utf-16')) ??
    decoded(bytes, 'utf-8', 'utf-8') ??
    // The WHATWG's "euc-kr" is windows-949, of which EUC-KR is a part.
    decoded(bytes, 'euc-kr', 'cp949');
  return found ?? {text: new TextDecoder('utf-8').decode(bytes), encoding: 'unknown'};
}

function decoded(bytes: Uint8Array, label: string, encoding: FileText['encoding']): FileText | undefined {
  try {
    return {text: new TextDecoder(label, {fatal: true}).decode(bytes), encoding};
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** By its mark, or without one by the zero beside each ASCII letter: no text of another encoding has zeros. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (bytes.length % 2 !== 0 || bytes.length === 0) return undefined;
  if (second === 0 && first !== 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : undefined;
}

/** Blanks that look like one and are none to YAML: from web pages, chat windows and word processors. */
const blanks = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
const invisible = '\\u200b\\u2060\\ufeff';
const invisibles = new RegExp(`[${invisible}]`, 'g');
const leading = new RegExp(`^[ ${blanks}${invisible}]+`);
const trailing = new RegExp(`[ \\t${blanks}${invisible}]+$`);
const besideSigns = new RegExp(`(?<=[:,{[])[ ${blanks}]+|[ ${blanks}]+(?=[#,}\\]])`, 'g');
const quoted = /("(?:[^"\\]|\\.)*"|'[^']*')/;
const afterDash = new RegExp(`^([ ]*-)[ ${blanks}]+`);
const fence = /^\s*(```|~~~)\s*[\w-]*\s*$/;

/**
 * The same text as YAML wants it. Only blanks around keys and values change, never those within a value.
 * A pair of three backquotes around the whole, as chat windows copy them, becomes two empty lines.
 */
export function yamlText(given: string): string {
  const lines = given.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);
  const filled = lines.flatMap((line, index) => (line.trim() === '' ? [] : [index]));
  const [first, last] = [filled[0], filled.at(-1)];
  const fenced = first !== undefined && last !== undefined && first !== last;
  const isFence = (index: number | undefined): boolean => fence.test(lines[index ?? -1] ?? '');
  const around = fenced && isFence(first) && isFence(last) ? [first, last] : [];
  return lines.map((line, index) => (around.includes(index) ? '' : plainBlanks(line))).join('\n');
}

function plainBlanks(line: string): string {
  // Nearly every line: nothing to do.
  if (!/[^\x20-\x7e]|\s$/.test(line)) return line;
  const plain = line
    .replace(trailing, '')
    .replace(leading, (run) => ' '.repeat(run.replace(invisibles, '').length))
    .replace(afterDash, (run, dash: string) => dash + ' '.repeat(run.length - dash.length));
  // Every second piece stands in quotation marks.
  return plain
    .split(quoted)
    .map((piece, index) => (index % 2 === 1 ? piece : piece.replace(besideSigns, (run) => ' '.repeat(run.length))))
    .join('');
}

// What is wrong with a file as YAML, in sentences that never show a value: it may be half of a password.

export type YamlFault = {readonly offset: number; readonly what: Text; readonly hint: Text};

const quotes = t("enclose the value in single quotes, and write '' for each ' inside it");
const unquoted: Pick<YamlFault, 'what' | 'hint'> = {
  what: t('the value contains a character that has a special meaning in YAML'),
  hint: quotes,
};
const structure: Pick<YamlFault, 'what' | 'hint'> = {
  what: t('expected a key followed by a colon and a space'),
  hint: t('write it as key: value'),
};

/** By the parser's code. Whatever is not here stands in the middle of a value. */
const byCode: Readonly<Partial<Record<YAMLError['code'], Pick<YamlFault, 'what' | 'hint'>>>> = {
  TAB_AS_INDENT: {what: t('YAML does not allow tabs for indentation'), hint: t('replace the tab with spaces')},
  BAD_INDENT: {
    what: t('the indentation does not match any enclosing section'),
    hint: t('indent all keys of a section equally'),
  },
  DUPLICATE_KEY: {what: t('duplicate key in this section'), hint: t('remove one of the two')},
  MULTIPLE_DOCS: {what: t('a second YAML document begins here'), hint: t('remove the line with ---')},
  MULTILINE_IMPLICIT_KEY: structure,
  KEY_OVER_1024_CHARS: structure,
  MISSING_CHAR: structure,
};

/** Syntax errors, the first of each line, and tabs alone: the others follow from them. `text` is what was parsed. */
export function syntaxFaults(errors: readonly YAMLError[], text: string): readonly YamlFault[] {
  const lines = new Set<number>();
  const tabs = errors.filter(({code}) => code === 'TAB_AS_INDENT');
  return (tabs.length > 0 ? tabs : errors).flatMap((error) => {
    const offset = beginningOf(error, text);
    const start = text.lastIndexOf('\n', offset - 1) + 1;
    if (lines.has(start)) return [];
    lines.add(start);
    return [{offset, ...sentenceOf(error, text, start)}];
  });
}

/** An open bracket is only missed at the next key: the fault is where it was opened. */
function beginningOf(error: YAMLError, text: string): number {
  const offset = error.pos[0];
  if (!/^Flow/.test(error.message)) return offset;
  return Math.max(text.lastIndexOf('{', offset), text.lastIndexOf('[', offset), 0);
}

function sentenceOf(error: YAMLError, text: string, start: number): Pick<YamlFault, 'what' | 'hint'> {
  if (/closing/.test(error.message)) {
    return {what: t('a quotation mark is not closed'), hint: quotes};
  }
  // `key: {abc`: the parser misses the end of the brackets, at the next line or here.
  if (/^Flow/.test(error.message))
    return {
      what: t('a bracket is not closed'),
      hint: t('close the bracket; if it is part of the value, enclose the value in single quotes'),
    };
  const line = text.slice(start, text.indexOf('\n', start) + 1 || undefined);
  const hasValue = /^\s*(- +)*[\w.-]+:\s+\S/.test(line);
  const known = byCode[error.code];
  if (known === undefined || (known === structure && hasValue)) return unquoted;
  return known;
}

/**
 * What YAML takes without a word and nobody meant: a value that begins with `*`, `&` or `!`, or stands in typographic quotation marks.
 * `isSecret`: whether a password stands there, which no anchor may shorten.
 */
export function misreadValues(document: Document.Parsed, isSecret: (key: unknown) => boolean): readonly YamlFault[] {
  const faults: YamlFault[] = [];
  const used = new Set<string>();
  visit(document, {
    Alias: (_key, alias) => {
      used.add(alias.source);
    },
  });
  const fault = (node: Pick<Scalar, 'range'>, sign: string): void => {
    faults.push({
      offset: node.range?.[0] ?? 0,
      what: t('a value that begins with {sign} has a special meaning in YAML', {sign}),
      hint: quotes,
    });
  };
  visit(document, {
    Alias: (_key, alias) => {
      if (alias.resolve(document) === undefined) fault(alias, '*');
    },
    Pair: (_key, {key, value}) => {
      if (!isScalar(value)) return;
      const lost = value.anchor !== undefined && !used.has(value.anchor);
      if (lost && (value.value === null || isSecret(isScalar(key) ? key.value : key))) fault(value, '&');
    },
    Node: (_key, node) => {
      if (isAlias(node)) return;
      if (node.tag !== undefined && !coreTags.has(node.tag)) fault(node, '!');
      if (isScalar(node) && node.type === 'PLAIN' && /^[“”„‟‘’‚‛«]/.test(String(node.source))) {
        const hint = t("use {double} or ' instead", {double: '"'});
        faults.push({
          offset: node.range?.[0] ?? 0,
          what: t('the value is enclosed in typographic (curly) quotes'),
          hint,
        });
      }
    },
  });
  return faults;
}

const coreTags = new Set(
  ['str', 'int', 'float', 'bool', 'null', 'map', 'seq'].map((name) => `tag:yaml.org,2002:${name}`),
);

export type Position = {readonly line: number; readonly column: number};

export type YamlSource = {
  readonly file: string;
  /** Syntax errors, duplicate keys; with any of them `value` is not to be used. */
  readonly errors: readonly ConfigMessage[];
  readonly value: unknown;
  /** Where the value at that path stands, or the nearest parent that exists. */
  position(path: KeyPath): Position;
  /** Where the key itself stands. */
  keyPosition(path: KeyPath): Position;
  /** What the file calls that path: in a file of the replaced scripts another name than in the schema. */
  nameOf(path: KeyPath): string;
  /** The characters of a single value, before YAML made a number or a truth value of them. */
  written(path: KeyPath): string | undefined;
};

/** Parses YAML 1.2, with the merge keys (`<<`) of 1.1. Aliases are bounded. Never throws: errors are messages, without values. */
export function parseYaml(file: string, given: string): YamlSource {
  const counter = new LineCounter();
  const text = yamlText(given);
  const document = parseDocument(text, {
    lineCounter: counter,
    prettyErrors: false,
    uniqueKeys: true,
    merge: true,
    logLevel: 'error',
  });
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
  const faults =
    document.errors.length > 0
      ? syntaxFaults(document.errors, text)
      : misreadValues(document, (key) => holdsSecret([String(key)]));
  const errors = faults.map((fault) => faultMessage(file, fault, at(fault.offset), text));
  const plain = errors.length > 0 ? {value: undefined, errors} : toPlain(file, document);
  return {file, ...plain, position, keyPosition, nameOf: keyName, written};
}

/** The key of the same line, where it has one: a file that is no YAML has no paths. */
function faultMessage(file: string, {what, hint}: YamlFault, location: Position, text: string): ConfigMessage {
  const line = text.split('\n')[location.line - 1] ?? '';
  const [, key = ''] = /^\s*(?:- +)*([\w.-]+):(?:\s|$)/.exec(line) ?? [];
  return {level: 'error', file, ...location, key, what, hint};
}

/** Variables are text, whatever they look like: as a number, the password 0123456 would lose its zero and a long one its end. */
function keepAsWritten(section: unknown): void {
  if (!isMap(section)) return;
  for (const {value} of section.items) {
    if (isScalar(value) && value.value !== null && value.source !== undefined) value.value = value.source;
  }
}

function toPlain(file: string, document: ReturnType<typeof parseDocument>): Pick<YamlSource, 'value' | 'errors'> {
  try {
    return {value: document.toJS({maxAliasCount: 100}), errors: []};
  } catch (error) {
    // The parser's way to say that aliases refer to aliases without end.
    if (!(error instanceof ReferenceError)) throw error;
    const what = t('the file expands too many YAML aliases');
    const hint = t('replace the aliases (*NAME) with their values');
    return {value: undefined, errors: [fileMessage(file, 'error', what, hint)]};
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

/** A configuration as its file. Only `password` and `session_secret` name variables; words such as `off` are quoted for every reader of YAML. */
export function configText(tree: object): string {
  return stringify(tree, withPlainDollars, {aliasDuplicateObjects: false, version: '1.1'});
}

/** A dollar sign in what was found is no variable. */
function withPlainDollars(key: string, value: unknown): unknown {
  return typeof value === 'string' && !['password', 'session_secret'].includes(key)
    ? value.replaceAll('$', () => '$$')
    : value;
}

/** The text without a byte order mark, and with the line ends of Unix. */
export function unixText(bytes: Uint8Array): string {
  return decodeFile(bytes)
    .text.replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
}
