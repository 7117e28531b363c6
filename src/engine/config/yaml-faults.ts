// Explains YAML syntax errors. The messages never quote a value, because it may be part of a password.

import type {Document, Scalar, YAMLError, YAMLMap} from 'yaml';
import {isAlias, isMap, isScalar, visit} from 'yaml';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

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

/** By the parser's error code. Any other error is caused by a character inside a value. */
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

/**
 * Keeps the first error of each line. If there are tabs, only they are reported, because they cause the other errors.
 */
export function syntaxFaults(document: Document.Parsed, text: string): readonly YamlFault[] {
  const {errors} = document;
  const lines = new Set<number>();
  const tabs = errors.filter(({code}) => code === 'TAB_AS_INDENT');
  return (tabs.length > 0 ? tabs : errors).flatMap((error) => {
    const offset = errorOffset(error, document, text);
    const start = text.lastIndexOf('\n', offset - 1) + 1;
    if (lines.has(start)) return [];
    lines.add(start);
    return [{offset, ...explain(error, text, start)}];
  });
}

/** The parser notices an unclosed bracket only at the next key, so the error is moved to the opening bracket. */
function errorOffset(error: YAMLError, document: Document.Parsed, text: string): number {
  const offset = error.pos[0];
  if (!/^Flow/.test(error.message)) return offset;
  let opening = offset;
  visit(document, {
    Collection: (_key, {flow, range}) => {
      if (flow !== true || range == null) return;
      const [start, end] = range;
      const isClosed = /^(\[.*\]|\{.*\})$/s.test(text.slice(start, end));
      if (start <= offset && !isClosed) opening = start;
    },
  });
  return opening;
}

function explain(error: YAMLError, text: string, start: number): Pick<YamlFault, 'what' | 'hint'> {
  if (/closing/.test(error.message)) {
    return {what: t('a quotation mark is not closed'), hint: quotes};
  }
  // For example `key: {abc`.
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
 * Finds values that YAML accepts silently but misreads: those that begin with `*`, `&` or `!`, or are in typographic
 * quotes. `isSecret` identifies keys whose value must not lose its beginning to an anchor.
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
  const anchors = new Set<string>();
  visit(document, {
    Alias: (_key, alias) => {
      if (!anchors.has(alias.source)) fault(alias, '*');
    },
    Pair: (_key, {key, value}) => {
      if (!isScalar(value)) return;
      const isUnusedAnchor = value.anchor !== undefined && !used.has(value.anchor);
      if (isUnusedAnchor && (value.value === null || isSecret(isScalar(key) ? key.value : key))) fault(value, '&');
    },
    Node: (_key, node) => {
      if (isAlias(node)) return;
      if (node.anchor !== undefined) anchors.add(node.anchor);
      if (isMap(node) && node.flow === true) faults.push(...splitValues(node));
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

/** YAML reads `{Key: a,b}` as the value `a` and a second key `b`, which has no colon. */
function splitValues({items}: YAMLMap): readonly YamlFault[] {
  const rest = items.slice(1).find(({value}) => value === null)?.key;
  if (!isScalar(rest)) return [];
  return [{offset: rest.range?.[0] ?? 0, what: t('between braces, a comma ends the value'), hint: quotes}];
}

const coreTags = new Set(
  ['str', 'int', 'float', 'bool', 'null', 'map', 'seq'].map((name) => `tag:yaml.org,2002:${name}`),
);
