// Auth's routes with which users set up, replace and turn off their own second factor.
//
// The setup is authorized by the credentials and not by a session. A user whose role requires a second factor therefore
// has no token of any kind until the setup is finished.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {Secret} from '../../../base/core/secret.ts';
import type {WebApp} from '../../app/web-app.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {checkOrigin} from '../../session/cookies.ts';
import {callerOf} from '../../session/gate.ts';
import type {AuthDeps} from '../auth-deps.ts';
import {beginSession, inRedis} from '../browser-session.ts';
import {asConfirmation, checkCredentials} from '../check-password.ts';
import {pamObjection} from '../pam/pam-role.ts';
import {codeSchema, costly, credentialsSchema, logSignIn, sessionSchema} from '../session-routes.ts';
import {isPamUser, type User} from '../user.ts';
import {recordChange} from '../user-history.ts';
import {decryptTicket, encryptKey, encryptTicket} from './encryption.ts';
import {requiresSecondFactor} from './factor.ts';
import {newRecoveryCode, recoveryHash} from './recovery-codes.ts';
import {checkSetupCode} from './setup-code.ts';
import {newTotpKey, totpStep, totpUri} from './totp.ts';

const recoveryCodeCount = 10;

const setupSchema = z.object({
  key: z.string(),
  uri: z.string(),
  recoveryCodes: z.array(z.string()),
  ticket: z.string(),
});
const confirmationSchema = z.strictObject({ticket: z.string().max(4096), code: codeSchema});
const statusSchema = z.object({
  /** False for a user who has no password, because the identity provider handles the whole sign-in. */
  available: z.boolean(),
  enabled: z.boolean(),
  required: z.boolean(),
  recoveryCodesLeft: z.int(),
});

export function addSecondFactorRoutes(app: WebApp, deps: AuthDeps): void {
  const onRequest = async (request: FastifyRequest): Promise<void> =>
    checkOrigin(request.headers.origin, deps.context.settings.origins);
  app.post(
    '/second-factor/start',
    {onRequest, config: costly, schema: {body: credentialsSchema, response: {200: setupSchema}}},
    async (request) => {
      const given = {...request.body, address: request.ip};
      const {user, hasSecondFactor} = await asConfirmation(checkCredentials(deps, given));
      if (!hasSecondFactor && requiresSecondFactor(deps.context.settings, user.role))
        await checkSetupCode(deps.context, user, given.code);
      return startSetup(deps, user);
    },
  );
  app.post(
    '/second-factor/confirm',
    {onRequest, config: costly, schema: {body: confirmationSchema, response: {200: sessionSchema}}},
    async (request, reply) => confirmSetup(deps, request.body, request, reply),
  );
  addSessionHolderRoutes(app, deps);
}

function addSessionHolderRoutes(app: WebApp, deps: AuthDeps): void {
  const {gate, settings} = deps.context;
  app.get('/second-factor', {onRequest: gate.requireUser, schema: {response: {200: statusSchema}}}, async (request) => {
    const user = await deps.users.byId(callerOf(request).claims.sub);
    if (user === undefined) throw new WebRefusal('session-ended');
    const factor = await deps.secondFactors.read(user.id);
    return {
      available: user.passwordHash !== null || isPamUser(user),
      enabled: factor !== undefined,
      required: requiresSecondFactor(settings, user.role),
      recoveryCodesLeft: factor?.recoveryHashes.length ?? 0,
    };
  });
  app.post(
    '/second-factor/remove',
    {
      onRequest: gate.requireUser,
      config: costly,
      schema: {body: credentialsSchema.omit({name: true}), response: {204: z.null()}},
    },
    async (request, reply) => {
      const {name, role} = callerOf(request).claims;
      if (requiresSecondFactor(settings, role)) throw new WebRefusal('second-factor-mandatory', {role});
      const {user} = await asConfirmation(checkCredentials(deps, {...request.body, name, address: request.ip}));
      await deps.secondFactors.remove(user.id);
      await recordChange(deps, 'second-factor-removed', {user: user.name, by: user.name, from: request.ip});
      return reply.status(204).send();
    },
  );
}

/** Nothing is stored yet, so an abandoned setup leaves the previous factor in place. */
async function startSetup({context}: AuthDeps, {id: userId, epoch, name}: User) {
  const key = newTotpKey();
  const codes = Array.from({length: recoveryCodeCount}, newRecoveryCode);
  return {
    key: key.reveal(),
    uri: totpUri(key, context.settings.cluster, name),
    recoveryCodes: codes.map((code) => code.reveal()),
    ticket: await encryptTicket(context, {userId, epoch, key, recoveryHashes: codes.map(recoveryHash)}),
  };
}

/** Revokes the user's other sessions, which were started without this factor. */
async function confirmSetup(
  deps: AuthDeps,
  given: {readonly ticket: string; readonly code: Secret},
  request: FastifyRequest,
  reply: FastifyReply,
) {
  const {context} = deps;
  const ticket = await decryptTicket(context, given.ticket);
  const before = ticket === undefined ? undefined : await deps.users.byId(ticket.userId);
  // A new password, a change of role and disabling the user all increment the epoch, and so void the ticket.
  if (ticket === undefined || before?.epoch !== ticket.epoch) throw new WebRefusal('second-factor-setup-expired');
  const lastStep = totpStep(ticket.key, given.code, context.now());
  if (lastStep === undefined) throw new WebRefusal('second-factor-wrong');
  if ((await pamObjection(deps, before, request.ip)) !== undefined) throw new WebRefusal('second-factor-setup-expired');
  const encryptedKey = await encryptKey(context, before.id, ticket.key);
  const factor = {encryptedKey, lastStep, recoveryHashes: ticket.recoveryHashes, failures: 0};
  if (!(await deps.secondFactors.enrol(before.id, ticket.epoch, factor)))
    throw new WebRefusal('second-factor-setup-expired');
  const user = {...before, epoch: ticket.epoch + 1};
  await recordChange(deps, 'second-factor-set', {user: user.name, by: user.name, from: request.ip});
  await inRedis(() => deps.sessions.raiseEpoch(user.id, user.epoch));
  logSignIn(deps, user, request, isPamUser(user) ? 'pam' : 'password');
  return beginSession(deps, user, request, reply);
}
