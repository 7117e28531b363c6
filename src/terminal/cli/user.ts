// `user add`, `user disable`, `user enable` and `user remove`: edit a person's entry in the file, and apply the change.

import {readFile, stat} from 'node:fs/promises';
import {resolve} from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import * as z from 'zod';
import {inputError} from '../../actions/input-validation.ts';
import {firstPersonalUid, type PersonState} from '../../base/core/people.ts';
import {sshPublicKey} from '../../base/core/ssh-public-key.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import {roles} from '../../base/core/web/accounts.ts';
import {t} from '../../base/text/phrases.ts';
import {addPersonToText, setStateInText} from '../../engine/config/edit-people.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {type LoadedConfig, loadConfig} from '../../engine/config/load.ts';
import {isActive, type Person} from '../../engine/config/people.ts';
import {applyEdit} from './apply-edit.ts';
import {nextUid, readHostAccounts} from './host-accounts.ts';
import type {CliIo} from './io.ts';
import {type CommandOptions, oneConfig} from './options.ts';

const addFlags = z.object({
  sshKey: z.array(z.string()),
  group: z.array(z.string()),
  account: z.string().optional(),
  portal: z.enum([...roles, 'none']).optional(),
  uid: z.string().optional(),
  directory: z.boolean().default(false),
});

const maxKeyFileBytes = 65_536;

/** The same command can be repeated after a failed run. It never changes an existing entry, which may be another person. */
export async function runUserAdd(io: CliIo, options: CommandOptions, name: string): Promise<number> {
  requireUnixName(name);
  const flags = addFlags.parse(options);
  if (flags.uid !== undefined && !/^[1-9]\d{3,9}$/.test(flags.uid))
    throw inputError('--uid', t('expected a number of at least 1000'));
  const groups = flags.group.flatMap((list) => list.split(','));
  const keys = (await Promise.all(flags.sshKey.map((given) => readKeys(given, io.cwd)))).flat();
  const loaded = await load(io, options);
  const {config} = loaded;
  const hasPortal = controllersWith(config, 'web').length > 0 && !(flags.directory && config.web.pam !== undefined);
  const portal = flags.portal ?? (hasPortal ? 'user' : 'none');
  const existing = config.users?.find((person) => person.name === name);
  const uid = flags.uid === undefined ? existing?.uid : Number(flags.uid);
  const entry = (number: number | undefined): Person => ({
    name,
    ...(number !== undefined && {uid: number}),
    ...(groups.length > 0 && {groups}),
    ...(flags.account !== undefined && {account: flags.account}),
    ...(portal !== 'none' && {portal}),
    ...(keys.length > 0 && {ssh_keys: keys}),
  });
  if (existing === undefined) {
    const person = entry(uid ?? (await chooseUid(io, options, loaded, name, flags.directory)));
    return applyEdit(io, options, (text) => addPersonToText(text, person));
  }
  if (isDeepStrictEqual(existing, entry(uid))) return applyEdit(io, options, (text) => text);
  throw inputError(
    'user add',
    t('the configuration already has the user {name}', {name}),
    isActive(existing)
      ? t('to change the entry, edit {path} and run hpcha-tui setup', {path: loaded.path})
      : t('for the same person, run hpcha-tui user enable {name}; for another person, choose another name', {name}),
  );
}

export async function runUserState(
  io: CliIo,
  options: CommandOptions,
  name: string,
  state: PersonState,
): Promise<number> {
  requireUnixName(name);
  const loaded = await load(io, options);
  const existing = loaded.config.users?.find((person) => person.name === name);
  if (existing !== undefined)
    return applyEdit(io, options, (text) => {
      const edited = setStateInText(text, name, state);
      if (edited !== text || (existing.state ?? 'active') === state) return edited;
      throw inputError(
        name,
        t('the file has no literal entry for this user'),
        t('edit {path} manually', {path: loaded.path}),
      );
    });
  // A user of a directory needs no entry until the access is to end.
  if (state === 'active' || (await readHostAccounts(io, options, loaded, name)).uidOfName === undefined)
    throw inputError(name, t('no such user'), 'hpcha-tui user list');
  return applyEdit(io, options, (text) => setStateInText(addPersonToText(text, {name}), name, state));
}

function load(io: CliIo, options: CommandOptions): Promise<LoadedConfig> {
  return loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
}

function requireUnixName(name: string): void {
  if (!unixNamePattern.test(name))
    throw inputError(
      'user',
      t('a user name has up to 32 lower-case letters, digits and _ . -, and begins with a letter or _'),
    );
}

/** Resolves to undefined for a user of a directory. */
async function chooseUid(
  io: CliIo,
  options: CommandOptions,
  loaded: LoadedConfig,
  name: string,
  isFromDirectory: boolean,
) {
  const accounts = await readHostAccounts(io, options, loaded, name);
  const {uidOfName} = accounts;
  if (uidOfName !== undefined && uidOfName < firstPersonalUid)
    throw inputError(name, t('this is the name of a system account; choose another one'));
  if (isFromDirectory) {
    if (uidOfName === undefined) throw inputError(name, t('the controllers do not find this user in a directory'));
    return undefined;
  }
  if (uidOfName !== undefined)
    throw inputError(
      name,
      t('the controllers already have an account of this name, with the UID {uid}', {uid: String(uidOfName)}),
      t('if it is the same person, add {flag}', {
        flag: accounts.localUids.includes(uidOfName) ? `--uid ${uidOfName}` : '--directory',
      }),
    );
  const uid = nextUid(loaded.config, accounts);
  if (uid === undefined) throw inputError(name, t('no UID below 60000 is left'), '--uid N');
  return uid;
}

/** `given` is a file, or a key itself. An error never repeats the text, which may be a private key. */
async function readKeys(given: string, cwd: string): Promise<readonly string[]> {
  const isLiteral = /^(ssh|ecdsa|sk)-\S+ |\n/.test(given);
  const lines = (isLiteral ? given : await readKeyFile(resolve(cwd, given))).split('\n').map((line) => line.trim());
  const wanted = lines.filter((line) => line !== '' && !line.startsWith('#'));
  // In the configuration file, a $ in the comment could be read as a variable.
  const keys = wanted.flatMap((line) => (sshPublicKey(line) === undefined ? [] : line.replaceAll('$', '')));
  if (keys.length > 0 && keys.length === wanted.length) return keys;
  throw inputError(
    isLiteral ? '--ssh-key' : given,
    t('expected complete public ssh keys without options, one per line'),
    t('for example: {command}', {command: '--ssh-key id_ed25519.pub'}),
  );
}

async function readKeyFile(path: string): Promise<string> {
  try {
    return (await stat(path)).size > maxKeyFileBytes ? '' : await readFile(path, 'utf8');
  } catch (cause) {
    throw inputError('--ssh-key', cause instanceof Error ? cause.message : String(cause));
  }
}
