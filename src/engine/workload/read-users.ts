// The table of the people in the configuration.

import type {Table} from '../../base/core/table.ts';
import {t} from '../../base/text/phrases.ts';
import {associationsOf} from '../config/people.ts';
import type {WorkloadSource} from './slurm-client.ts';

const stateWords = {active: () => t('active'), disabled: () => t('disabled'), removed: () => t('removed')};

export async function readUsers({config}: Pick<WorkloadSource, 'config'>): Promise<Table> {
  const accountsOf = Map.groupBy(associationsOf(config), ({user}) => user);
  return {
    columns: [
      {key: 'name', title: t('user')},
      {key: 'uid', title: 'UID'},
      {key: 'state', title: t('state')},
      {key: 'groups', title: t('groups')},
      {key: 'accounts', title: t('Slurm accounts')},
      {key: 'portal', title: t('portal role')},
      {key: 'sshKeys', title: t('ssh keys')},
    ],
    rows: (config.users ?? [])
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .map(({name, uid = null, state = 'active', groups = [], portal = null, ssh_keys = []}) => {
        const accounts = (accountsOf.get(name) ?? []).map(({account}) => account);
        return [name, uid, stateWords[state](), groups, accounts, portal, ssh_keys.length];
      }),
  };
}
