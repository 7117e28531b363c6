// reset-web-password: a user of the web services gets a new password for one use, told to whoever started the run and kept by nobody.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId, Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {never} from '../command-operations.ts';
import {check, step} from '../step.ts';
import {program} from './paths.ts';

export type ResetInput = {readonly user: string};

export const resetNeeds: readonly ProbeId[] = ['reach', 'mariadb', 'web'];

/** Made by whoever starts the run (src/runner/generated-secrets.ts); in the plan only this name. */
export const newPassword = 'once.web_password';

/** What Auth takes for a name (src/web/auth/user.ts); it begins with no dash, so it can be no flag. */
const userName = /^[a-z0-9][a-z0-9._@-]{0,63}$/;

export function isUserName(text: string): boolean {
  return userName.test(text);
}

/** Asked of one controller, whose database is shared by all. Refused where none has the web services and is seen. */
export function planResetPassword({snapshot, config, input: {user}}: ActionContext<ResetInput>): PlanResult {
  const on = whereToAsk(snapshot, config);
  if (on === undefined) return {kind: 'refusal', findings: [nowhere(user)]};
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
            argv: [program, 'administrator', 'reset', user],
            stdin: [{secret: newPassword}],
            // Each run gives another one: whoever lost the last cannot be helped by its still being there.
            unless: never,
          },
          after: [check('web-password-pending', {program, user})],
        }),
      ],
      mayLose: t(
        'Unsaved work of {user} in the portal. All sessions of this user are signed out, and the old password stops working.',
        {user},
      ),
      notes: [],
      decidedBy: {user, on},
    },
  };
}

/** One that was seen to have the services; its own database first: no other one's loss then touches it. */
function whereToAsk(snapshot: Snapshot, config: ClusterConfig): HostName | undefined {
  const able = controllersOf(config, 'web')
    .map(({hostname}) => hostname)
    .filter(
      (host) => readingOf(snapshot, 'reach', host).kind === 'seen' && readingOf(snapshot, 'web', host).kind === 'seen',
    );
  return able.find((host) => readingOf(snapshot, 'mariadb', host).kind === 'seen') ?? able[0];
}

function nowhere(user: string): Finding {
  return {
    code: 'WebPasswordNowhere',
    level: 'critical',
    where: 'cluster',
    service: 'web',
    params: {user},
    remedy: 'start',
  };
}
