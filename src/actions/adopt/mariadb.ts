// The stages that adopt an existing Galera cluster.

import type {Content} from '../../base/core/secret.ts';
import {serverSettingsFile} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {textWithSecrets} from '../render.ts';
import {databasePassword} from '../secret-refs.ts';
import {type Adoption, type AdoptionStep, hostsWith} from './adoption.ts';

/** This runs first, because a server that restarts with an empty gcomm:// bootstraps a second cluster. */
export function makeGaleraRestartSafe(adoption: Adoption): PlanFragment {
  const {config} = adoption;
  const hosts = hostsWith(adoption, 'mariadb');
  const [firstHost] = hosts;
  if (firstHost === undefined) return noStages;
  const members = controllersWith(config, 'mariadb').map(replicationAddress).join(',');
  return stageFragment('adopt-mariadb', t('MariaDB: prepare for a safe restart'), [
    ...hosts.map(
      (on): AdoptionStep => ({
        on,
        title: t('list all members in wsrep_cluster_address'),
        operation: {
          kind: 'file',
          path: serverSettingsFile,
          seed: true,
          content: [`[mariadb]\nwsrep_cluster_address = gcomm://${members}\n`],
          mode: '0644',
          owner: 'root',
          group: 'root',
        },
      }),
    ),
    {
      on: firstHost,
      title: t('enable unix_socket authentication for root'),
      operation: {
        kind: 'sql',
        look: {query: countAccounts("User='root' AND Host='localhost' AND Priv LIKE '%unix_socket%'"), expect: ['1']},
        statements: [
          textWithSecrets`ALTER USER root@localhost IDENTIFIED VIA unix_socket OR mysql_native_password USING '${databasePassword(config, 'mysql-native')}'`,
        ],
      },
    },
  ]);
}

/** Drops the accounts that `setup` has replaced with its own. */
export function dropObsoleteAccounts(adoption: Adoption): PlanFragment {
  const [on] = hostsWith(adoption, 'mariadb');
  if (on === undefined) return noStages;
  const hasAccounting = accountingHosts(adoption.config).length > 0;
  const accounts = [{user: 'sstuser', host: 'localhost'}, ...(hasAccounting ? [{user: 'slurm', host: '%'}] : [])];
  return stageFragment(
    'adopt-accounts',
    t('MariaDB: drop obsolete accounts'),
    accounts.map(({user, host}) => ({
      on,
      title: t('drop the account {user}@{host}', {user, host}),
      operation: {
        kind: 'sql',
        look: {query: countAccounts(`User='${user}' AND Host='${host}'`), expect: ['0']},
        statements: [[`DROP USER IF EXISTS '${user}'@'${host}'`]],
      },
    })),
  );
}

function countAccounts(condition: string): Content {
  return [`SELECT COUNT(*) AS n FROM mysql.global_priv WHERE ${condition}`];
}
