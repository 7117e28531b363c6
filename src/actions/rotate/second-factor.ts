// Rotates the key that encrypts the users' TOTP keys in the database. Its file holds both keys until no row needs the old one.

import {executablePath} from '../../base/core/executable-path.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, verifyCommand} from '../command-operations.ts';
import {inSequence, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {secondFactorKey} from '../secret-refs.ts';
import {servicesMark} from '../web/deploy-files.ts';
import {restartSteps} from '../web/deploy-units.ts';
import {secretsDirectory} from '../web/paths.ts';
import {newValue, type Rotation, stagedPath, stageValue} from './rotation.ts';
import {switchWebServices} from './web.ts';

const keyFile = `${secretsDirectory}/second_factor_key`;

export const secondFactorRotation: Rotation = {
  secrets: (config) => (controllersWith(config, 'web').length === 0 ? [] : [secondFactorKey]),
  services: ['web', 'mariadb'],
  interruption: () =>
    t(
      'Portal requests can fail during the run. After a restore of auth_db from an older backup, users need their recovery codes.',
    ),
  // This fails on a controller whose program is too old to read two keys.
  preconditions: ({config}) => reencrypt('rotate-second-factor-try', config),
  stages({config}) {
    const title = t('restart the web services with the new values');
    const prepend = idempotentProgram('rotate/prepend-key', 'apply', stagedPath('second-factor'), keyFile);
    return inSequence(
      stageFragment(
        'rotate-second-factor-accept',
        title,
        observersOf(config).flatMap((controller) => [
          stageValue(controller.hostname, 'second-factor', [newValue(secondFactorKey)]),
          {on: controller.hostname, title: t('write the new values'), operation: {...prepend, marks: [servicesMark]}},
          ...restartSteps(unassignedStage, controller),
        ]),
        {mode: 'rolling'},
      ),
      reencrypt('rotate-second-factor-rows', config),
      stageFragment(
        'rotate-second-factor-retire',
        title,
        observersOf(config).flatMap((controller) => switchWebServices(config, controller, [secondFactorKey])),
        {mode: 'rolling'},
      ),
    );
  },
};

/** Every controller takes a turn, because one that missed an earlier run may be the only one that has a row's key. */
function reencrypt(stage: string, config: ClusterConfig): PlanFragment {
  const title = t('encrypt the second factors with the newest key');
  const operation = verifyCommand([executablePath, 'administrator', 'reencrypt']);
  const steps = controllersWith(config, 'web').map(({hostname: on}) => ({on, title, operation, timeoutMs: 600_000}));
  return stageFragment(stage, title, steps, {mode: 'rolling'});
}
