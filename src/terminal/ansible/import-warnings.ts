// Names what an import leaves out of the inventory, and what the new cluster will lack.

import {concat, type Text} from '../../base/core/message.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {nearestWord} from '../../engine/config/nearest.ts';
import {hostsBelow, type Inventory} from './read-inventory.ts';
import {type Role, roles} from './roles.ts';
import {connectionVariables, keysOfRole, networkKeys, variableOf} from './variables.ts';

/** `voters` counts the controllers and the witness. */
export function failoverWarnings(voters: number): readonly Text[] {
  if (voters === 1) return [t('one controller gives no failover; the file keeps a single replica of the volume')];
  return voters === 2
    ? [t('two controllers need a third host for quorum; name its group with --witness, or add it as nodes.witness')]
    : [];
}

export function skippedHostWarnings(inventory: Inventory, imported: readonly string[]): readonly Text[] {
  const isImported = new Set(imported);
  const skipped = hostsBelow(inventory, 'all').filter((name) => !isImported.has(name));
  if (skipped.length === 0) return [];
  return [t('these hosts are in none of the imported groups: {hosts}', {hosts: compressHostlist(skipped)})];
}

export function skippedVariableWarnings({variables}: Inventory, imported: readonly string[]): readonly Text[] {
  const used = new Set<string>(Object.values(connectionVariables).flat());
  const affectsLogin = (variable: string): boolean => /^ansible_(ssh_|pass|become_pass)/.test(variable);
  const all = new Set(imported.flatMap((name) => Object.keys(variables.get(name) ?? {})));
  const skipped = [...all].filter((variable) => affectsLogin(variable) && !used.has(variable));
  if (skipped.length === 0) return [];
  return [t('{variables} cannot be imported; check the ssh section', {variables: skipped.join(', ')})];
}

/** A variable of a parent group also reaches hosts that have no such key, so one host that uses it is enough. */
export function unusedKeyWarnings(
  {variables}: Inventory,
  members: Readonly<Record<Role, readonly string[]>>,
): readonly Text[] {
  const prefix = variableOf('');
  const keysOf = (name: string): readonly string[] =>
    Object.keys(variables.get(name) ?? {}).flatMap((variable) =>
      variable.startsWith(prefix) ? variable.slice(prefix.length) : [],
    );
  const used = new Set([
    ...roles.flatMap((role) => members[role].flatMap(keysOf).filter((key) => keysOfRole[role].includes(key))),
    ...keysOf(members.controllers[0] ?? '').filter((key) => networkKeys.includes(key)),
  ]);
  const known = [...new Set([...Object.values(keysOfRole).flat(), ...networkKeys])];
  const unused = [...new Set(Object.values(members).flat().flatMap(keysOf))].filter((key) => !used.has(key));
  return unused.map((key) => {
    const near = /^gpus?$/.test(key) ? 'gres' : nearestWord(key, known);
    const what = t('{variable} was not imported', {variable: variableOf(key)});
    return near === undefined || near === key
      ? what
      : concat`${what}; ${t('did you mean {word}?', {word: variableOf(near)})}`;
  });
}
