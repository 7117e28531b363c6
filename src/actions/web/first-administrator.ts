// Creates the portal's first administrator, once, with a password that only the operator sees.

import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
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

/** The executable creates the tables of auth_db and, if there is no administrator yet, the first one. */
export function administratorSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const host =
    controllersWith(config, 'web').find(({services}) => services.mariadb) ?? controllersWith(config, 'web')[0];
  if (host === undefined) return [];
  return [
    step({
      stage,
      on: host.hostname,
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
