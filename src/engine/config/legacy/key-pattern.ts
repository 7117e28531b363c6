// Patterns for key paths, as the rule table uses them: `nodes.*[].{ssh_user,ssh_port}`.

import type {KeyPath} from '../message.ts';

/** `any` matches any one key, `names` one of the listed keys, `index` a list index, and `rest` everything below. */
type Segment =
  | {readonly kind: 'any' | 'index' | 'rest'}
  | {readonly kind: 'names'; readonly names: readonly string[]; readonly varies: boolean};

export type KeyPattern = readonly Segment[];

const piece = /"([^"]+)"|\{([^}]+)\}|\[\]|\*\*|\*|[^.[\]{}"]+/g;

/**
 * Dots separate keys, and a key that contains a dot is quoted. `**` matches any number of further keys, including none.
 */
export function keyPattern(text: string): KeyPattern {
  return [...text.matchAll(piece)].map(([whole, quoted, names]): Segment => {
    if (whole === '[]') return {kind: 'index'};
    if (whole === '**') return {kind: 'rest'};
    if (whole === '*') return {kind: 'any'};
    if (names !== undefined) return {kind: 'names', names: names.split(','), varies: true};
    return {kind: 'names', names: [quoted ?? whole], varies: false};
  });
}

/** Returns the parts of the path that matched wildcards, in order, or undefined if the path does not match. */
export function matchPath(pattern: KeyPattern, path: KeyPath): KeyPath | undefined {
  const found: (string | number)[] = [];
  for (const [index, segment] of pattern.entries()) {
    if (segment.kind === 'rest') return found;
    const part = path[index];
    if (part === undefined || (segment.kind === 'index') !== (typeof part === 'number')) return undefined;
    if (segment.kind === 'names') {
      if (!segment.names.includes(String(part))) return undefined;
      if (!segment.varies) continue;
    }
    found.push(part);
  }
  return path.length === pattern.length ? found : undefined;
}

/** Fills in a target pattern: each `*` takes the next matched key, and each `[]` the next matched index. */
export function targetPath(target: KeyPattern, found: KeyPath): KeyPath {
  const keys = found.filter((part) => typeof part === 'string').values();
  const indexes = found.filter((part) => typeof part === 'number').values();
  return target.map((segment) => {
    const part = segment.kind === 'names' ? segment.names[0] : (segment.kind === 'index' ? indexes : keys).next().value;
    if (part === undefined) throw new Error('a target has more wildcards than its pattern');
    return part;
  });
}

/** The name of a path without list indexes, such as `nodes.controllers[].priority`. */
export function patternName(path: KeyPath): string {
  return path
    .map((part, index) => {
      if (typeof part === 'number') return '[]';
      return `${index === 0 ? '' : '.'}${part.includes('.') ? `"${part}"` : part}`;
    })
    .join('');
}
