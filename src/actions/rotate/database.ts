// Rotates the passwords of the MariaDB accounts. An account accepts both passwords until its clients have the new one.

import type {SecretRef} from '../../base/core/secret.ts';
import {lastWrittenDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, runAlways, shellProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type Account, databaseAccounts} from '../mariadb/deploy-accounts.ts';
import {recoveryKey} from '../mariadb/deploy-recovery.ts';
import {dumpPasswordFile} from '../mariadb/dump-password.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {authPassword, databasePassword, galeraRecoveryKey, slurmDatabasePassword} from '../secret-refs.ts';
import {accountingRestarts} from '../slurm/deploy-daemons.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {newValue, type Rotation, replaceLine, stagedPath, stageValue, writeNewValues} from './rotation.ts';
import {switchWebServices} from './web.ts';

/** The first host makes the change. The others only find that Galera has replicated it. */
export function changeAccounts(
  config: ClusterConfig,
  accounts: readonly Account[],
  change: 'accept' | 'retire',
): PlanFragment {
  const title =
    change === 'accept' ? t('MariaDB: accept the old and the new password') : t('MariaDB: remove the old password');
  const steps = hostnames(controllersWith(config, 'mariadb')).flatMap((on) =>
    accounts.flatMap(({user, password, privileges}) => {
      const name = `mariadb-${user}`;
      const users = privileges.kind === 'all' ? [user, 'root'] : [user];
      return [
        ...(change === 'accept' ? [stageValue(on, name, [newValue(password)])] : []),
        {
          on,
          title: t('change the account {account}', {account: user}),
          operation: idempotentProgram('rotate/mariadb-password', 'apply', change, stagedPath(name), ...users),
          before: [check('galera-primary')],
        },
      ];
    }),
  );
  return stageFragment(`rotate-mariadb-${change}`, title, steps, {mode: 'rolling'});
}

function accountsOf(config: ClusterConfig): readonly Account[] {
  return databaseAccounts(config).filter(({privileges}) => privileges.kind !== 'monitor');
}

/** A client that logged in with a leaked password must not stay connected. All others reconnect. */
function disconnectClients(config: ClusterConfig): PlanFragment {
  const title = t('close the connections that may have used the old password');
  const close = runAlways(shellProgram('rotate/mariadb-disconnect', ...accountsOf(config).map(({user}) => user)));
  const steps = hostnames(controllersWith(config, 'mariadb')).map((on) => ({on, title, ...close}));
  return stageFragment('rotate-mariadb-disconnect', title, steps, {mode: 'rolling'});
}

function recoveryKeys({database}: ClusterConfig): readonly SecretRef[] {
  return database.auto_recovery ? [galeraRecoveryKey] : [];
}

function switchAccounting(config: ClusterConfig): PlanFragment {
  const steps = hostnames(accountingHosts(config)).flatMap((on) =>
    replaceLine(on, 'slurmdbd', {
      prefix: 'StoragePass=',
      rest: [newValue(slurmDatabasePassword(config))],
      paths: [`${slurmPaths(config).etc}/slurmdbd.conf`, `${lastWrittenDirectory}/slurmdbd.conf`],
      mark: 'slurmdbd',
    }),
  );
  return inSequence(
    stageFragment('rotate-slurmdbd', t('give slurmdbd the new password'), steps),
    stageFragment('rotate-slurmdbd-restart', t('restart slurmdbd'), accountingRestarts(config), {mode: 'rolling'}),
  );
}

export const databaseRotation: Rotation = {
  secrets: (config) =>
    controllersWith(config, 'mariadb').length === 0
      ? []
      : [...accountsOf(config).map(({password}) => password), ...recoveryKeys(config)],
  services: ['mariadb', 'slurm', 'web'],
  interruption: () =>
    t(
      "Nothing. slurmdbd and the web services restart on one controller at a time, so sacct can fail for a few seconds. The site's own programs that use these accounts are disconnected, and need the new passwords.",
    ),
  stages: ({config}) =>
    inSequence(
      changeAccounts(config, accountsOf(config), 'accept'),
      switchAccounting(config),
      stageFragment(
        'rotate-web',
        t('restart the web services with the new values'),
        config.nodes.controllers.flatMap((each) => switchWebServices(config, each, [authPassword(config)])),
        {mode: 'rolling'},
      ),
      stageFragment(
        'rotate-galera-recovery',
        t('replace the key of the automatic Galera recovery'),
        hostnames(config.nodes.controllers).flatMap((on) => writeNewValues(on, [recoveryKey], recoveryKeys(config))),
      ),
      stageFragment(
        'rotate-dump-password',
        t('write the password of the dumps'),
        hostnames(controllersWith(config, 'mariadb')).flatMap((on) =>
          writeNewValues(on, [dumpPasswordFile(config)], [databasePassword(config)]),
        ),
      ),
      changeAccounts(config, accountsOf(config), 'retire'),
      disconnectClients(config),
    ),
};
