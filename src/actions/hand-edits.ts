// Finds settings that were added manually to the files that we manage, and that a plan would overwrite.

import {unquoted, withoutComment} from '../base/core/config-syntax.ts';
import type {SurveyFacts} from '../base/core/facts/survey.ts';
import type {Finding} from '../base/core/finding.ts';
import type {Plan} from '../base/core/plan.ts';
import {abbreviateList} from '../base/core/quantity.ts';
import {maskContent} from '../base/core/secret.ts';
import type {HostName} from '../base/core/service.ts';
import type {SlurmLine} from '../base/core/slurm-conf.ts';
import {
  sameKey,
  slurmEntities,
  slurmGlobals,
  slurmLineText,
  slurmSetting,
  slurmValue,
} from '../base/core/slurm-conf.ts';
import {expandHostlist} from '../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import {nginxSiteFile, serverSettingsFile} from '../base/core/written-files.ts';
import {isAccountingOption, isSlurmOption} from '../engine/config/slurm-options.ts';
import {slurmTime} from '../engine/config/spellings.ts';
import {surveyOf} from './platform.ts';
import {filesWrittenBy} from './reference-copies.ts';

type Setting = {
  /** The setting as it is written in the file. */
  readonly text: string;
  /**
   * The corresponding configuration key, in which a node or partition is identified by name. Absent if no key can hold
   * the setting.
   */
  readonly key?: readonly string[];
  readonly value?: string;
};
export type HandEdit = Setting & {readonly path: string; readonly hosts: readonly HostName[]};
type Edited = NonNullable<SurveyFacts['edited']>[number];

/** The manually added settings that the plan would overwrite, each with the hosts that have it. */
export function handEdits({steps}: Plan, snapshot: Snapshot): readonly HandEdit[] {
  const siteFiles = Object.values(snapshot.siteFiles ?? {})
    .map(({text = ''}) => text)
    .join('');
  const found = steps.flatMap((each) =>
    filesWrittenBy(each).flatMap(({path, content}) => {
      const edited = surveyOf(snapshot, each.on)?.edited?.find((file) => file.path === path);
      return edited === undefined
        ? []
        : overwrittenSettings(edited, maskContent(content) + siteFiles).map((setting) => ({
            ...setting,
            path,
            hosts: [each.on],
          }));
    }),
  );
  return [...Map.groupBy(found, ({path, text}) => `${path} ${text}`).values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({...first, hosts: [...new Set(same.flatMap(({hosts}) => hosts))]})),
  );
}

export function handEditFindings(edits: readonly HandEdit[]): readonly Finding[] {
  return [...Map.groupBy(edits, ({path}) => path)].map(([path, own]) => ({
    code: 'SettingsByHand',
    level: 'critical',
    where: 'cluster',
    overridable: true,
    params: {
      path,
      hosts: abbreviateList([...new Set(own.flatMap(({hosts}) => hosts))], 5),
      list: abbreviateList(
        own.map(({text}) => text),
        20,
      ),
    },
  }));
}

function overwrittenSettings(edited: Edited, wanted: string): readonly Setting[] {
  const under = (section: readonly string[], read: (text: string) => SlurmLine) =>
    differingSettings(edited, read(edited.text), read(wanted), section);
  if (edited.path === nginxSiteFile) return nginxLines(edited, wanted);
  if (edited.path === serverSettingsFile) return under(['database', 'options'], databaseSettings);
  if (edited.path.endsWith('/cgroup.conf')) return under(['slurm', 'cgroup'], slurmGlobals);
  if (edited.path.endsWith('/slurmdbd.conf'))
    return under(['slurm', 'accounting_options'], slurmGlobals).filter(
      ({key}) => edited.isCompared || isAccountingOption(key?.at(-1) ?? ''),
    );
  return [
    ...under(['slurm', 'options'], slurmGlobals).filter(
      ({key}) => edited.isCompared || isSlurmOption(key?.at(-1) ?? ''),
    ),
    ...slurmEntityEdits(edited, wanted),
  ];
}

