// What each service needs beyond setup's own steps when somebody else has built it.

import {takeoverFolder} from '../../core/facts/host.ts';
import {hostsAtOnce} from '../../core/many.ts';
import {t} from '../../text/phrases.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {volume} from './glusterfs.ts';
import {address} from './keepalived.ts';
import {database} from './mariadb.ts';
import {redis} from './redis.ts';
import {slurm} from './slurm.ts';
import {type Insertion, insertion, once, program, type Takeover, unlessWell} from './takeover.ts';
import {web} from './web.ts';

const settings = ['fstab', 'hosts', 'keepalived', 'mysql', 'nginx', 'redis', 'slurm', 'chrony', 'systemd/system'].map(
  (name) => `/etc/${name}`,
);

/** In the order in which they run where two come before the same stage. */
export function insertionsOf(takeover: Takeover): readonly Insertion[] {
  const hosts = [...takeover.inventories.keys()];
  return [
    insertion(
      'first',
      {id: 'adopt-begin', title: t('back up the existing configuration'), mode: 'parallel', atOnce: hostsAtOnce},
      hosts.flatMap((on) => [
        {
          on,
          title: t('archive the configuration files'),
          operation: once(
            'begun',
            program('begin', takeoverFolder, ...new Set([...settings, slurmPaths(takeover.config).etc])),
          ),
        },
        {
          on,
          title: t('disable APT sources whose directory is missing'),
          operation: unlessWell(program('dead-sources', 'mend'), program('dead-sources', 'look')),
        },
      ]),
    ),
    ...[database, volume, address, redis, slurm, web].flatMap((part) => part(takeover)),
    insertion(
      'last',
      {id: 'adopt-end', title: t('mark the adoption as complete'), mode: 'parallel', atOnce: hostsAtOnce},
      hosts.map((on) => ({on, title: t('mark the adoption as complete'), operation: once('ended', ['true'])})),
    ),
  ];
}
