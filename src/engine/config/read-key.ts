// Looks up one value of a configuration by its current or its legacy key.

import {Secret} from '../../base/core/secret.ts';
import {knownKeys, schemaAt} from './known-keys.ts';
import {matchPath, targetPath} from './legacy/key-pattern.ts';
import {valueAt} from './legacy/old-file.ts';
import {rules} from './legacy/rules.ts';
import {keepsValue} from './legacy/values.ts';
import type {ValidReview} from './load.ts';
import {holdsSecret, type KeyPath} from './message.ts';
import {nearestWord} from './nearest.ts';
import {substitute, type Variables} from './substitute.ts';

/** `unknown` means that neither format has the key. `near` is the key that was probably meant. */
export type FoundKey =
  | {readonly kind: 'value'; readonly value: unknown; readonly isSecret: boolean}
  | {readonly kind: 'unset'}
  | {readonly kind: 'unknown'; readonly near: string | undefined; readonly validKeys: readonly string[]};

/**
 * Parses `nodes.controllers[0].ip_address`. An index may also be written between dots, and empty brackets select every
 * item.
 */
export function keyPathOf(text: string): KeyPath {
  const parts = text
    .replaceAll(/\[(\d*|\*)\]/g, (_, location: string) => `.${location === '' ? '*' : location}`)
    .match(/"[^"]+"|[^.]+/g);
  return (parts ?? []).map((part) => (/^\d+$/.test(part) ? Number(part) : part.replaceAll('"', '')));
}

/**
 * A scalar that a legacy file has under this name takes precedence, because scripts expect the value they have always
 * read. Otherwise the resolved configuration is used, with the hosts in file order.
 */
export function readKey(review: ValidReview, key: string, env: Variables): FoundKey {
  const path = keyPathOf(key);
  const own = substitute(review.written ?? {}, env).value;
  const resolved = inFileOrder(review);
  const single = valuesAt(own, path);
  const candidates = [
    ...(isSection(single) ? [] : [single]),
    valuesAt(resolved, path),
    ...currentKeys(path).map((other) => valuesAt(resolved, other)),
    single,
  ];
  const value = candidates.find((each) => each !== undefined && each !== null && each !== '');
  if (value !== undefined) return {kind: 'value', value, isSecret: value instanceof Secret || holdsSecret(path)};
  const firstPath = path.map((part) => (part === '*' ? 0 : part));
  // This also matches a section that exists only in the legacy format.
  const isLegacyKey = rules.some(
    ({keys}) => (matchPath(keys, firstPath) ?? matchPath(keys.slice(0, firstPath.length), firstPath)) !== undefined,
  );
  if (schemaAt(firstPath) !== undefined || isLegacyKey) return {kind: 'unset'};
  return unknownKey(firstPath);
}

/** The current keys that have the same value as a legacy key. */
function currentKeys(path: KeyPath): readonly KeyPath[] {
  const rule = rules.find(({keys}) => matchPath(keys, path) !== undefined);
  const found = rule === undefined ? undefined : matchPath(rule.keys, path);
  if (rule === undefined || found === undefined) return [];
  return rule.targets
    .filter(({convert}) => keepsValue(convert))
    .map((target) => targetPath(target.path, found))
    .toReversed();
}

/** The resolved configuration sorts controllers by priority, but an index in a key refers to the file's order. */
function inFileOrder({config, source}: ValidReview): unknown {
  const written = valuesAt(source.value, ['nodes', 'controllers', '*', 'hostname']);
  const names: readonly unknown[] = Array.isArray(written) ? written : [];
  const controllers = config.nodes.controllers.toSorted(
    (a, b) => names.indexOf(a.hostname) - names.indexOf(b.hostname),
  );
  return {...config, nodes: {...config.nodes, controllers}};
}

function valuesAt(tree: unknown, path: KeyPath): unknown {
  const star = path.indexOf('*');
  if (star < 0) return valueAt(tree, path);
  const list = valueAt(tree, path.slice(0, star));
  return Array.isArray(list) ? list.map((inner: unknown) => valuesAt(inner, path.slice(star + 1)) ?? '') : undefined;
}

function isSection(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Lists the keys of the deepest section on the path that exists. */
function unknownKey(path: KeyPath): FoundKey {
  const section = path.slice(0, -1);
  const validKeys = knownKeys(section);
  if (validKeys.length === 0 && section.length > 0) return unknownKey(section);
  const near = nearestWord(String(path.at(-1)), validKeys);
  return {kind: 'unknown', near: near && [...section, near].join('.'), validKeys};
}
