// The first and the last stage of an adoption, which run on every host.

import {adoptionDirectory} from '../../base/core/facts/inventory.ts';
import {t} from '../../base/text/phrases.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {type Adoption, adoptOnce, adoptProgram, runUnless} from './adoption.ts';

const archivedPaths = [
  'fstab',
  'hosts',
  'keepalived',
  'mysql',
  'nginx',
  'redis',
  'slurm',
  'chrony',
  'systemd/system',
].map((name) => `/etc/${name}`);

export function beginAdoption({config, inventories}: Adoption): PlanFragment {
  const paths = new Set([...archivedPaths, slurmPaths(config).etc]);
  return stageFragment(
    'adopt-begin',
    t('back up the existing configuration'),
    [...inventories.keys()].flatMap((on) => [
      {
        on,
        title: t('archive the configuration files'),
        operation: adoptOnce('begun', adoptProgram('begin', adoptionDirectory, ...paths)),
      },
      {
        on,
        title: t('disable APT sources whose directory is missing'),
        operation: runUnless(adoptProgram('dead-sources', 'mend'), adoptProgram('dead-sources', 'look')),
      },
    ]),
  );
}

export function finishAdoption({inventories}: Adoption): PlanFragment {
  const title = t('mark the adoption as complete');
  return stageFragment(
    'adopt-end',
    title,
    [...inventories.keys()].map((on) => ({on, title, operation: adoptOnce('ended', ['true'])})),
  );
}
