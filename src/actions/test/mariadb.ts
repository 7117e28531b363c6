// The MariaDB scenario of `test`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

const database = 'hpcha_test';

/** Creates a database on one node, then writes a row on each node and reads it on all. */
export function mariadbScenario(config: ClusterConfig): Scenario {
  const hosts = controllersWith(config, 'mariadb').map(({hostname}) => hostname);
  const [first] = hosts;
  if (first === undefined) return emptyScenario;
  const prove = stage('mariadb', 'prove', t('create a database on one node'));
  const see = stage('mariadb', 'see', t('write a row on each node and read it on all'));
  const clean = stage('mariadb', 'clean', t('drop the test database'));
  const create =
    `CREATE DATABASE IF NOT EXISTS ${database};` +
    ` CREATE TABLE IF NOT EXISTS ${database}.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;`;
  return {
    ...emptyScenario,
    stages: [prove, see, clean],
    steps: [
      testStep(prove, {on: first, title: t('create the test database and table'), argv: ['mariadb', '-e', create]}),
      ...hosts.map((on, id) =>
        testStep(see, {
          on,
          title: t('write a row on {host} and read it on every node', {host: on}),
          argv: ['mariadb', '-e', `REPLACE INTO ${database}.proof VALUES (${id}, UUID())`],
          after: [check('verify-same-row', {hosts, database, id})],
        }),
      ),
      testStep(clean, {
        on: first,
        title: t('drop the test database'),
        argv: ['mariadb', '-e', `DROP DATABASE IF EXISTS ${database}`],
        after: [check('verify-no-database', {database, hosts})],
      }),
    ],
  };
}
