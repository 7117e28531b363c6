// The Unix accounts slurm and munge. The slurm account must have the same UID and GID on every host.

import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {UserOperation} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {mungeHosts} from './deploy-munge.ts';
import {slurmId} from './paths.ts';

export {mungeHosts} from './deploy-munge.ts'; // FORWARD

type Account = 'slurm' | 'munge';
type Numbers = {readonly uid: number; readonly gid: number};
type Found = {readonly host: HostName; readonly numbers: Numbers};

/** Below it Debian gives system accounts whatever number is free (adduser.conf, LAST_SYSTEM_UID): that means nothing to other machines. */
const firstChosenId = 1000;

export const usualSlurmAccount = account('slurm', {uid: slurmId, gid: slurmId});

/**
 * Accounts that exist before the packages which would make them with other numbers: by the configuration, or by what all machines agree on
 * that have them. Empty where the packages' own numbers are right.
 */
export function chosenAccounts(snapshot: Snapshot, config: ClusterConfig): readonly UserOperation[] {
  return (['slurm', 'munge'] as const).flatMap((name) => {
    const numbers = wantedNumbers(config, name) ?? agreedNumbers(foundNumbers(snapshot, config, name));
    if (numbers === undefined) return [];
    const usual = name === 'slurm' ? numbers.uid === slurmId && numbers.gid === slurmId : numbers.uid < firstChosenId;
    return usual && wantedNumbers(config, name) === undefined ? [] : [account(name, numbers)];
  });
}

export function accountStep(stage: string, on: HostName, operation: UserOperation): Step {
  return step({stage, on, title: t('create the account {account}', {account: operation.name}), operation});
}

/**
 * Nobody's number is ever changed here: files that belong to the old one would be somebody else's. munge shares no file, so its numbers
 * matter only where the configuration names them.
 */
export function accountRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const base = {level: 'critical', service: 'slurm'} as const;
  return (['slurm', 'munge'] as const).flatMap((name): readonly Finding[] => {
    const found = foundNumbers(snapshot, config, name);
    const wanted = wantedNumbers(config, name);
    if (wanted !== undefined) {
      return found
        .filter(({numbers}) => text(numbers) !== text(wanted))
        .map(({host, numbers}) => {
          const params = {account: name, found: text(numbers), wanted: text(wanted)};
          return {...base, code: 'AccountNumbersTaken', where: host, params};
        });
    }
    if (name === 'munge' || found.length === 0 || agreedNumbers(found) !== undefined) return [];
    const numbers = Object.entries(Object.groupBy(found, (each) => text(each.numbers)))
      .map(([each, hosts = []]) => `${each} on ${hosts.map(({host}) => host).join(' ')}`)
      .join('; ');
    return [{...base, code: 'AccountNumbersDiffer', where: 'cluster', params: {account: name, numbers}}];
  });
}

function account(name: Account, {uid, gid}: Numbers): UserOperation {
  return {
    ...{kind: 'user', name, uid, group: name, gid},
    ...{home: '/nonexistent', shell: '/usr/sbin/nologin', system: true},
  };
}

function wantedNumbers({accounts}: ClusterConfig, name: Account): Numbers | undefined {
  const {uid, gid} = accounts?.[name] ?? {};
  const first = uid ?? gid;
  return first === undefined ? undefined : {uid: uid ?? first, gid: gid ?? first};
}

function foundNumbers(snapshot: Snapshot, config: ClusterConfig, name: Account): readonly Found[] {
  return mungeHosts(snapshot, config).flatMap((host) => {
    const numbers = surveyOf(snapshot, host)?.accounts?.[name];
    return numbers === undefined ? [] : [{host, numbers: {uid: numbers.uid, gid: numbers.gid ?? numbers.uid}}];
  });
}

function agreedNumbers(found: readonly Found[]): Numbers | undefined {
  const [first] = found;
  return found.every(({numbers}) => text(numbers) === text(first?.numbers ?? numbers)) ? first?.numbers : undefined;
}

function text({uid, gid}: Numbers): string {
  return `${uid}:${gid}`;
}
