// The Unix accounts slurm and munge. The slurm account must have the same UID and GID on every host.

import type {Finding} from '../../base/core/finding.ts';
import type {UserOperation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {mungeHosts} from './deploy-munge.ts';
import {slurmId} from './paths.ts';

type Account = 'slurm' | 'munge';
type Ids = {readonly uid: number; readonly gid: number};
type HostIds = {readonly host: HostName; readonly numbers: Ids};

/**
 * Below this ID, Debian gives a system account any free number (adduser.conf, LAST_SYSTEM_UID), so it differs between
 * hosts.
 */
const firstChosenId = 1000;

export const defaultSlurmAccount = account('slurm', {uid: slurmId, gid: slurmId});

/**
 * The accounts to create before the packages would create them with other IDs. The IDs come from the configuration, or
 * from the hosts that already have the account if they all agree. Empty if the packages' own IDs are right.
 */
export function accountsBeforePackages(snapshot: Snapshot, config: ClusterConfig): readonly UserOperation[] {
  return (['slurm', 'munge'] as const).flatMap((name) => {
    const numbers = configuredIds(config, name) ?? commonIds(existingIds(snapshot, config, name));
    if (numbers === undefined) return [];
    const isPackageDefault =
      name === 'slurm' ? numbers.uid === slurmId && numbers.gid === slurmId : numbers.uid < firstChosenId;
    return isPackageDefault && configuredIds(config, name) === undefined ? [] : [account(name, numbers)];
  });
}

/** The UID that the slurm account has on every host after `setup`. */
export function slurmUid(snapshot: Snapshot, config: ClusterConfig): number {
  return (configuredIds(config, 'slurm') ?? commonIds(existingIds(snapshot, config, 'slurm')))?.uid ?? slurmId;
}

export function accountStep(stage: string, on: HostName, operation: UserOperation): Step {
  return step({stage, on, title: t('create the account {account}', {account: operation.name}), operation});
}

/**
 * An existing UID or GID is never changed, because its files would then belong to another account. munge shares no
 * files, so its IDs matter only if the configuration sets them.
 */
export function accountRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const base = {level: 'critical', service: 'slurm'} as const;
  return (['slurm', 'munge'] as const).flatMap((name): readonly Finding[] => {
    const found = existingIds(snapshot, config, name);
    const wanted = configuredIds(config, name);
    if (wanted !== undefined) {
      return found
        .filter(({numbers}) => idsText(numbers) !== idsText(wanted))
        .map(({host, numbers}) => {
          const params = {account: name, found: idsText(numbers), wanted: idsText(wanted)};
          return {...base, code: 'AccountNumbersTaken', where: host, params};
        });
    }
    if (name === 'munge' || found.length === 0 || commonIds(found) !== undefined) return [];
    const numbers = Object.entries(Object.groupBy(found, (each) => idsText(each.numbers)))
      .map(([each, hosts = []]) => `${each} on ${hosts.map(({host}) => host).join(' ')}`)
      .join('; ');
    return [{...base, code: 'AccountNumbersDiffer', where: 'cluster', params: {account: name, numbers}}];
  });
}

function account(name: Account, {uid, gid}: Ids): UserOperation {
  return {
    ...{kind: 'user', name, uid, group: name, gid},
    ...{home: '/nonexistent', shell: '/usr/sbin/nologin', system: true},
  };
}

function configuredIds({accounts}: ClusterConfig, name: Account): Ids | undefined {
  const {uid, gid} = accounts?.[name] ?? {};
  const first = uid ?? gid;
  return first === undefined ? undefined : {uid: uid ?? first, gid: gid ?? first};
}

function existingIds(snapshot: Snapshot, config: ClusterConfig, name: Account): readonly HostIds[] {
  return mungeHosts(snapshot, config).flatMap((host) => {
    const numbers = surveyOf(snapshot, host)?.accounts?.[name];
    return numbers === undefined ? [] : [{host, numbers: {uid: numbers.uid, gid: numbers.gid ?? numbers.uid}}];
  });
}

function commonIds(found: readonly HostIds[]): Ids | undefined {
  const [first] = found;
  return found.every(({numbers}) => idsText(numbers) === idsText(first?.numbers ?? numbers))
    ? first?.numbers
    : undefined;
}

function idsText({uid, gid}: Ids): string {
  return `${uid}:${gid}`;
}
