// Merges the same message about many hosts into one, which lists the other lines.

import {t} from '../../base/text/phrases.ts';
import {property} from './known-keys.ts';
import type {ConfigMessage} from './message.ts';
import type {YamlSource} from './yaml-source.ts';

/** Two similar messages are as quick to read as one with a count. */
const minGroupSize = 3;
const maxListedLines = 5;

/**
 * Returns the messages in file order. Messages count as the same if they differ only in host names, numbers and quoted
 * values. `source` provides the host names, and is undefined if the file is not valid YAML.
 */
export function groupMessages(
  messages: readonly ConfigMessage[],
  source: YamlSource | undefined,
): readonly ConfigMessage[] {
  const hosts = hostNames(source?.value);
  const groups = new Map<string, ConfigMessage[]>();
  for (const message of messages.toSorted((a, b) => a.line - b.line)) {
    const kind = [message.level, message.key, message.what, message.hint ?? '']
      .map((text) => withoutNames(String(text), hosts))
      .join('\n');
    const group = groups.get(kind);
    if (group === undefined) groups.set(kind, [message]);
    else group.push(message);
  }
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined || group.length < minGroupSize) return group;
    return [
      {
        ...first,
        what: t('{what} (and {count} more like it: lines {lines})', {
          what: first.what,
          count: group.length - 1,
          lines: lineList(group.slice(1)),
        }),
      },
    ];
  });
}

function withoutNames(text: string, hosts: ReadonlySet<unknown>): string {
  return text
    .replaceAll(/"[^"]*"/g, '#')
    .replaceAll(/[\w./-]+/g, (word) => (/\d/.test(word) || hosts.has(word) ? '#' : word));
}

function hostNames(tree: unknown): ReadonlySet<unknown> {
  const nodes = property(tree, 'nodes');
  const hosts = [property(nodes, 'controllers'), property(nodes, 'compute_nodes')].flat();
  return new Set(hosts.map((host) => property(host, 'hostname')));
}

function lineList(messages: readonly ConfigMessage[]): string {
  const lines = [...new Set(messages.map(({line}) => line))];
  return `${lines.slice(0, maxListedLines).join(', ')}${lines.length > maxListedLines ? ' …' : ''}`;
}
