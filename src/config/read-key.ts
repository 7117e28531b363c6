// One value of a configuration by the name of its key: today's, or that of the replaced scripts' files.

import {Secret} from '../core/secret.ts';
import {knownKeys, schemaAt} from './known-keys.ts';
import {matchPath, targetPath} from './legacy/key-pattern.ts';
import {valueAt} from './legacy/old-file.ts';
import {rules} from './legacy/rules.ts';
import {holdsValue} from './legacy/values.ts';
import type {GoodReview} from './load.ts';
import {holdsSecret, type KeyPath} from './message.ts';
import {nearestWord} from './nearest.ts';
import {substitute, type Variables} from './substitute.ts';

/** `unknown`: neither format has that key; `near` is the one that was probably meant. */
export type FoundKey =
  | {readonly kind: 'value'; readonly value: unknown; readonly isSecret: boolean}
  | {readonly kind: 'unset'}
  | {readonly kind: 'unknown'; readonly near: string | undefined; readonly validKeys: readonly string[]};

/** `nodes.controllers[0].ip_address`; a place may also stand between dots. Empty brackets: every element of the list. */
export function keyPathOf(text: string): KeyPath {
  const parts = text
    .replaceAll(/\[(\d*|\*)\]/g, (_, location: string) => `.${location === '' ? '*' : location}`)
    .match(/"[^"]+"|[^.]+/g);
  return (parts ?? []).map((part) => (/^\d+$/.test(part) ? Number(part) : part.replaceAll('"', '')));
}

/**
 * The single value that an old file has under that name comes first: scripts expect what they always read. Then today's
 * configuration with its defaults, in the file's order of machines. Pure.
 */
export function readKey(review: GoodReview, key: string, env: Variables): FoundKey {
  const path = keyPathOf(key);
  const own = substitute(review.written ?? {}, env).value;
  const today = inFileOrder(review);
  const single = valuesAt(own, path);
  const candidates = [
    ...(isSection(single) ? [] : [single]),
    valuesAt(today, path),
    ...counterparts(path).map((other) => valuesAt(today, other)),
    single,
  ];
  const value = candidates.find((each) => each !== undefined && each !== null && each !== '');
  if (value !== undefined) return {kind: 'value', value, isSecret: value instanceof Secret || holdsSecret(path)};
  const firstPath = path.map((part) => (part === '*' ? 0 : part));
  // Also for a section that only old files have.
  const isOld = rules.some(
    ({keys}) => (matchPath(keys, firstPath) ?? matchPath(keys.slice(0, firstPath.length), firstPath)) !== undefined,
  );
  if (schemaAt(firstPath) !== undefined || isOld) return {kind: 'unset'};
  return unknownKey(firstPath);
}

/** Today's names of an old key whose value is the same. */
function counterparts(path: KeyPath): readonly KeyPath[] {
  const rule = rules.find(({keys}) => matchPath(keys, path) !== undefined);
  const found = rule === undefined ? undefined : matchPath(rule.keys, path);
  if (rule === undefined || found === undefined) return [];
  return rule.targets
    .filter(({convert}) => holdsValue(convert))
    .map((target) => targetPath(target.path, found))
    .toReversed();
}

/** The configuration has controllers by priority; whoever counts them counts in the file. */
function inFileOrder({config, source}: GoodReview): unknown {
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
