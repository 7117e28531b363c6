// Compares two configurations by what they mean. Comments, layout, variables and the order of named entries do not count.

import {basename} from 'node:path';
import {Secret} from '../../../base/core/secret.ts';
import {compressHostlist} from '../../../base/core/slurm-hostlist.ts';
import type {ClusterConfig} from '../schema.ts';
import {entryName, isLocalFileKey, isPersonalKey, isShowable} from '../setting-keys.ts';
import type {Attachment} from './attachments.ts';

/** The entries of a list have the key `[name]`. */
export type Settings = ReadonlyMap<string, Value>;
type Value = Settings | Secret | string;

export type SettingChange = {
  readonly path: readonly string[];
  readonly before: Value | undefined;
  readonly after: Value | undefined;
};

/** The value of a list entry that is only a name. */
const listed = '';
const contentKey = 'content of';

export function settingsOf(config: ClusterConfig, attachments: readonly Attachment[]): Settings {
  const contents = new Map(attachments.map(({key, digest}) => [key, new Secret(digest)]));
  return new Map([...sectionOf({...config, isReplicaCountOpen: undefined}, ''), [contentKey, contents]]);
}

function sectionOf(section: object, parent: string): Settings {
  return new Map(
    Object.entries(section).flatMap(([name, value]: [string, unknown]) => {
      const key = parent === '' ? name : `${parent}.${name}`;
      return value === undefined || isPersonalKey(key) ? [] : [[name, settingValue(value, key)] as const];
    }),
  );
}

function settingValue(value: unknown, key: string): Value {
  if (value instanceof Secret) return value;
  if (typeof value !== 'object' || value === null) return isLocalFileKey(key) ? basename(String(value)) : String(value);
  if (!Array.isArray(value)) return sectionOf(value, key);
  const entries = new Map<string, Value>();
  for (const item of value) {
    const inner = settingValue(item, key);
    const name = typeof inner === 'string' ? inner : entryName(item);
    let unique = `[${name}]`;
    for (let count = 2; entries.has(unique); count += 1) unique = `[${name}#${count}]`;
    entries.set(unique, typeof inner === 'string' ? listed : inner);
  }
  return entries;
}

function isSettings(value: Value | undefined): value is Settings {
  return value instanceof Map;
}

/** An added or removed entry of a list is one change. */
export function settingChanges(
  before: Value | undefined,
  after: Value | undefined,
  path: readonly string[] = [],
): readonly SettingChange[] {
  const isEntry = path.at(-1)?.startsWith('[') === true;
  const sections = [before, after].map((side) => (side === undefined && !isEntry ? new Map<string, Value>() : side));
  const [old, now] = sections;
  if (isSettings(old) && isSettings(now))
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
      settingChanges(old.get(key), now.get(key), [...path, key]),
    );
  const plain = (value: Value | undefined) => (value instanceof Secret ? value.reveal() : value);
  return plain(before) === plain(after) ? [] : [{path, before, after}];
}

/** Those of `changes` that the settings do not have. */
export function changesLackedBy(settings: Settings, changes: readonly SettingChange[]): readonly SettingChange[] {
  return changes.filter(({path, after}) => {
    const own = path.reduce<Value | undefined>(
      (value, key) => (isSettings(value) ? value.get(key) : undefined),
      settings,
    );
    return settingChanges(own, after, path).length > 0;
  });
}

/** Such as `slurm.partitions[short].max_time`. An entry that is free text might contain a password, and is left out. */
export function settingName({path}: Pick<SettingChange, 'path'>): string {
  if (path[0] === contentKey) return path.join(' ');
  const parts = path.map((part, index) => {
    if (!part.startsWith('[')) return `.${part}`;
    return isShowable(part.slice(1, -1).replace(/#\d+$/, ''), path[index - 1] ?? '') ? part : '[…]';
  });
  return parts.join('').slice(1);
}

/** One line per change, without secrets. Nodes with the same change share a line. */
export function changeLines(changes: readonly SettingChange[]): readonly string[] {
  const lineFor = (change: SettingChange, nodes: string): string =>
    changeLine(isOfNode(change) ? {...change, path: change.path.with(2, '[NODES]')} : change).replace('NODES', nodes);
  return [...Map.groupBy(changes, (change) => lineFor(change, 'NODES')).values()].flatMap((same) => {
    const nodes = compressHostlist(same.filter(isOfNode).map(({path}) => path[2]?.slice(1, -1) ?? ''));
    return same.slice(0, 1).map((first) => lineFor(first, nodes || 'NODES'));
  });
}

function isOfNode({path}: SettingChange): boolean {
  return path[1] === 'compute_nodes' && path.length > 2;
}

function changeLine(change: SettingChange): string {
  const {path, before, after} = change;
  const key = path.at(-1) ?? '';
  const values = [before, after].flatMap((value) => {
    if (value === undefined || isSettings(value) || key.startsWith('[') || path[0] === contentKey) return [];
    return typeof value === 'string' && isShowable(value, key) ? value : '•••';
  });
  const sign = before === undefined ? '+' : after === undefined ? '-' : '~';
  return `${sign} ${settingName(change)}${values.length === 0 ? '' : `: ${values.join(' → ')}`}`;
}
