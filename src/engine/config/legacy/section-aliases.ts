// Moves sections that the legacy scripts also accepted under another name to where the rules expect them.

import type {KeyPath} from '../message.ts';
import {valueAt} from './old-file.ts';

export type UsualNames = {
  readonly tree: unknown;
  /** Maps a path back to the path in the original file. */
  readonly written: (path: KeyPath) => KeyPath;
};

/** Each move applies only if the destination is missing. A single controller becomes a list with one item. */
const moves: readonly {readonly from: KeyPath; readonly to: KeyPath}[] = [
  {from: ['nodes', 'controller'], to: ['nodes', 'controllers', 0]},
  {from: ['controllers'], to: ['nodes', 'controllers']},
  {from: ['storage', 'glusterfs'], to: ['shared_storage', 'glusterfs']},
  {from: ['cache', 'redis'], to: ['redis', 'cluster']},
];

const computeNodes: KeyPath = ['nodes', 'compute_nodes'];
const vizNodes: KeyPath = ['nodes', 'viz_nodes'];

export function usualNames(file: object): UsualNames {
  const done: {readonly from: KeyPath; readonly to: KeyPath}[] = [];
  let tree: unknown = file;
  for (const {from, to} of moves) {
    const section = valueAt(tree, from);
    const list = typeof to.at(-1) === 'number' ? to.slice(0, -1) : to;
    if (section === undefined || valueAt(tree, list) !== undefined) continue;
    tree = withValue(withValue(tree, from, undefined), list, list === to ? section : [section]);
    done.push({from, to});
  }
  const viz = valueAt(tree, vizNodes);
  const others = valueAt(tree, computeNodes);
  const first = Array.isArray(others) ? others.length : 0;
  if (Array.isArray(viz)) {
    const marked = viz.map((node: unknown) => ({node_type: 'viz', ...(typeof node === 'object' ? node : {})}));
    tree = withValue(withValue(tree, vizNodes, undefined), computeNodes, [
      ...(first > 0 ? asList(others) : []),
      ...marked,
    ]);
  }
  return {
    tree,
    written: (path) => {
      const index = path[2];
      if (Array.isArray(viz) && startsWith(path, computeNodes) && typeof index === 'number' && index >= first) {
        return [...vizNodes, index - first, ...path.slice(3)];
      }
      const move = done.find(({to}) => startsWith(path, to));
      return move === undefined ? path : [...move.from, ...path.slice(move.to.length)];
    },
  };
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function startsWith(path: KeyPath, beginning: KeyPath): boolean {
  return beginning.every((part, index) => path[index] === part);
}

/** Returns a copy with the value at the path. Undefined deletes the key, and any section that becomes empty. */
function withValue(tree: unknown, [key, ...below]: KeyPath, value: unknown): unknown {
  if (key === undefined) return value;
  const section = typeof tree === 'object' && tree !== null ? tree : {};
  const inner = withValue(Reflect.get(section, key), below, value);
  const entries = Object.entries({...section, [key]: inner}).filter(([, each]) => each !== undefined);
  return value === undefined && entries.length === 0 ? undefined : Object.fromEntries(entries);
}
