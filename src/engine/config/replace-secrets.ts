// Replaces secrets in the text of the configuration, at the place where their values are written, and keeps its comments.

import {type Document, isScalar, type Scalar} from 'yaml';
import {editText} from './edit-text.ts';
import {environmentDefaults} from './resolve.ts';

const variablesByKey: Readonly<Record<string, string>> = environmentDefaults;

/**
 * `keys` are paths such as `redis.password`. A key is left as it is unless its value is a literal, or one variable that
 * the file defines. The caller must load the result to see which values have changed.
 */
export function replaceSecretsInText(text: string, keys: readonly string[], generate: () => string): string {
  return editText(text, (document) => {
    for (const scalar of new Set(keys.flatMap((key) => scalarOf(document, key) ?? []))) {
      scalar.value = generate();
      scalar.type = 'QUOTE_DOUBLE';
    }
  });
}

function scalarOf(document: Document, key: string): Scalar | undefined {
  const written = literalOrVariable(document.getIn(key.split('.'), true)) ?? variablesByKey[key];
  if (typeof written !== 'string') return written;
  const defined = literalOrVariable(document.getIn(['environment', written], true));
  return typeof defined === 'string' ? undefined : defined;
}

/** Returns the node of a literal, or the name of the variable that it refers to. Text around a variable has no name. */
function literalOrVariable(node: unknown): Scalar | string | undefined {
  if (!isScalar(node) || node.value === null) return undefined;
  const text = String(node.value);
  if (!text.replaceAll('$$', '').includes('${')) return node;
  return /^\$\{(\w+)(?::-[^}]*)?\}$/.exec(text)?.[1] ?? '';
}
