// Warns about Slurm accounts and QOS that slurm.conf leaves without effect.

import {sameKey} from '../../base/core/slurm-conf.ts';
import {t} from '../../base/text/phrases.ts';
import type {ConfigMessage, Report} from './message.ts';
import {isActive} from './people.ts';
import type {ClusterConfig} from './schema.ts';

/** These warnings matter only when the file is checked or applied, so other commands do not repeat them. */
export function isAboutSlurmAccounts({key}: ConfigMessage): boolean {
  return key === 'slurm.accounts' || key === 'slurm.qos';
}

export function checkSlurmAccountEffects(config: ClusterConfig, report: Report): void {
  const {slurm} = config;
  // An included file may contain any of these settings.
  if (slurm.include !== undefined) return;
  const option = (name: string) => Object.entries(slurm.options ?? {}).find(([key]) => sameKey(key, name))?.[1];
  const accounts = Object.values(slurm.accounts ?? {});
  const qosKeys = Object.values(slurm.qos ?? {}).flatMap((each) => Object.keys(each ?? {}));
  const accountsHaveLimits = accounts.some(({qos = [], limits = {}}) => qos.length + Object.keys(limits).length > 0);
  const qosHaveLimits = qosKeys.some((key) => !sameKey(key, 'Priority'));
  if ((accountsHaveLimits || qosHaveLimits) && option('AccountingStorageEnforce') === undefined) {
    const users = usersWithoutAccount(config).join(', ');
    const hint = t(
      'set AccountingStorageEnforce: limits,qos under slurm.options. Slurm then rejects the jobs of every user without a Slurm account, including users who come through bind_unix',
    );
    report(
      'warning',
      ['slurm', accountsHaveLimits ? 'accounts' : 'qos'],
      t('Slurm will record accounts and QOS but will not enforce their limits'),
      users === '' ? hint : t('{hint}. These users have no account: {users}', {hint, users}),
    );
  }
  const weights = [
    ['accounts', 'fairshare', 'PriorityWeightFairshare', accounts.some(({fairshare}) => fairshare !== undefined)],
    ['qos', 'Priority', 'PriorityWeightQOS', qosKeys.some((key) => sameKey(key, 'Priority'))],
  ] as const;
  for (const [section, setting, weight, isUsed] of weights)
    if (isUsed && !(Number(option(weight)) > 0))
      report(
        'warning',
        ['slurm', section],
        t('{setting} does not change the priority of jobs, because {weight} is 0', {setting, weight}),
        t('set PriorityType: priority/multifactor and {weight}: 1000 under slurm.options', {weight}),
      );
}

function usersWithoutAccount({users = [], slurm}: ClusterConfig): readonly string[] {
  const members = new Set(Object.values(slurm.accounts ?? {}).flatMap((account) => account.users ?? []));
  return users
    .filter(isActive)
    .filter(({name, account}) => account === undefined && !members.has(name))
    .map(({name}) => name);
}
