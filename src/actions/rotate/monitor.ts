// Rotates the password of the read-only account `hpcha_monitor` in MariaDB and Redis.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {databaseAccounts} from '../mariadb/deploy-accounts.ts';
import {inSequence, stageFragment} from '../plan-fragment.ts';
import {monitorPassword} from '../secret-refs.ts';
import {changeAccounts} from './database.ts';
import {changeServers} from './redis.ts';
import {type Rotation, storeNewValues} from './rotation.ts';

const services = ['mariadb', 'redis'] as const;

export const monitorRotation: Rotation = {
  secrets: (config) => (services.some((each) => controllersWith(config, each).length > 0) ? [monitorPassword()] : []),
  services,
  interruption: () => t("Nothing. The site's own monitoring needs the new password if it uses hpcha_monitor."),
  stages({config}) {
    const accounts = databaseAccounts(config).filter(({privileges}) => privileges.kind === 'monitor');
    const redisAccount = {user: 'hpcha_monitor', password: monitorPassword()};
    return inSequence(
      changeAccounts(config, accounts, 'accept'),
      changeServers(config, redisAccount, 'accept'),
      // A console that logs in without root reads the stored password for each connection.
      stageFragment('rotate-monitor', t('store the new values'), storeNewValues(config, [monitorPassword()])),
      changeAccounts(config, accounts, 'retire'),
      changeServers(config, redisAccount, 'retire'),
    );
  },
};
