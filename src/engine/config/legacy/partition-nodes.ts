// Translates the node list of a legacy partition. It is often a pattern copied from an example that matches no host.

import {t} from '../../../base/text/phrases.ts';
import type {Context} from './context.ts';
import type {LegacyHost} from './old-file.ts';
import {nonEmptyText, parseBoolean} from './old-file.ts';

/**
 * Returns `ALL` or the listed nodes that exist. If none exists, returns the nodes that the partition was probably meant
 * for.
 */
export function nodesOfPartition(value: unknown, {old, path, warn, leaveOut}: Context): unknown {
  // A section is passed on unchanged, and the schema rejects it.
  if (value === 'ALL' || (typeof value === 'object' && !Array.isArray(value))) return value;
  const nodes = old.computeNodes;
  const names = hostNames(nodes);
  const written = Array.isArray(value) ? value.map(String) : expandNodes(nonEmptyText(value) ?? '');
  const known = written.filter((name) => names.includes(name));
  if (known.length > 0 && known.length === written.length) return known;

  const partition = old.at(...path.slice(0, -1));
  const intended = known.length > 0 ? known : hostNames(nodes.filter((node) => belongsTo(partition, node)));
  const asWritten = Array.isArray(value) ? value.join(',') : String(value);
  if (intended.length === 0) {
    warn(
      t('{nodes} matches no compute node, so this partition is ignored', {nodes: asWritten}),
      t('list the nodes of the partition here'),
    );
    leaveOut();
    return undefined;
  }
  const hint = t('list the nodes here, or use ALL');
  if (known.length > 0)
    warn(
      t('{nodes} includes nodes that are not in the file; using only {names}', {
        nodes: asWritten,
        names: shortList(intended),
      }),
      hint,
    );
  else
    warn(
      t('{nodes} matches no compute node; using {names} instead', {nodes: asWritten, names: shortList(intended)}),
      hint,
    );
  return intended;
}

function belongsTo(partition: unknown, {type}: LegacyHost): boolean {
  if (typeof partition !== 'object' || partition === null) return false;
  if (Reflect.get(partition, 'name') === 'viz') return type === 'viz';
  return parseBoolean(Reflect.get(partition, 'default')) === true && type !== 'viz';
}

function hostNames(nodes: readonly LegacyHost[]): readonly string[] {
  return nodes.map(({name}) => name);
}

function shortList(names: readonly string[]): string {
  return names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`;
}

/** A range that is longer than any cluster is a typing mistake. */
const longestRange = 100_000;

/** Expands Slurm's notation, such as `node[001-003,007],login1`. Other text is returned unchanged. */
export function expandNodes(text: string): readonly string[] {
  return text.split(/,(?![^[]*\])/).flatMap((part) => {
    const [, before, ranges, after] = /^([^[\]]*)\[([\d,-]+)\]([^[\]]*)$/.exec(part.trim()) ?? [];
    if (before === undefined || ranges === undefined) return part.trim() === '' ? [] : [part.trim()];
    return ranges.split(',').flatMap((range) => {
      const [first = '', last = first] = range.split('-');
      const count = Number(last) - Number(first) + 1;
      if (first === '' || !(count > 0 && count <= longestRange)) return [part.trim()];
      return Array.from({length: count}, (_, index) => {
        return `${before}${String(Number(first) + index).padStart(first.length, '0')}${after}`;
      });
    });
  });
}
