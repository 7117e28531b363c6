// The step that creates, disables and deletes the portal users of the configuration's people.

import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {isActive} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {step} from '../step.ts';
import {administrationHost} from '../web/first-administrator.ts';

/** Followed by a user's name. The password is shown only if the step reports that it has used it. */
export const portalPasswordPrefix = 'once.portal_user.';

export function portalUserSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = administrationHost(config);
  const people = config.users ?? [];
  if (on === undefined || people.length === 0) return [];
  const wanted = people.map(({name, state = 'active', portal = ''}) => [name, state, portal].join(':')).join();
  const stdin = people
    .filter((person) => isActive(person) && person.portal !== undefined)
    .flatMap(({name}) => [`${name} `, {secret: `${portalPasswordPrefix}${name}`}, '\n']);
  return [
    step({
      stage,
      on,
      title: t('create, disable and delete portal users'),
      operation: {
        kind: 'exec',
        argv: [executablePath, 'administrator', 'apply-people', wanted],
        stdin: ['\n', ...stdin],
        unless: exitsZero([executablePath, 'administrator', 'check-people', wanted]),
      },
    }),
  ];
}
