// Splits the ranges under `nodes.compute_nodes` in a YAML document, so that some of their nodes can be changed.

import {type Document, isMap, isSeq, type YAMLMap} from 'yaml';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist, expandHostlist, hostlistItems} from '../../base/core/slurm-hostlist.ts';
import {addressesInRange} from './node-range.ts';
import {ipv4} from './value-schemas.ts';

/**
 * Afterwards, all nodes of an entry are in the same group, and each has the address that it had before. Returns the
 * index of each node's entry. Nodes are omitted if their entry is shared by an anchor, or cannot be split.
 */
export function splitRanges(document: Document, groupOf: (node: HostName) => string): ReadonlyMap<HostName, number> {
  const list = document.getIn(['nodes', 'compute_nodes']);
  if (!isSeq(list)) return new Map();
  list.items = list.items.flatMap((entry) => (isEditable(entry) ? splitEntry(document, entry, groupOf) : [entry]));
  return new Map(
    list.items.flatMap((entry, index) => {
      const names = isEditable(entry) ? expandHostlist(String(entry.get('hostname'))) : [];
      return new Set(names.map(groupOf)).size === 1 ? names.map((name) => [name, index] as const) : [];
    }),
  );
}

function isEditable(entry: unknown): entry is YAMLMap {
  return isMap(entry) && entry.anchor === undefined;
}

function splitEntry(document: Document, entry: YAMLMap, groupOf: (node: HostName) => string): readonly unknown[] {
  const names = expandHostlist(String(entry.get('hostname')));
  const groups = names.map(groupOf);
  const starts = [...groups.keys()].filter((position) => groups[position] !== groups[position - 1]);
  if (starts.length <= 1) return [entry];
  const written = entry.toJS(document);
  const hasLiteralAddresses = [written.ip_address, written.storage_address ?? [], written.aliases ?? []]
    .flat()
    .every((each) => ipv4.safeParse(each).success);
  if (!hasLiteralAddresses) return [entry];
  const ranges = starts.flatMap((start, index) =>
    hostlistItems(compressHostlist(names.slice(start, starts[index + 1]))),
  );
  const positions = new Map(names.map((name, position) => [name, position]));
  return ranges.map((hostname, index) => {
    // The first part stays the same YAML node, which keeps its comments.
    if (index === 0) {
      entry.set('hostname', hostname);
      return entry;
    }
    const position = positions.get(expandHostlist(hostname)[0] ?? '') ?? 0;
    return document.createNode({...written, hostname, ...addressesInRange(written, position)});
  });
}
