// What the administrator commands share: the database connection, and reading a password from stdin.

import {HpchaError} from '../../base/core/error.ts';
import {Secret} from '../../base/core/secret.ts';
import {makeWebLog} from '../app/web-log.ts';
import {loadWebSettings, readCredentialsFrom} from '../settings.ts';
import {databaseAddress, type GaleraPool, openGalera} from './database.ts';

/** The command runs outside a systemd unit and gets no credentials, so it reads root's secret files directly. */
export const secretsFolder = '/etc/hpcha/web/secrets';
const minPasswordLength = 12;

export type AdministratorIo = {readonly stdout: (text: string) => void; readonly stderr: (text: string) => void};

/** Connects to auth_db with the Auth service's account, runs `work`, and disconnects. */
export async function withDatabase(
  settingsFile: string,
  io: AdministratorIo,
  work: (galera: GaleraPool) => Promise<number>,
): Promise<number> {
  const settings = await loadWebSettings(settingsFile);
  const now = (): number => Date.now();
  const log = makeWebLog(io.stderr, {service: 'administrator', node: settings.node, now});
  const galera = openGalera(await databaseAddress(settings, readCredentialsFrom(secretsFolder), log), log, now);
  try {
    return await work(galera);
  } finally {
    await galera.end();
  }
}

/** Rejects with `usage` if the input is shorter than a valid password. */
export async function passwordFromStdin(): Promise<Secret> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  const given = Buffer.concat(chunks).toString('utf8').trim();
  if (given.length >= minPasswordLength) return new Secret(given);
  throw new HpchaError({
    code: 'usage',
    where: 'administrator',
    what: `a password of at least ${minPasswordLength} characters is required on stdin`,
  });
}
