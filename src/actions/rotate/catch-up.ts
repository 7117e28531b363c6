// Rotates the ssh keys with which the controllers bring other hosts up to date.

import {t} from '../../base/text/phrases.ts';
import {stageFragment} from '../plan-fragment.ts';
import {plannedHosts} from '../platform.ts';
import {catchesUp, catchUpKeys, sshFiles} from '../revisions/deploy-catch-up.ts';
import {type Rotation, writeNewValues} from './rotation.ts';

const keys = Object.values(catchUpKeys);

export const catchUpRotation: Rotation = {
  secrets: (config) => (catchesUp(config) ? keys : []),
  services: [],
  includesNodes: true,
  interruption: () => t('Nothing. A node that is down now keeps the old keys until the next setup.'),
  stages: ({snapshot, config, wholeConfig}) =>
    stageFragment(
      'rotate-catch-up',
      t('write the new values'),
      plannedHosts(snapshot, config).flatMap((host) =>
        writeNewValues(host.hostname, sshFiles(host, wholeConfig), keys),
      ),
    ),
};
