// Starts a service that mounts file systems again after a failure. The volume and the site's mounts each have one.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {check} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';

/** `name` is the unit without `.service`, and also the restart mark of its files. */
export function runRemountService(stage: string, on: HostName, name: string): readonly Step[] {
  const unit = `${name}.service`;
  return startOrRestartSteps(
    stage,
    on,
    {unit, mark: name},
    {
      start: {title: t('start the remount service'), after: [check('unit-active', {unit})]},
      restart: {title: t('restart the remount service if it changed')},
    },
  );
}
