// Merges the same message about many hosts into one, which lists the other lines.

import {t} from '../text/phrases.ts';
import {property} from './known-keys.ts';
import type {ConfigMessage} from './message.ts';
import type {YamlSource} from './yaml-source.ts';

/** Two of a kind are read as quickly as one with a count. */
const fewest = 3;
const mostLines = 5;

/**
 * In the order of the file. What differs by names of machines, numbers and quoted values only is the same message.
 * `source`: the file, which has the names; undefined for what is no YAML.
 */
export function groupMessages(
  messages: readonly ConfigMessage[],
  source: YamlSource | undefined,
): readonly ConfigMessage[] {
  const machines = namesOfMachines(source?.value);
  const groups = new Map<string, ConfigMessage[]>();
  for (const message of messages.toSorted((a, b) => a.line - b.line)) {
    const kind = [message.level, message.key, message.what, message.hint ?? '']
      .map((text) => withoutNames(String(text), machines))
      .join('\n');
    const group = groups.get(kind);
    if (group === undefined) groups.set(kind, [message]);
    else group.push(message);
  }
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined || group.length < fewest) return group;
    return [
      {
        ...first,
        what: t('{what} (and {count} more like it: lines {lines})', {
          what: first.what,
          count: group.length - 1,
          lines: linesOf(group.slice(1)),
        }),
      },
    ];
  });
}

function withoutNames(text: string, machines: ReadonlySet<unknown>): string {
  return text
    .replaceAll(/"[^"]*"/g, '#')
    .replaceAll(/[\w./-]+/g, (word) => (/\d/.test(word) || machines.has(word) ? '#' : word));
}

function namesOfMachines(tree: unknown): ReadonlySet<unknown> {
  const nodes = property(tree, 'nodes');
  const machines = [property(nodes, 'controllers'), property(nodes, 'compute_nodes')].flat();
  return new Set(machines.map((machine) => property(machine, 'hostname')));
}

function linesOf(messages: readonly ConfigMessage[]): string {
  const lines = [...new Set(messages.map(({line}) => line))];
  return `${lines.slice(0, mostLines).join(', ')}${lines.length > mostLines ? ' …' : ''}`;
}
