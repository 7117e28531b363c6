// Starts a service that mounts file systems again after a failure. The volume and the site's mounts each have one.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {check, step} from '../step.ts';

/** `name` is the unit without `.service`, and also the restart mark of its files. */
export function runRemountService(stage: string, on: HostName, name: string): readonly Step[] {
  const unit = `${name}.service`;
  return [
    step({
      stage,
      on,
      title: t('start the remount service'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [name]},
      after: [check('unit-active', {unit})],
    }),
    step({
      stage,
      on,
      title: t('restart the remount service if it changed'),
      operation: {kind: 'restart', unit, mark: name, how: 'restart'},
    }),
  ];
}
