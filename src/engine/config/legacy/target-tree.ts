// The translated configuration while it is being built. Each value remembers the legacy key that it came from.

import type {KeyPath} from '../message.ts';
import {keyName} from '../message.ts';

type Entry = {readonly path: KeyPath; readonly value: unknown; readonly from: KeyPath; readonly own: boolean};

export type Built = {
  readonly value: unknown;
  /** Maps the current path of each value to its legacy path. */
  readonly origins: ReadonlyMap<string, KeyPath>;
};

export class TargetTree {
  readonly #entries = new Map<string, Entry>();
  readonly #leftOut = new Set<string>();

  /**
   * An entry with `own` set comes from a key that the file has under its current name, and takes precedence. Returns
   * the existing entry if its value differs.
   */
  write(entry: Entry): Entry | undefined {
    const name = keyName(entry.path);
    const before = this.#entries.get(name);
    if (before === undefined || (entry.own && !before.own)) this.#entries.set(name, entry);
    return before !== undefined && before.value !== entry.value ? before : undefined;
  }

  has(path: KeyPath): boolean {
    return this.#entries.has(keyName(path));
  }

  /** Omits a list item. The items after it move up. */
  leaveOut(element: KeyPath): void {
    this.#leftOut.add(keyName(element));
  }

  build(): Built {
    const root: Node = {children: new Map()};
    for (const entry of this.#entries.values()) {
      if (entry.path.some((part, index) => this.#isLeftOut(part, entry.path.slice(0, index + 1)))) continue;
      let node = root;
      for (const part of entry.path) {
        const next = node.children.get(part) ?? {children: new Map()};
        node.children.set(part, next);
        node = next;
      }
      node.entry = entry;
    }
    const origins = new Map<string, KeyPath>();
    return {value: plain(root, [], origins), origins};
  }

  #isLeftOut(part: string | number, path: KeyPath): boolean {
    return typeof part === 'number' && this.#leftOut.has(keyName(path));
  }
}

type Node = {readonly children: Map<string | number, Node>; entry?: Entry};

function plain(node: Node, path: KeyPath, origins: Map<string, KeyPath>): unknown {
  if (node.entry !== undefined) {
    origins.set(keyName(path), node.entry.from);
    return node.entry.value;
  }
  const parts = [...node.children];
  if (typeof parts[0]?.[0] !== 'number') {
    return Object.fromEntries(parts.map(([key, child]) => [key, plain(child, [...path, key], origins)]));
  }
  return parts
    .toSorted(([a], [b]) => Number(a) - Number(b))
    .map(([, child], index) => plain(child, [...path, index], origins));
}
