// Rotates the password of the read-only account `hpcha_monitor` in MariaDB and Redis.

import {sentinelPort} from '../../base/core/ports.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hostnames} from '../hostnames.ts';
import {databaseAccounts} from '../mariadb/deploy-accounts.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {allHostsSupport} from '../platform.ts';
import {sentinelsAgree} from '../redis/deploy-sentinel.ts';
import {monitorUserOperation} from '../redis/monitor-user.ts';
import {monitorPassword} from '../secret-refs.ts';
import {changeAccounts} from './database.ts';
import {changeServers} from './redis.ts';
import {newValue, type Rotation, storeNewValues} from './rotation.ts';

const services = ['mariadb', 'redis'] as const;

export const monitorRotation: Rotation = {
  secrets: (config) => (services.some((each) => controllersWith(config, each).length > 0) ? [monitorPassword()] : []),
  services,
  interruption: () => t("Nothing. The site's own monitoring needs the new password if it uses hpcha_monitor."),
  stages({snapshot, config}) {
    const accounts = databaseAccounts(config).filter(({privileges}) => privileges.kind === 'monitor');
    const redisAccount = {user: 'hpcha_monitor', password: monitorPassword()};
    return inSequence(
      changeAccounts(config, accounts, 'accept'),
      changeServers(config, redisAccount, 'accept'),
      // A console that logs in without root reads the stored password for each connection.
      stageFragment('rotate-monitor', t('store the new values'), storeNewValues(config, [monitorPassword()])),
      changeSentinels(snapshot, config),
      changeAccounts(config, accounts, 'retire'),
      changeServers(config, redisAccount, 'retire'),
    );
  },
};

/** Open connections stay logged in. The steps always run, because a plan cannot contain the hash to look for. */
function changeSentinels(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const hosts = config.redis.mode === 'sentinel' ? hostnames(controllersWith(config, 'redis')) : [];
  const title = t('set {name} of the sentinel', {name: 'hpcha_monitor'});
  const {look, ...change} = monitorUserOperation(sentinelPort, newValue(monitorPassword()));
  const operation = {...change, look: {...look, matches: '(?!)'}};
  const after = [sentinelsAgree(config, hosts.length)];
  return stageFragment(
    'rotate-monitor-sentinels',
    title,
    hosts.filter((on) => allHostsSupport(snapshot, [on], 'sentinelUsers')).map((on) => ({on, title, operation, after})),
  );
}
