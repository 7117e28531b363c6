// The stages that adopt an existing Galera cluster.

import {controllersOf} from '../../config/order.ts';
import type {Content} from '../../core/secret.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {text} from '../render.ts';
import {databasePassword} from '../secret-refs.ts';
import {accountingHosts} from '../slurm/paths.ts';
import {hostsWith, type Insertion, insertion, type Takeover, type Work} from './takeover.ts';

export function database(takeover: Takeover): readonly Insertion[] {
  const {config} = takeover;
  const hosts = hostsWith(takeover, 'mariadb');
  const [on] = hosts;
  if (on === undefined) return [];
  const members = controllersOf(config, 'mariadb')
    .map(({ip_address}) => ip_address)
    .join(',');
  const count = (where: string): Content => [`SELECT COUNT(*) AS n FROM mysql.global_priv WHERE ${where}`];
  const old = [['sstuser', 'localhost'], ...(accountingHosts(config).length > 0 ? [['slurm', '%']] : [])];
  return [
    insertion('first', {id: 'adopt-mariadb', title: t('MariaDB: prepare for a safe restart'), mode: 'parallel'}, [
      // Before anything else: a server with an empty gcomm:// that restarts now would begin a second cluster.
      ...hosts.map(
        (host): Work => ({
          on: host,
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
        on,
        title: t('enable unix_socket authentication for root'),
        operation: {
          kind: 'sql',
          look: {query: count("User='root' AND Host='localhost' AND Priv LIKE '%unix_socket%'"), expect: ['1']},
          statements: [
            text`ALTER USER root@localhost IDENTIFIED VIA unix_socket OR mysql_native_password USING '${databasePassword(config, 'mysql-native')}'`,
          ],
        },
      },
    ]),
    insertion(
      'last',
      {id: 'adopt-accounts', title: t('MariaDB: drop obsolete accounts'), mode: 'parallel'},
      old.map(([user, host]) => ({
        on,
        title: t('drop the account {user}@{host}', {user: String(user), host: String(host)}),
        operation: {
          kind: 'sql',
          look: {query: count(`User='${user}' AND Host='${host}'`), expect: ['0']},
          statements: [[`DROP USER IF EXISTS '${user}'@'${host}'`]],
        },
      })),
    ),
  ];
}
