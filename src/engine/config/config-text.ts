// Serialises a generated configuration as YAML, for `discover` and the lab.

import {stringify} from 'yaml';

/**
 * Only `password` and `session_secret` may refer to variables. Words such as `off` are quoted, so that YAML 1.1 parsers
 * read them as text.
 */
export function configText(tree: object): string {
  return stringify(tree, withPlainDollars, {aliasDuplicateObjects: false, version: '1.1'});
}

/** A dollar sign in a discovered value is literal, so it is escaped. */
function withPlainDollars(key: string, value: unknown): unknown {
  return typeof value === 'string' && !['password', 'session_secret'].includes(key)
    ? value.replaceAll('$', () => '$$')
    : value;
}
