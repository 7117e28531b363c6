// Decides which role a Unix account has now, from the response of the PAM helper.

import {unixNamePattern} from '../../../base/core/unix-name.ts';
import type {Role} from '../../../base/core/web/accounts.ts';
import {errorFields} from '../../app/web-log.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import type {AuthDeps} from '../auth-deps.ts';
import {highestRole} from '../group-roles.ts';
import {isPamUser, type User, userNameSchema} from '../user.ts';
import type {PamRequest} from './helper-client.ts';

export type PamDecision = {readonly role: Role} | {readonly why: string};

/** Rejects with `pam-unavailable` if the helper does not respond. */
export async function pamRole({pam, context}: AuthDeps, request: PamRequest): Promise<PamDecision> {
  const {pam: settings, node} = context.settings;
  if (settings === undefined) return {why: 'web.pam is not configured'};
  if (!unixNamePattern.test(request.name) || !userNameSchema.safeParse(request.name).success)
    return {why: 'invalid account name'};
  const response = await pam.check(request).catch((cause: unknown) => {
    context.log('error', 'pam-unavailable', errorFields(cause));
    throw new WebRefusal('pam-unavailable', {node}, {retryAfterSeconds: 3, cause});
  });
  if (response.kind === 'refused') return {why: response.why};
  const role = highestRole(settings.roles, response.groups);
  return role === undefined ? {why: 'it is in no group of web.pam.roles'} : {role};
}

/** Resolves to the reason why a PAM user may no longer act in the stored role, or to undefined. */
export async function pamObjection(deps: AuthDeps, user: User, address: string): Promise<string | undefined> {
  if (!isPamUser(user)) return undefined;
  const decision = await pamRole(deps, {name: user.name, address});
  if ('why' in decision) return decision.why;
  return decision.role === user.role ? undefined : `its groups now give the role ${decision.role}`;
}
