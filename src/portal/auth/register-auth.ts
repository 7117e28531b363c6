// The Auth service: sign-in, sessions and user administration.

import {randomBytes} from 'node:crypto';
import {Secret} from '../../base/core/secret.ts';
import type {RegisterService, WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {redisAttempts} from './attempts.ts';
import type {AuthDeps} from './auth-deps.ts';
import {databaseAddress, ensureSchema, openGalera} from './database.ts';
import {addOidcRoutes} from './oidc.ts';
import {pamHelper} from './pam/helper-client.ts';
import {makePasswords} from './passwords.ts';
import {addSecondFactorRoutes} from './second-factor/routes.ts';
import {sqlSecondFactors} from './second-factor/sql-store.ts';
import {addSessionRoutes} from './session-routes.ts';
import {redisSessionStore} from './session-store.ts';
import {sqlUserStore} from './sql-user-store.ts';
import {makeSignToken, refreshTokens} from './tokens.ts';
import {unixAccounts} from './unix-accounts.ts';
import {sqlUserHistory} from './user-history.ts';
import {addUserRoutes} from './user-routes.ts';

/** Everything outside this process, which tests replace. */
export type AuthStores = Pick<
  AuthDeps,
  'users' | 'history' | 'sessions' | 'attempts' | 'accounts' | 'passwords' | 'pam' | 'secondFactors'
>;

export const registerAuth: RegisterService = async (app, context) => {
  const {stores, end} = await openStores(context);
  app.addHook('onClose', end);
  await registerAuthWith(stores)(app, context);
};

/**
 * Registers Auth with the given stores. Rejects with `config` if a credential is missing or the seed does not match the
 * settings.
 */
export function registerAuthWith(stores: AuthStores): RegisterService {
  return async (app, context) => {
    const {settings, now, credential, health} = context;
    const deps: AuthDeps = {
      ...stores,
      context,
      sign: makeSignToken(await credential('jwt_seed'), settings, now),
      refresh: refreshTokens(await credential('session_key'), settings.cluster),
      nobody: await stores.passwords.hash(new Secret(randomBytes(24).toString('base64'))),
    };
    health.add('database', {essential: true, check: stores.users.ping});
    health.add('redis', {essential: true, check: stores.sessions.ping});
    addSessionRoutes(app, deps);
    addSecondFactorRoutes(app, deps);
    addUserRoutes(app, deps);
    if (settings.saml === undefined) await addOidcRoutes(app, deps);
    else await (await import('./saml.ts')).addSamlRoutes(app, deps, settings.saml);
  };
}

async function openStores(
  context: WebContext,
): Promise<{readonly stores: AuthStores; readonly end: () => Promise<void>}> {
  const {settings, redis, credential, log, now} = context;
  // Fail at startup, not at the first sign-in: a unit without its credential is a deployment error.
  redis();
  const galera = openGalera(await databaseAddress(settings, credential, log), log, now);
  // The service must start while the database is down. Its health check reports that until the database is back.
  ensureSchema(galera).catch((error: unknown) => log('warning', 'schema-not-checked', errorFields(error)));
  return {
    stores: {
      users: sqlUserStore(galera),
      history: sqlUserHistory(galera),
      sessions: redisSessionStore(redis),
      attempts: redisAttempts(redis),
      accounts: unixAccounts,
      passwords: makePasswords(),
      pam: pamHelper(),
      secondFactors: sqlSecondFactors(galera),
    },
    end: galera.end,
  };
}