/**
 * Without a reference copy, a different value for a key that we write may come from an earlier configuration. Then only
 * additional keys count as manual edits.
 */
function differingSettings(
  {isCompared}: Edited,
  found: SlurmLine,
  wanted: SlurmLine,
  section: readonly string[],
  of = '',
): readonly Setting[] {
  return found.flatMap(([key, value], index) => {
    const ours = wanted.filter(([name]) => sameKey(name, key));
    // The versions that kept no reference copy never chose these settings, so the value there is the site's.
    const mayBeOurs = !isCompared && !/^(DefMemPerCPU|EnforcePartLimits|MailProg)$/i.test(key);
    const isRetained = ours.some(([, each]) => mayBeOurs || slurmMeaning(key, each) === slurmMeaning(key, value));
    return isRetained || slurmValue(found.slice(index + 1), key) !== undefined
      ? []
      : [{text: of + slurmSetting(key, value), key: [...section, key], value}];
  });
}

function slurmEntityEdits(edited: Edited, wanted: string): readonly Setting[] {
  const wholeLine = (text: string): Setting => ({text, key: ['slurm', 'lines'], value: text});
  const others = (text: string) =>
    text
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => /^(Include\s|(NodeSet|DownNodes)\s*=)/i.test(line));
  const [nodes, partitions] = [slurmEntities(wanted, 'NodeName'), slurmEntities(wanted, 'PartitionName')];
  return [
    ...[...slurmEntities(edited.text, 'NodeName')].flatMap(([name, settings]) => {
      const ours = nodes.get(name);
      if (ours !== undefined)
        return differingSettings(edited, settings, ours, ['nodes', 'compute_nodes', name, 'options'], `${name} `);
      // A line in the form that we write belongs to a node that was removed from the configuration.
      return !edited.isCompared && settings[0]?.[0] === 'NodeAddr'
        ? []
        : [wholeLine(slurmLineText([['NodeName', name], ...settings]))];
    }),
    ...[...slurmEntities(edited.text, 'PartitionName')].flatMap(([name, settings]) =>
      differingSettings(
        edited,
        [['Nodes', ''] as const, ...settings].slice(partitions.has(name) ? 1 : 0),
        partitions.get(name) ?? [],
        ['slurm', 'partitions', name, 'options'],
        `${name} `,
      ),
    ),
    ...others(edited.text)
      .filter((line) => !others(wanted).includes(line))
      .map(wholeLine),
  ];
}

function databaseSettings(text: string): SlurmLine {
  return text.split('\n').flatMap((line) => {
    const [, key, value = 'ON'] = /^([\w-]+)\s*(?:=\s*(.*))?$/.exec(withoutComment(line, '#', `"'`).trim()) ?? [];
    return key === undefined ? [] : [[key.replaceAll('-', '_'), unquoted(value)] as const];
  });
}

/** The meaning of an nginx line depends on its block, so these settings have no configuration key. */
function nginxLines({text, isCompared}: Edited, wanted: string): readonly Setting[] {
  const comparablePart = (line: string): string =>
    isCompared || /^\s*location/.test(line) ? line.trim() : (line.trim().split(' ')[0] ?? '');
  const ours = new Set(wanted.split('\n').map(comparablePart));
  return text
    .split('\n')
    .filter((line) => !ours.has(comparablePart(line)))
    .map((line) => ({text: line.trim()}));
}

/** Normalizes a value, so that two values that mean the same to Slurm are equal. */
export function slurmMeaning(key: string, value: string): string {
  if (sameKey(key, 'Nodes')) return expandHostlist(value).toSorted().join();
  if (sameKey(key, 'MaxTime')) return slurmTime(value) ?? value;
  return sameKey(key, 'Default') && value === '' ? 'no' : value.toLowerCase();
}
