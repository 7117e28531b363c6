// Describes a change in the terms of the configuration file, without the value of any secret.

import type {PublicSettings} from '../../base/core/facts/deployed.ts';
import {joinTexts, type Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {publicConfigText, secretValues} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {AppliedRevision} from '../action.ts';
import {
  isRecord,
  type SettingDifference,
  type SettingPath,
  settingDifferences,
} from '../outdated-file/setting-differences.ts';

const maxEntriesPerLine = 12;

/** One line for each setting, or for all entries that are added to one list or removed from it. */
export function describeChanges(before: ClusterConfig, after: ClusterConfig): readonly Text[] {
  const [old, wanted]: [PublicSettings, PublicSettings] = [
    JSON.parse(publicConfigText(before)),
    JSON.parse(publicConfigText(after)),
  ];
  const forward = settingDifferences(old, wanted);
  const added = settingDifferences(wanted, old).filter(({kind}) => kind === 'dropped');
  const dropped = forward.filter(({kind}) => kind === 'dropped');
  const replaced = forward.filter(({kind}) => kind === 'replaced');
  return [
    ...grouped(added, (path) => valueText(wanted, path, ': ')).map(({setting, isEntry}) =>
      isEntry ? t('add {setting}', {setting}) : t('set {setting}', {setting}),
    ),
    ...grouped(replaced, (_path, values) => (values === undefined ? '' : `: ${values.join(' → ')}`)).map(({setting}) =>
      t('change {setting}', {setting}),
    ),
    ...grouped(dropped, () => '').map(({setting, isEntry}) =>
      isEntry ? t('remove the entry {setting}', {setting}) : t('unset or disable {setting}', {setting}),
    ),
    ...changedSecretNames(before, after).map((setting) => t('change the secret {setting}', {setting})),
  ];
}

/** Also names the files whose content has changed while their keys have not. */
export function describeEdit(
  {config: before, siteFiles = {}}: AppliedRevision,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Text[] {
  const edited = Object.entries(snapshot.siteFiles ?? {}).filter(
    ([path, {text}]) => path in siteFiles && siteFiles[path]?.text !== text,
  );
  return [...describeChanges(before, config), ...edited.map(([path]) => t('install the edited {path}', {path}))];
}

export function describeRestarts(steps: readonly Step[]): Text {
  const restarts = steps.flatMap(({on, operation}) =>
    operation.kind === 'restart' && operation.how === 'restart' ? {on, unit: operation.unit} : [],
  );
  if (restarts.length === 0) return t('restart nothing');
  const units = [...Map.groupBy(restarts, ({unit}) => unit.replace(/\.(service|target)$/, ''))].map(([unit, own]) => {
    const hosts = compressHostlist([...new Set(own.map(({on}) => on))].toSorted());
    return `${unit} (${hosts})`;
  });
  return t('restart the services {units}', {units: joinTexts(units, ', ')});
}

function changedSecretNames(before: ClusterConfig, after: ClusterConfig): readonly string[] {
  const [old, wanted] = [secretValues(before), secretValues(after)];
  const names = [...new Set([...old.keys(), ...wanted.keys()])];
  return names.filter((name) => old.get(name)?.reveal() !== wanted.get(name)?.reveal());
}

type Line = {readonly setting: string; readonly isEntry: boolean};

/** Differences that are equal except for their last entry share a line, as in `users[kim, lee]`. */
function grouped(
  differences: readonly SettingDifference[],
  suffix: (path: SettingPath, values: readonly string[] | undefined) => string,
): readonly Line[] {
  const lines = differences.map((difference) => {
    const {path} = difference;
    const last = path.findLastIndex((part) => typeof part !== 'string');
    const [head, entry, tail] =
      last < 0 ? [path, undefined, []] : [path.slice(0, last), path[last], path.slice(last + 1)];
    const values = difference.kind === 'replaced' ? difference.values : undefined;
    return {
      head: pathText(head).slice(1),
      entries: typeof entry === 'object' ? [entry.entry] : [],
      tail: last === path.length - 1 ? '' : pathText(tail) + suffix(path, values),
    };
  });
  return [...Map.groupBy(lines, ({head, tail}) => `${head}\n${tail}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({head, tail}) => {
      const entries = [...new Set(same.flatMap((each) => each.entries))];
      const list = /nodes$/.test(head) ? compressHostlist(entries) : abbreviateList(entries, maxEntriesPerLine);
      return {setting: `${head}${entries.length === 0 ? '' : `[${list}]`}${tail}`, isEntry: tail === '' && list !== ''};
    }),
  );
}

function pathText(path: SettingPath): string {
  return path.map((part) => (typeof part === 'string' ? `.${part}` : `[${part.entry}]`)).join('');
}

/** Empty if the value might hold a password. `settingDifferences` decides that, so it is asked about this one key. */
function valueText(settings: PublicSettings, path: SettingPath, prefix: string): string {
  const key = String(path.at(-1));
  const [difference] = settingDifferences({[key]: '-'}, {[key]: path.reduce(childOf, settings)});
  return difference?.kind === 'replaced' && difference.values !== undefined ? prefix + difference.values[1] : '';
}

function childOf(parent: unknown, part: SettingPath[number]): unknown {
  if (typeof part === 'string') return isRecord(parent) ? parent[part] : undefined;
  const entries: readonly unknown[] = Array.isArray(parent) ? parent : [];
  return entries.find((each) => isRecord(each) && (each['name'] ?? each['hostname']) === part.entry);
}
