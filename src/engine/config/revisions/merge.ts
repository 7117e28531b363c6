// Merges the changes of the cluster's configuration into an administrator's copy, setting by setting. Two entries that
// were added to the same list do not conflict, as their lines would.

import {applyPatch, structuredPatch} from 'diff';
import {isMap, isNode, isScalar, isSeq, Pair, parseDocument, type YAMLMap, type YAMLSeq} from 'yaml';
import {editText} from '../edit-text.ts';
import type {SshConfig} from '../schema.ts';
import {entryName, isPersonalKey} from '../setting-keys.ts';
import {settingName} from './settings.ts';

type Sides<T> = {readonly base: T; readonly mine: T; readonly theirs: T};

/** A setting that both sides have changed gets the value of `theirs`, and is named in `conflicts`. */
export function mergeConfigText({base, mine, theirs}: Sides<string>): {
  readonly text: string;
  readonly conflicts: readonly string[];
} {
  const conflicts: string[] = [];
  const merged = editText(mine, (document) => {
    const sides = {base: parseDocument(base).contents, mine: document.contents, theirs: parseDocument(theirs).contents};
    mergeNode(sides, [], (path) => conflicts.push(settingName({path})));
  });
  // Where the lines merge too, the result also has the comments that only `theirs` has changed.
  const patched = applyPatch(mine, structuredPatch('', '', base, theirs, '', '', {context: 1}));
  const isPatchRight = patched !== false && isSame(parseDocument(patched).contents, parseDocument(merged).contents);
  return {text: isPatchRight && parseDocument(patched).errors.length === 0 ? patched : merged, conflicts};
}

type OnConflict = (path: readonly string[]) => void;

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Returns the merged node, or undefined if it is removed. It changes the collections of `mine` in place. */
function mergeNode(sides: Sides<unknown>, path: readonly string[], onConflict: OnConflict): unknown {
  const {base, mine, theirs} = sides;
  const key = path.filter((part) => !part.startsWith('[')).join('.');
  if (isSame(base, theirs) || isSame(mine, theirs) || isPersonalKey(key)) return mine;
  if (isMap(mine) && isMap(theirs)) return mergeMap({...sides, mine, theirs}, path, onConflict);
  if (isSeq(mine) && isSeq(theirs)) return mergeList({...sides, mine, theirs}, path, onConflict);
  if (!isSame(base, mine)) onConflict(path);
  return theirs;
}

function mergeMap(
  {base, mine, theirs}: Sides<unknown> & {readonly mine: YAMLMap; readonly theirs: YAMLMap},
  path: readonly string[],
  onConflict: OnConflict,
): YAMLMap {
  const pairsOf = (map: unknown) => new Map(isMap(map) ? map.items.map((pair) => [String(pair.key), pair]) : []);
  const [old, own, other] = [pairsOf(base), pairsOf(mine), pairsOf(theirs)];
  mine.items = [...new Map([...own, ...other, ...own])].flatMap(([name, pair]) => {
    const sides = {base: old.get(name)?.value, mine: own.get(name)?.value, theirs: other.get(name)?.value};
    const value = mergeNode(sides, [...path, name], onConflict);
    if (value === undefined) return [];
    return own.has(name) ? Object.assign(pair, {value}) : new Pair(pair.key, value);
  });
  return mine;
}

/** The order of a list can matter, as that of the controllers does. It is that of `theirs`. */
function mergeList(
  {base, mine, theirs}: Sides<unknown> & {readonly mine: YAMLSeq; readonly theirs: YAMLSeq},
  path: readonly string[],
  onConflict: OnConflict,
): YAMLSeq {
  const [old, own, other] = [entriesOf(base), entriesOf(mine), entriesOf(theirs)];
  mine.items = [...new Set([...other.keys(), ...own.keys()])].flatMap((name) => {
    const sides = {base: old.get(name), mine: own.get(name), theirs: other.get(name)};
    return mergeNode(sides, [...path, `[${name}]`], onConflict) ?? [];
  });
  return mine;
}

function entriesOf(list: unknown): ReadonlyMap<string, unknown> {
  const nameOf = (item: unknown): string =>
    isScalar(item) ? String(item.value) : entryName(isNode(item) ? JSON.parse(JSON.stringify(item)) : item);
  return new Map(
    [...Map.groupBy(isSeq(list) ? list.items : [], nameOf)].flatMap(([name, items]) =>
      items.map((item, index) => [index === 0 ? name : `${name}#${index + 1}`, item] as const),
    ),
  );
}

/** Replaces the keys and files of the revision's author, which another administrator does not have. */
export function withOwnLogin(text: string, login: Partial<SshConfig>): string {
  return editText(text, (document) => {
    for (const key of ['user', 'identity_file', 'known_hosts', 'config_file'] as const) {
      const value = login[key];
      const isDefault = value === undefined || (key === 'user' && value === 'root');
      if (document.getIn(['ssh', key]) === value) continue;
      if (!isDefault) document.setIn(['ssh', key], value);
      else if (document.hasIn(['ssh', key])) document.deleteIn(['ssh', key]);
    }
  });
}
