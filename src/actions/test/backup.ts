// The backup scenario of `test`: one controller backs up all databases and restores them into a temporary server
// outside the Galera cluster.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {t} from '../../text/phrases.ts';
import {backupProgram, backupProof} from '../mariadb/backup.ts';
import {check} from '../step.ts';
import {act, nothing, type Scenario, stage} from './scenario.ts';

const run = '[ -x "$1" ] || { echo "$1 is not there: hpcha-tui start --phase 2" >&2; exit 1; }; exec "$1" prove';

/** A copy that nobody has brought back is a hope. The last controller does it: the writers are on the first ones. */
export function backupScenario(config: ClusterConfig): Scenario {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const on = hosts.at(-1);
  if (on === undefined) return nothing;
  const prove = stage('backup', 'prove', t('back up and restore into a temporary server'));
  const clean = stage('backup', 'clean', t('delete the test row'));
  return {
    ...nothing,
    stages: [prove, clean],
    steps: [
      act(prove, {
        on,
        title: t('back up all databases and restore them into a temporary server'),
        argv: ['sh', '-c', run, 'hpcha-test-backup', backupProgram],
        before: [check('galera-synced')],
        timeoutMs: 3_600_000,
      }),
      act(clean, {
        on,
        title: t('drop the test database'),
        argv: ['mariadb', '-e', `DROP DATABASE IF EXISTS ${backupProof}`],
        after: [check('verify-no-database', {database: backupProof, hosts})],
      }),
    ],
  };
}
