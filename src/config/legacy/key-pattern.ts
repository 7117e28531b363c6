// Patterns for key paths, as the rule table uses them: `nodes.*[].{ssh_user,ssh_port}`.

import type {KeyPath} from '../message.ts';

/** `any`: one key, whatever its name; `names`: one of these; `index`: a place in a list; `rest`: everything below. */
type Segment =
  | {readonly kind: 'any' | 'index' | 'rest'}
  | {readonly kind: 'names'; readonly names: readonly string[]; readonly varies: boolean};

export type KeyPattern = readonly Segment[];

const piece = /"([^"]+)"|\{([^}]+)\}|\[\]|\*\*|\*|[^.[\]{}"]+/g;

/** Dots separate keys; a key with a dot of its own stands in quotation marks. `**` matches all keys below, also none. */
export function keyPattern(text: string): KeyPattern {
  return [...text.matchAll(piece)].map(([whole, quoted, names]): Segment => {
    if (whole === '[]') return {kind: 'index'};
    if (whole === '**') return {kind: 'rest'};
    if (whole === '*') return {kind: 'any'};
    if (names !== undefined) return {kind: 'names', names: names.split(','), varies: true};
    return {kind: 'names', names: [quoted ?? whole], varies: false};
  });
}

/** What stood for the parts that vary, in order; undefined where the path is another one. */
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

/** The path that a target names: each `*` and `[]` takes the next key and the next place of what was found. */
export function targetPath(target: KeyPattern, found: KeyPath): KeyPath {
  const keys = found.filter((part) => typeof part === 'string').values();
  const indexes = found.filter((part) => typeof part === 'number').values();
  return target.map((segment) => {
    const part = segment.kind === 'names' ? segment.names[0] : (segment.kind === 'index' ? indexes : keys).next().value;
    if (part === undefined) throw new Error('a target has more holes than its pattern');
    return part;
  });
}

/** The same name for every element of a list: `nodes.controllers[].priority`. */
export function patternName(path: KeyPath): string {
  return path
    .map((part, index) => {
      if (typeof part === 'number') return '[]';
      return `${index === 0 ? '' : '.'}${part.includes('.') ? `"${part}"` : part}`;
    })
    .join('');
}
