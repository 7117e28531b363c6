// Creates the portal's first administrator, once, with a password that only the operator sees.

import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {step} from '../step.ts';

/**
 * The one-time password is never stored. The process that starts the run generates it, and shows it if the step made a
 * change.
 */
export const firstPasswordSecret = 'once.web_administrator';
export const administratorStep = t('create the first administrator');

/** The controller that changes the portal's users. It has a database node of its own if any does. */
export function administrationHost(config: ClusterConfig): HostName | undefined {
  const controllers = controllersWith(config, 'web');
  return (controllers.find(({services}) => services.mariadb) ?? controllers[0])?.hostname;
}

/** The executable creates the tables of auth_db and, if there is no administrator yet, the first one. */
export function administratorSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = administrationHost(config);
  if (on === undefined) return [];
  return [
    step({
      stage,
      on,
      title: administratorStep,
      operation: {
        kind: 'exec',
        argv: [executablePath, 'administrator', 'first'],
        stdin: [{secret: firstPasswordSecret}],
        unless: {argv: [executablePath, 'administrator', 'exists'], expect: {kind: 'exit', codes: [0]}},
      },
    }),
  ];
}
