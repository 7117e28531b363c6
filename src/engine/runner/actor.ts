// Identifies who starts a run: the local user, the user who invoked sudo, and the name of this host.

import {hostname, userInfo} from 'node:os';
import type {Actor} from '../../base/core/run-event.ts';

export function currentActor(env: Readonly<Record<string, string | undefined>>): Actor {
  const sudoUser = env['SUDO_USER'];
  return {user: userInfo().username, console: hostname(), ...(sudoUser === undefined ? {} : {sudoUser})};
}

export function actorText(actor: Actor): string {
  const sudoUser = actor.sudoUser === undefined ? '' : ` (${actor.sudoUser})`;
  return `${actor.user}${sudoUser}@${actor.console}`;
}
