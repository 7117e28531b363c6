// Logs in to a lab as an ordinary user, with the ssh client of this machine.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import type {OwnLab} from '../../lab/support/own-lab.ts';

export async function newKey({lab}: OwnLab, name: string) {
  const path = join(lab.paths.dir, `key-${name}`);
  rmSync(path, {force: true});
  await execa('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', `${name}@laptop`, '-f', path]);
  return {path, publicPath: `${path}.pub`, line: readFileSync(`${path}.pub`, 'utf8').trim()};
}

export type Login = {readonly name: string; readonly key?: string; readonly password?: string};

/** `host` is the last number of the IP address, and 100 is the VIP. The exit code 255 means that the login failed. */
export function userSsh({lab, net}: OwnLab, {name, key, password}: Login, command: string, host = 100) {
  const askpass = join(lab.paths.dir, 'askpass');
  writeFileSync(askpass, '#!/bin/sh\necho "$PASSWORD"\n', {mode: 0o700});
  const options = [
    ...['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'LogLevel=ERROR', 'ConnectTimeout=30'],
    ...(key === undefined
      ? ['PreferredAuthentications=password', 'NumberOfPasswordPrompts=1']
      : [`IdentityFile=${key}`, 'IdentitiesOnly=yes', 'BatchMode=yes']),
  ];
  return execa(
    'ssh',
    ['-F', '/dev/null', ...options.flatMap((each) => ['-o', each]), `${name}@${net}.${host}`, command],
    {
      reject: false,
      stdin: 'ignore',
      env: {SSH_ASKPASS: askpass, SSH_ASKPASS_REQUIRE: 'force', PASSWORD: password ?? ''},
    },
  );
}

/** Resolves to the output, and rejects if the command fails. */
export async function asUser(site: OwnLab, login: Login, command: string, host?: number): Promise<string> {
  const {exitCode, stdout, stderr} = await userSsh(site, login, command, host);
  if (exitCode !== 0) throw new Error(`${login.name}: ${command}: exit code ${exitCode}\n${stdout}\n${stderr}`);
  return stdout.trim();
}
