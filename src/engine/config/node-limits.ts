// Limits the number of names that the file's ranges stand for, before any range is expanded.

import {hostlistLength} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {property} from './known-keys.ts';
import type {ConfigMessage} from './message.ts';
import {messageAt, type YamlSource} from './yaml-source.ts';

const lists = [
  {path: ['nodes', 'compute_nodes'], key: 'hostname', maxNames: 100_000},
  // A node can be in several partitions.
  {path: ['slurm', 'partitions'], key: 'nodes', maxNames: 1_000_000},
] as const;

export function tooManyNodesMessages(tree: unknown, source: YamlSource): readonly ConfigMessage[] {
  return lists.flatMap(({path, key, maxNames}) => {
    const ranges = [path.reduce(property, tree)].flat().flatMap((item) => property(item, key) ?? []);
    const count = ranges.reduce<number>((sum, range) => sum + hostlistLength(String(range)), 0);
    if (count <= maxNames) return [];
    const what = t('this list names {count} nodes, but the limit is {most}', {count, most: maxNames});
    return [messageAt(source, path, 'error', what, t('check the ranges for a typing error'))];
  });
}
