// Makes messages about a translated configuration refer to the keys and lines of the legacy file.

import type {KeyPath} from '../message.ts';
import {keyName} from '../message.ts';
import type {YamlSource} from '../yaml-source.ts';
import type {UsualNames} from './section-aliases.ts';

/**
 * `value` is the translated file, and `origins` has the legacy path of each of its values. `written` maps such a path
 * to its spelling in the original file.
 */
export function translatedSource(
  source: YamlSource,
  value: unknown,
  origins: ReadonlyMap<string, KeyPath>,
  written: UsualNames['written'],
): YamlSource {
  /** Maps each translated section to the legacy section of its first value. */
  const sections = new Map<string, KeyPath>();
  /** The legacy path of a value, or of its nearest translated ancestor followed by the rest of the path. */
  const exact = (path: KeyPath): KeyPath | undefined => {
    for (let length = path.length; length > 0; length--) {
      const from = origins.get(keyName(path.slice(0, length)));
      if (from !== undefined) return written([...from, ...path.slice(length)]);
    }
    return undefined;
  };
  const around = (path: KeyPath): KeyPath => {
    if (sections.size === 0) addSections(sections, value, [], origins);
    for (let length = path.length; length > 0; length--) {
      const from = sections.get(keyName(path.slice(0, length)));
      if (from !== undefined) return written([...from, ...path.slice(length)]);
    }
    return path;
  };
  return {
    ...source,
    value,
    position: (path) => source.position(exact(path) ?? around(path)),
    keyPosition: (path) => source.keyPosition(exact(path) ?? around(path)),
    nameOf: (path) => keyName(exact(path) ?? path),
    written: (path) => source.written(exact(path) ?? path),
  };
}

/** Returns the legacy path of the section or value at `path`. */
function addSections(
  sections: Map<string, KeyPath>,
  node: unknown,
  path: KeyPath,
  origins: ReadonlyMap<string, KeyPath>,
): KeyPath | undefined {
  const own = origins.get(keyName(path));
  if (own !== undefined) return own;
  if (typeof node !== 'object' || node === null) return undefined;
  let first: KeyPath | undefined;
  for (const [key, inner] of Object.entries(node)) {
    const below = addSections(sections, inner, [...path, Array.isArray(node) ? Number(key) : key], origins);
    first ??= below;
  }
  const above = first?.slice(0, -1);
  if (above !== undefined && above.length > 0) sections.set(keyName(path), above);
  return above;
}
