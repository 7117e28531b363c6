// Finds the settings of a deployed configuration that a new one lacks or replaces. It works on JSON, so that it covers
// every key, including those of other versions.

import {basename} from 'node:path';
import type {PublicSettings} from '../../base/core/facts/deployed.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {entryName, isLocalFileKey, isPersonalKey, isShowable} from '../../engine/config/setting-keys.ts';

/** An entry of a list is identified by its name, not by its position. */
export type SettingPath = readonly (string | {readonly entry: string})[];

/** `values` is absent if a value might contain a password, as mount options and URLs can. */
export type SettingDifference =
  | {readonly kind: 'dropped'; readonly path: SettingPath}
  | {readonly kind: 'replaced'; readonly path: SettingPath; readonly values?: readonly [string, string]};

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function settingDifferences(deployed: PublicSettings, wanted: PublicSettings): readonly SettingDifference[] {
  return differences(deployed, wanted, []);
}

function keysOf(path: SettingPath): readonly string[] {
  return path.filter((part) => typeof part === 'string');
}

function differences(old: unknown, wanted: unknown, path: SettingPath): readonly SettingDifference[] {
  const key = keysOf(path).join('.');
  if (old === wanted || key === 'accept' || isPersonalKey(key)) return [];
  if (isRecord(old)) {
    const inner = isRecord(wanted) ? wanted : {};
    return Object.entries(old).flatMap(([name, value]) => differences(value, inner[name], [...path, name]));
  }
  if (Array.isArray(old) && (wanted === undefined || Array.isArray(wanted)))
    return listDifferences(old, wanted ?? [], path);
  if (old === false && wanted === undefined) return [];
  if (wanted === undefined || wanted === false) return [{kind: 'dropped', path}];
  if (old === false && wanted === true) return [];
  const [from, to] = [scalarText(old, key), scalarText(wanted, key)];
  if (from === to) return [];
  return [{kind: 'replaced', path, ...(canShow(from, path) && canShow(to, path) && {values: [from, to]})}];
}

function listDifferences(
  old: readonly unknown[],
  wanted: readonly unknown[],
  path: SettingPath,
): readonly SettingDifference[] {
  const entriesByName = (list: readonly unknown[]) =>
    Map.groupBy(
      list.flatMap((value) => namesOf(value, path).map((name) => ({name, value}))),
      ({name}) => name,
    );
  const remaining = entriesByName(wanted);
  return [...entriesByName(old)].flatMap(([name, entries]) =>
    entries.flatMap(({value}, index): readonly SettingDifference[] => {
      const entryPath = [...path, {entry: isRecord(value) || canShow(name, path) ? name : '…'}];
      const successor = remaining.get(name)?.[index];
      if (successor === undefined) return [{kind: 'dropped', path: entryPath}];
      return isRecord(value) ? differences(comparablePart(value, successor.value), successor.value, entryPath) : [];
    }),
  );
}

/** A range of nodes has the names of all its nodes, so that it may be written differently in the two files. */
function namesOf(value: unknown, path: SettingPath): readonly string[] {
  const key = keysOf(path).join('.');
  if (!isRecord(value)) return /(^|\.)nodes$/.test(key) ? expandHostlist(String(value)) : [scalarText(value, key)];
  if (typeof value['hostname'] === 'string') return expandHostlist(value['hostname']);
  return [entryName(value)];
}

/** A range states only the addresses of its first node. */
function comparablePart(entry: PublicSettings, successor: unknown): PublicSettings {
  const {hostname, ip_address, storage_address, aliases, ...others} = entry;
  return isRecord(successor) && successor['hostname'] === hostname ? entry : others;
}

function scalarText(value: unknown, key: string): string {
  return isLocalFileKey(key) ? basename(String(value)) : String(value);
}

function canShow(text: string, path: SettingPath): boolean {
  return isShowable(text, keysOf(path).at(-1) ?? '');
}
