// The ssh key with which this controller logs in as the probe user. The private key never leaves the controller.

import {readFile, rm} from 'node:fs/promises';
import {programText} from '../../assets.ts';
import {script} from '../../base/core/argv.ts';
import {userCheckStateDirectory} from '../../base/core/user-check-settings.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {type Account, asUser, type CommandResult, command} from './command.ts';
import type {Settings} from './probe.ts';

export const keyPath = `${userCheckStateDirectory}/id_ed25519`;

/** Adds the key to the user's authorized_keys, as that user. It is accepted only from the controllers. */
export async function authorizeKey(account: Account, {host, logins, peers}: Settings): Promise<CommandResult> {
  const line = `restrict,from="${logins.sources.join()}" ${await publicKey()} hpcha-user-checks@${host}`;
  const others = peers.map(({name}) => name);
  return command(asUser(account, script('hpcha-key', programText('health/authorize-key.sh'), line, ...others)));
}

/** A power failure can leave an empty key, which is replaced. */
async function publicKey(): Promise<string> {
  const derived = await runProcess(['ssh-keygen', '-y', '-P', '', '-f', keyPath]);
  if (!derived.failed) return derived.stdout.trim();
  await rm(keyPath, {force: true});
  await runProcess(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', keyPath], {reject: true});
  return (await readFile(`${keyPath}.pub`, 'utf8')).trim();
}
