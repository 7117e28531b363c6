// `administrator check-people` and `apply-people`, with which `setup` makes the portal users match its people.

import {text} from 'node:stream/consumers';
import * as z from 'zod';
import {newPasswordsPrefix, personStates} from '../../base/core/people.ts';
import {Secret} from '../../base/core/secret.ts';
import {roles} from '../../base/core/web/accounts.ts';
import {makeWebLog} from '../app/web-log.ts';
import {serviceRedis, waitForRedis} from '../redis.ts';
import {loadWebSettings, readCredentialsFrom, type WebSettings} from '../settings.ts';
import {type AdministratorIo, secretsFolder, withDatabase} from './admin-context.ts';
import {hashPassword} from './passwords.ts';
import {type PeopleChange, peopleChanges, setupActor, type WantedPerson} from './people-changes.ts';
import {succeeds} from './provider-user.ts';
import type {SecondFactorStore} from './second-factor/factor.ts';
import {sqlSecondFactors} from './second-factor/sql-store.ts';
import {redisSessionStore, type SessionStore} from './session-store.ts';
import {sqlUserStore} from './sql-user-store.ts';
import type {UserStore} from './user.ts';
import {sqlUserHistory, type UserEvent, type UserHistory, type UserRecord} from './user-history.ts';

type Stores = {readonly users: UserStore; readonly history: UserHistory};

export type PeopleDeps = Stores & {
  readonly secondFactors: Pick<SecondFactorStore, 'remove'>;
  readonly sessions: Pick<SessionStore, 'raiseEpoch'>;
  /** Resolves to null for a user who signs in through the identity provider. */
  readonly passwordHashOf: (name: string) => Promise<string | null>;
  readonly now: () => number;
};

const everything = 1_000_000;
const wantedSchema = z
  .tuple([z.string(), z.enum(personStates), z.enum(['', ...roles])])
  .transform(([name, state, role]): WantedPerson => ({name, state, role: role === '' ? undefined : role}));

/** `wanted` is a list of `NAME:STATE:ROLE` with commas. */
export async function pendingChanges(
  {users, history}: Stores,
  {oidc, saml, pam, groups}: Pick<WebSettings, 'oidc' | 'saml' | 'pam' | 'groups'>,
  wanted: string,
): Promise<readonly PeopleChange[]> {
  return peopleChanges(
    wanted.split(',').map((each) => wantedSchema.parse(each.split(':'))),
    {
      users: await users.list({after: '', query: '', limit: everything}),
      history: await history.list({text: 'user-', limit: everything}),
      hasExternalSignIn: oidc !== null || saml !== undefined || pam !== undefined,
      hasGroupRoles: Object.keys(groups?.roles ?? {}).length > 0,
    },
  );
}

/**
 * A problem with one user does not keep the access of another from ending. It does stop the additions, because the
 * passwords of a failed step are not shown.
 */
export async function applyChanges(deps: PeopleDeps, changes: readonly PeopleChange[]) {
  const problems: string[] = [];
  for (const each of changes) {
    if (each.kind === 'conflict')
      problems.push(`the portal user ${each.name} is not bound to the Unix account ${each.name}: bind or delete it`);
    else if (each.kind === 'reserve') await reserve(deps, each.name);
    else if (each.kind !== 'add' && !(await succeeds(alter(deps, each), 'last-admin')))
      problems.push(`${each.user.name} is the last administrator of the portal: appoint another one first`);
  }
  const withPassword: string[] = [];
  for (const {name, role} of problems.length > 0 ? [] : changes.filter((each) => each.kind === 'add')) {
    const hash = await deps.passwordHashOf(name);
    await deps.users.add({name, displayName: '', role, unix: name}, hash, hash !== null);
    await record(deps, 'user-added', name, {role, unix: name});
    if (hash !== null) withPassword.push(name);
  }
  return {problems, withPassword};
}

async function reserve(deps: PeopleDeps, name: string): Promise<void> {
  const id = await deps.users.add({name, displayName: '', role: 'user', unix: name}, null, false);
  await deps.users.change(id, {disabled: true});
  await record(deps, 'user-added', name, {role: 'user', unix: name, disabled: true});
}

async function alter(deps: PeopleDeps, wanted: Extract<PeopleChange, {user: unknown}>): Promise<void> {
  const {id, name} = wanted.user;
  const isRemoval = wanted.kind === 'remove';
  const user = await (isRemoval ? deps.users.remove(id) : deps.users.change(id, wanted.change));
  if (user === undefined) return;
  await record(deps, isRemoval ? 'user-removed' : 'user-changed', name, isRemoval ? {} : wanted.change);
  await deps.sessions.raiseEpoch(id, user.epoch + (isRemoval ? 1 : 0));
  if (isRemoval) await deps.secondFactors.remove(id);
}

function record({history, now}: PeopleDeps, event: UserEvent, user: string, details: UserRecord['details']) {
  return history.add({at: now(), event, user, by: setupActor, details});
}

/** Resolves to 0 if nothing needs to change. */
export async function checkPeople(settingsFile: string, wanted: string, io: AdministratorIo): Promise<number> {
  const settings = await loadWebSettings(settingsFile);
  return withDatabase(settingsFile, io, async (galera) => {
    const stores = {users: sqlUserStore(galera), history: sqlUserHistory(galera)};
    return (await pendingChanges(stores, settings, wanted)).length === 0 ? 0 : 1;
  });
}

/** Each line of stdin is a name and the one-time password to use if that user is created. */
export async function applyPeople(settingsFile: string, wanted: string, io: AdministratorIo): Promise<number> {
  const lines = [...(await text(process.stdin)).matchAll(/^(\S+) (\S+)$/gm)];
  const passwords = new Map(lines.map(([, name, password = '']) => [name, new Secret(password)]));
  const settings = await loadWebSettings(settingsFile);
  const hasProvider = settings.oidc !== null || settings.saml !== undefined;
  const passwordHashOf = async (name: string): Promise<string | null> => {
    const password = passwords.get(name);
    return hasProvider || password === undefined ? null : hashPassword(password);
  };
  const log = makeWebLog(io.stderr, {service: 'administrator', node: settings.node, now: Date.now});
  const redis = await serviceRedis(settings.redis, readCredentialsFrom(secretsFolder), log);
  try {
    await waitForRedis(redis.open);
    return await withDatabase(settingsFile, io, async (galera) => {
      const deps = {
        ...{users: sqlUserStore(galera), history: sqlUserHistory(galera), secondFactors: sqlSecondFactors(galera)},
        ...{sessions: redisSessionStore(redis.open), passwordHashOf, now: Date.now},
      };
      const {problems, withPassword} = await applyChanges(deps, await pendingChanges(deps, settings, wanted));
      for (const problem of problems) io.stderr(`${problem}\n`);
      // The run log keeps 300 characters of each of the last lines.
      for (const names of withPassword.join(' ').match(/\S.{0,270}(?= |$)/g) ?? [])
        io.stderr(`${newPasswordsPrefix}${names}\n`);
      return problems.length === 0 ? 0 : 1;
    });
  } finally {
    redis.end();
  }
}
