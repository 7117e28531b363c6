// Plans `reset-web-password`. A portal user gets a one-time password, which is shown to the operator and never stored.

import {executablePath} from '../../base/core/executable-path.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId, Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {neverSkip} from '../command-operations.ts';
import {check, step} from '../step.ts';

export type ResetInput = {readonly user: string};

export const resetNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'web'];

/** The process that starts the run generates the password. The plan contains only this name. */
export const newPasswordSecret = 'once.web_password';

/** Runs on one controller, because all share the database. Refuses if no reachable controller has the web services. */
export function planResetPassword({snapshot, config, input: {user}}: ActionContext<ResetInput>): PlanResult {
  const on = chooseHost(snapshot, config);
  if (on === undefined) return {kind: 'refusal', findings: [noHostAvailable(user)]};
  const stage = {
    id: 'reset-web-password',
    title: t('issue a one-time password for {user}', {user}),
    mode: 'parallel',
  } as const;
  return {
    kind: 'plan',
    plan: {
      action: 'reset-web-password',
      title: t('reset the portal password of {user}', {user}),
      danger: 'disruptive',
      target: user,
      stages: [stage],
      steps: [
        step({
          stage: stage.id,
          on,
          title: t('set the one-time password of {user}', {user}),
          operation: {
            kind: 'exec',
            argv: [executablePath, 'administrator', 'reset', user],
            stdin: [{secret: newPasswordSecret}],
            // Every run sets a new password, because an operator who lost the last one needs another.
            unless: neverSkip,
          },
          after: [check('web-password-pending', {program: executablePath, user})],
        }),
      ],
      mayLose: t(
        'Unsaved work of {user} in the portal. All sessions of this user are signed out, and the old password and the second factor stop working.',
        {user},
      ),
      notes: [],
      decidedBy: {user, on},
    },
  };
}

/**
 * Prefers a controller with its own database node, so that the failure of another controller cannot affect the reset.
 */
function chooseHost(snapshot: Snapshot, config: ClusterConfig): HostName | undefined {
  const candidates = controllersWith(config, 'web')
    .map(({hostname}) => hostname)
    .filter(
      (host) => readingOf(snapshot, 'reach', host).kind === 'seen' && readingOf(snapshot, 'web', host).kind === 'seen',
    );
  return candidates.find((host) => readingOf(snapshot, 'mariadb', host).kind === 'seen') ?? candidates[0];
}

function noHostAvailable(user: string): Finding {
  return {
    code: 'WebPasswordNowhere',
    level: 'critical',
    where: 'cluster',
    service: 'web',
    params: {user},
    remedy: 'start',
  };
}
