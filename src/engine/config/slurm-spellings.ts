// Accepts values as slurm.conf spells them, where the schema expects a list, a number or an upper-case word.

import {hostlistItems} from '../../base/core/slurm-hostlist.ts';
import type {KeyPath} from './message.ts';

const commaList = (text: string): readonly string[] => text.split(',').map((item) => item.trim());

/** By key, with `*` for a list index or an account's name. Undefined leaves the key unset. */
const conversions: ReadonlyMap<string, (text: string) => unknown> = new Map<string, (text: string) => unknown>([
  ['nodes.compute_nodes.*.features', commaList],
  ['slurm.accounts.*.qos', commaList],
  ['slurm.accounts.*.users', commaList],
  [
    'slurm.partitions.*.nodes',
    (text) => (/^all$/i.test(text) ? 'ALL' : hostlistItems(text).map((each) => each.trim())),
  ],
  ['slurm.partitions.*.state', (text) => text.toUpperCase()],
  ['slurm.partitions.*.max_nodes', (text) => (/^(unlimited|infinite)$/i.test(text) ? undefined : text)],
]);

export function fromSlurmSpelling(value: unknown, path: KeyPath): unknown {
  if (Array.isArray(value)) return isSlurmSetting(path) && value.every(isWord) ? value.join() : value;
  if (typeof value !== 'string' || path.length !== 4) return value;
  const convert = conversions.get(path.with(2, '*').join('.'));
  return convert === undefined ? value : convert(value);
}

/** Slurm separates the items of a setting by commas. */
function isSlurmSetting(path: KeyPath): boolean {
  const isSlurmSection = path[0] === 'slurm' || path[1] === 'compute_nodes';
  return isSlurmSection && ['options', 'accounting_options'].includes(String(path.at(-2)));
}

function isWord(item: unknown): boolean {
  return typeof item === 'string' || typeof item === 'number';
}
