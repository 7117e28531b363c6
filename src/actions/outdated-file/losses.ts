// States what the cluster has and the configuration takes away: hosts, settings, values and secrets.

import type {PublicSettings} from '../../base/core/facts/deployed.ts';
import {joinTexts, type Text, translate} from '../../base/core/message.ts';
import type {Plan} from '../../base/core/plan.ts';
import {slurmEntities} from '../../base/core/slurm-conf.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {publicConfigText, secretValues} from '../../engine/config/public-config.ts';
import {lostAccess} from '../people/deployed-people.ts';
import {siteFileText} from '../site-files.ts';
import {type Comparison, deployedControllers} from './deployed.ts';
import {deployedSettings} from './deployed-settings.ts';
import {droppedHosts} from './refusals.ts';
import {changedSecrets} from './secrets.ts';
import {type SettingDifference, type SettingPath, settingDifferences} from './setting-differences.ts';

/**
 * Puts the losses in front of the plan's own statement. They also enter the plan's hash, so that a run stops if another
 * operator has added something since the plan was confirmed.
 */
export function withLossesStated(plan: Plan, comparison: Comparison): Plan {
  const losses = [...lostAccess(comparison), ...lossSentences(comparison), ...lostMemberships(plan)];
  if (losses.length === 0) return plan;
  return {
    ...plan,
    danger: plan.danger === 'safe' ? 'disruptive' : plan.danger,
    mayLose: joinTexts([...losses, t('Apart from that: {rest}', {rest: plan.mayLose})], ' '),
    decidedBy: {...plan.decidedBy, losses: translate(joinTexts(losses, ' '), 'en')},
  };
}

/** The hosts' own groups may have members that no deployed configuration lists. */
function lostMemberships({notes}: Plan): readonly Text[] {
  const groups = notes.flatMap((note) => (note.code === 'UsersLeaveGroup' ? [String(note.params['group'])] : []));
  return groups.length === 0
    ? []
    : [t('Memberships of the groups {groups}.', {groups: [...new Set(groups)].join(', ')})];
}

function lossSentences(comparison: Comparison): readonly Text[] {
  const hosts = droppedHosts(comparison);
  const gone = new Set([...hosts, ...(comparison.leaving ?? [])]);
  const found = allDifferences(comparison).filter(({path}) => !entriesOf(path).some((entry) => gone.has(entry)));
  const dropped = describe(found.filter(({kind}) => kind === 'dropped'));
  const replaced = [
    ...describe(found.filter(({kind}) => kind === 'replaced')),
    ...changedSecrets(comparison).map(({key}) => key),
  ];
  return [
    ...(hosts.length === 0 ? [] : [t('The hosts {hosts}, with their jobs.', {hosts: compressHostlist(hosts)})]),
    ...(dropped.length === 0 ? [] : [t('The file lacks or disables {settings}.', {settings: dropped.join(', ')})]),
    ...(replaced.length === 0 ? [] : [t('The file replaces {settings}.', {settings: replaced.join(', ')})]),
  ];
}

function allDifferences(comparison: Comparison): readonly SettingDifference[] {
  const {config} = comparison;
  const copies = deployedSettings(comparison);
  const wanted: PublicSettings = copies.length === 0 ? {} : JSON.parse(publicConfigText(config));
  const secrets = secretValues(config);
  const secretSettings = deployedControllers(comparison)
    .flatMap((each) => each.secretSettings)
    .filter((key) => !secrets.has(key));
  return [
    ...copies.flatMap((copy) => settingDifferences(copy, wanted)),
    ...droppedPartitions(comparison).map((entry) => droppedAt(['slurm', 'partitions', {entry}])),
    ...secretSettings.map((key) => droppedAt(key.split('.'))),
  ];
}

function droppedAt(path: SettingPath): SettingDifference {
  return {kind: 'dropped', path};
}

/** `start --phase 4` changes slurm.conf without updating the copies of the configuration. */
function droppedPartitions(comparison: Comparison): readonly string[] {
  const {snapshot, config} = comparison;
  const {partitions, lines = [], include = []} = config.slurm;
  const siteText = [...lines, ...include.map((path) => siteFileText(snapshot, path))].join('\n');
  const wanted = new Set([...partitions.map(({name}) => name), ...slurmEntities(siteText, 'PartitionName').keys()]);
  return deployedControllers(comparison)
    .filter(({controller}) => controller.services.slurm)
    .flatMap((each) => each.partitions)
    .filter((name) => !wanted.has(name));
}

function entriesOf(path: SettingPath): readonly string[] {
  return path.flatMap((part) => (typeof part === 'string' ? [] : part.entry));
}

/** Differences that are equal except for their last entry are written once, as in `users[kim, lee]`. */
function describe(differences: readonly SettingDifference[]): readonly string[] {
  const textOf = (difference: SettingDifference, lastEntry: string): string => {
    const {path} = difference;
    const last = path.findLastIndex((part) => typeof part !== 'string');
    const parts = path.map((part, index) =>
      typeof part === 'string' ? `.${part}` : `[${index === last ? lastEntry : part.entry}]`,
    );
    const values = difference.kind === 'replaced' ? difference.values : undefined;
    return parts.join('').slice(1) + (values === undefined ? '' : ` (${values.join(' → ')})`);
  };
  return [...Map.groupBy(differences, (each) => textOf(each, '')).values()].flatMap((same) =>
    same.slice(0, 1).map((first) => {
      const entries = [...new Set(same.flatMap(({path}) => entriesOf(path).slice(-1)))];
      return textOf(first, first.path.includes('nodes') ? compressHostlist(entries) : entries.join(', '));
    }),
  );
}
