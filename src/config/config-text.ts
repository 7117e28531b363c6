// Serialises a generated configuration as YAML, for `discover` and the lab.

import {stringify} from 'yaml';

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
