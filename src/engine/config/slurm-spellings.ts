// Accepts values as slurm.conf spells them, where the schema expects a list, a number or an upper-case word. Times
// and sizes with a unit are converted for Slurm.

import {hostlistItems} from '../../base/core/slurm-hostlist.ts';
import {toMegabytes} from '../../base/core/slurm-units.ts';
import type {KeyPath} from './message.ts';
import {memorySettings, timeSettings} from './slurm-options.ts';
import {slurmTime} from './spellings.ts';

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
  if (typeof value === 'string' && isSlurmSetting(path)) return inSlurmUnits(String(path.at(-1)), value);
  if (typeof value !== 'string' || path.length !== 4) return value;
  const convert = conversions.get(path.with(2, '*').join('.'));
  return convert === undefined ? value : convert(value);
}

/** Slurm itself reads the suffix K as 1,024, so it keeps that meaning. */
function inSlurmUnits(key: string, value: string): string {
  if (timeSettings.test(key)) return slurmTime(value) ?? value;
  return memorySettings.test(key) && !/k$/i.test(value) ? toMegabytes(value) : value;
}

/** Slurm separates the items of a setting by commas. */
function isSlurmSetting(path: KeyPath): boolean {
  const isSlurmSection = path[0] === 'slurm' || path[1] === 'compute_nodes';
  return isSlurmSection && ['options', 'accounting_options'].includes(String(path.at(-2)));
}

function isWord(item: unknown): boolean {
  return typeof item === 'string' || typeof item === 'number';
}
