// Translates the node list of a legacy partition. It is often a pattern copied from an example that matches no host.

import {t} from '../../text/phrases.ts';
import type {OldMachine} from './old-file.ts';
import {filled, truth} from './old-file.ts';
import type {Context} from './values.ts';

/** `ALL`, or the names that the file knows; without a known one the machines that the partition was meant for. */
export function nodesOfPartition(value: unknown, {old, path, warn, leaveOut}: Context): unknown {
  // A section is refused as it is.
  if (value === 'ALL' || (typeof value === 'object' && !Array.isArray(value))) return value;
  const nodes = old.computeNodes;
  const names = namesOf(nodes);
  const written = Array.isArray(value) ? value.map(String) : expandNodes(filled(value) ?? '');
  const known = written.filter((name) => names.includes(name));
  if (known.length > 0 && known.length === written.length) return known;

  const partition = old.at(...path.slice(0, -1));
  const meant = known.length > 0 ? known : namesOf(nodes.filter((node) => belongsTo(partition, node)));
  const called = Array.isArray(value) ? value.join(',') : String(value);
  if (meant.length === 0) {
    warn(
      t('{nodes} matches no compute node, so this partition is ignored', {nodes: called}),
      t('list the nodes of the partition here'),
    );
    leaveOut();
    return undefined;
  }
  const hint = t('list the nodes here, or use ALL');
  if (known.length > 0)
    warn(
      t('{nodes} includes nodes that are not in the file; using only {names}', {
        nodes: called,
        names: shortList(meant),
      }),
      hint,
    );
  else
    warn(t('{nodes} matches no compute node; using {names} instead', {nodes: called, names: shortList(meant)}), hint);
  return meant;
}

function belongsTo(partition: unknown, {type}: OldMachine): boolean {
  if (typeof partition !== 'object' || partition === null) return false;
  if (Reflect.get(partition, 'name') === 'viz') return type === 'viz';
  return truth(Reflect.get(partition, 'default')) === true && type !== 'viz';
}

function namesOf(nodes: readonly OldMachine[]): readonly string[] {
  return nodes.map(({name}) => name);
}

function shortList(names: readonly string[]): string {
  return names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`;
}

/** Ranges longer than any cluster are a slip of the pen. */
const longestRange = 100_000;

/** Slurm's notation: `node[001-003,007],login1`. What is not in it comes back as it is. */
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
