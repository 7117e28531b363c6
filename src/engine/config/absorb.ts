// Writes settings that were found on the hosts into the text of the configuration, and keeps its comments.

import type {Document} from 'yaml';
import {isMap, isSeq} from 'yaml';
import {editText} from './edit-text.ts';
import {reviewConfig} from './load.ts';
import type {KeyPath} from './message.ts';
import {splitRanges} from './split-ranges.ts';
import type {Variables} from './substitute.ts';

/** Under `compute_nodes` and `partitions`, `key` contains the item's name instead of its index. */
type FoundSetting = {readonly key?: readonly string[]; readonly value?: string};

/** `left` lists the settings that have no key, would make the file invalid, or differ between hosts. */
export function absorb<T extends FoundSetting>(
  text: string,
  found: readonly T[],
  env: Variables,
): {readonly text: string; readonly left: readonly T[]} {
  const written = (some: readonly T[]): string | undefined => {
    const settingsByNode = Map.groupBy(some, ({key = []}) => (key[1] === 'compute_nodes' ? key[2] : undefined));
    let hasAll = false;
    const next = editText(text, (document) => {
      const entryOfNode = splitRanges(document, (node) =>
        JSON.stringify(settingsByNode.get(node)?.map(({key = [], value}) => [key.slice(3), value]) ?? []),
      );
      hasAll = some.every((each) => addSetting(document, each, entryOfNode));
    });
    if (!hasAll) return undefined;
    return reviewConfig('', next, env).messages.some(({level}) => level === 'error') ? undefined : next;
  };
  const byKey = Map.groupBy(found, ({key}) => key?.join());
  const agreed = found.filter(({key}) => key?.[1] === 'lines' || byKey.get(key?.join())?.length === 1);
  const validSubset = (some: readonly T[]): readonly T[] => {
    if (written(some) !== undefined) return some;
    return some.length <= 1
      ? []
      : [...validSubset(some.slice(0, some.length >> 1)), ...validSubset(some.slice(some.length >> 1))];
  };
  const taken = validSubset(agreed);
  const next = taken.length === 0 ? undefined : written(taken);
  return next === undefined ? {text, left: found} : {text: next, left: found.filter((each) => !taken.includes(each))};
}

function addSetting(
  document: Document,
  {key, value: given = ''}: FoundSetting,
  entryOfNode: ReadonlyMap<string, number>,
): boolean {
  const [section = '', list = '', name, ...rest] = key ?? [];
  if (key === undefined) return false;
  const value = given.replaceAll('$', '$$$$');
  const path = [section, list];
  if (list === 'compute_nodes') {
    const entry = entryOfNode.get(name ?? '');
    return entry !== undefined && set(document, [...path, entry, ...rest], value);
  }
  if (!isMap(document.get(section))) document.set(section, document.createNode({}));
  if (!['lines', 'partitions'].includes(list)) return set(document, key, value);
  if (!isSeq(document.getIn(path)))
    document.setIn(path, document.createNode(list === 'partitions' ? [{name: 'normal', default: true}] : []));
  const items = document.getIn(path);
  if (!isSeq(items)) return false;
  if (list === 'lines') return items.items.push(document.createNode(value)) > 0;
  const index = items.items.findIndex((item) => isMap(item) && String(item.get('name')) === name);
  if (index >= 0) return set(document, [...path, index, ...rest], value);
  return set(document, [...path, items.items.push(document.createNode({name})) - 1, ...rest], value);
}

/** Refuses to write into a YAML alias, because that would change every place that shares it. */
function set(document: Document, path: KeyPath, value: string): boolean {
  const parent = document.getIn(path.slice(0, -1));
  if (parent !== undefined && !isMap(parent)) return false;
  document.setIn(path, value);
  return true;
}
