// The backup scenario of `test`: one controller backs up all databases and restores them into a temporary server
// outside the Galera cluster.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {backupScript, backupTestDatabase} from '../mariadb/backup-files.ts';
import {check} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

const testBackupScript =
  '[ -x "$1" ] || { echo "$1 is not installed. Run hpcha-tui start --phase 2." >&2; exit 1; }; exec "$1" prove';

/** This runs on the last controller, because the first ones receive the writes. */
export function backupScenario(config: ClusterConfig): Scenario {
  const hosts = controllersWith(config, 'mariadb').map(({hostname}) => hostname);
  const on = hosts.at(-1);
  if (on === undefined) return emptyScenario;
  const prove = stage('backup', 'prove', t('back up and restore into a temporary server'));
  const clean = stage('backup', 'clean', t('delete the test row'));
  return {
    ...emptyScenario,
    stages: [prove, clean],
    steps: [
      testStep(prove, {
        on,
        title: t('back up all databases and restore them into a temporary server'),
        argv: ['sh', '-c', testBackupScript, 'hpcha-test-backup', backupScript],
        before: [check('galera-synced')],
        timeoutMs: 3_600_000,
      }),
      testStep(clean, {
        on,
        title: t('drop the test database'),
        argv: ['mariadb', '-e', `DROP DATABASE IF EXISTS ${backupTestDatabase}`],
        after: [check('verify-no-database', {database: backupTestDatabase, hosts})],
      }),
    ],
  };
}
