// Tests what a failed user check depends on. The lines that it returns are matched against the known causes.

import {existsSync, readdirSync} from 'node:fs';
import {programText} from '../../assets.ts';
import type {UserCheckName} from '../../base/core/user-checks.ts';
import {asUser, command, lastKnown} from './command.ts';
import type {Settings} from './probe.ts';
import {textOf} from './this-host.ts';

const briefly = {silenceMs: 3000};

export async function failingDependencies(settings: Settings, check: UserCheckName): Promise<readonly string[]> {
  const found = await Promise.all([
    ofCheck(settings, check),
    ...settings.peers.map(({name}) => resolutionError(name)),
    droppedPackets(settings),
  ]);
  return found.flat().flatMap((line) => line || []);
}

/** The resolver gives up before the command's time is over, so a timeout proves nothing: the host may be overloaded. */
export async function resolutionError(name: string, silenceMs = 10_000): Promise<string | undefined> {
  // `getent hosts` asks for an IPv6 address first, and so waits for the name server even if /etc/hosts has the name.
  const argv = ['env', 'RES_OPTIONS=timeout:2 attempts:1', 'getent', 'ahostsv4', name];
  const {error, hasTimedOut} = await command(argv, {silenceMs});
  return hasTimedOut ? `getent ahostsv4 ${name}: ${error}` : error && `the name ${name} does not resolve`;
}

async function ofCheck(settings: Settings, check: UserCheckName): Promise<readonly (string | undefined)[]> {
  switch (check) {
    case 'login':
      return ['/run/nologin', '/etc/nologin'].filter((path) => existsSync(path)).map((path) => `${path} exists`);
    case 'slurm':
    case 'job':
      return [await mungeError(settings)];
    case 'nodes':
      return Promise.all((await unresponsiveNodes(settings)).map(({name, address}) => portError(name, address, 6818)));
    case 'portal':
      return [await portError(settings.portal.address, settings.portal.address, 443)];
    case 'database':
      return databaseLocks();
    case 'accounting':
      return [...(await databaseLocks()), await jobTableError(settings)];
    default:
      return [];
  }
}

async function mungeError({user}: Settings): Promise<string | undefined> {
  const account = await lastKnown(user);
  if (typeof account === 'string') return undefined;
  const {error, hasTimedOut} = await command(asUser(account, ['munge', '--no-input', '--output=/dev/null']), briefly);
  return hasTimedOut ? `munge: Error: ${error}` : error;
}

export type NodeAddress = {readonly name: string; readonly address: string};

/** The first three, because nodes that fail together usually have the same fault. */
export function unresponsiveNodes(settings: Settings): Promise<readonly NodeAddress[]> {
  return nodeAddresses(settings, '--dead');
}

export async function nodeAddresses({slurm}: Settings, filter: string): Promise<readonly NodeAddress[]> {
  const sinfo = [`${slurm.bin}sinfo`, '--noheader', '--all', '--Node', filter, '--format=%N %o'];
  const lines = new Set((await command(sinfo, briefly)).stdout.match(/^\S+ \S+$/gm));
  return [...lines].slice(0, 3).map((line) => {
    const [name = '', address = ''] = line.split(' ');
    return {name, address};
  });
}

/** A host that is powered off needs no further explanation. */
async function portError(name: string, address: string, port: number): Promise<string | undefined> {
  if ((await command(['ping', '-nq', '-c', '1', '-W', '1', address])).error !== undefined) return undefined;
  const connect = ['bash', '-c', 'exec 3<>"/dev/tcp/$0/$1"', address, String(port)];
  const {error, hasTimedOut} = await command(connect, {silenceMs: 2000});
  if (hasTimedOut) return `${name} responds to ping, but port ${port} times out`;
  return error && `${name} responds to ping, but refuses connections to port ${port}`;
}

function sql(statement: string) {
  return command(['mariadb', '--skip-ssl', '--connect-timeout=2', '-NBe', statement], briefly);
}

async function databaseLocks(): Promise<readonly string[]> {
  const {stdout} = await sql(`SELECT CONCAT('session ', id, ' of ', user, ' holds ',
      IF(lock_mode LIKE 'MDL_BACKUP%', 'a global read lock', CONCAT('a lock on ', table_schema, '.', table_name)))
    FROM information_schema.metadata_lock_info JOIN information_schema.processlist ON id = thread_id
    WHERE lock_mode LIKE 'MDL_BACKUP_FTWRL%' OR lock_mode = 'MDL_SHARED_NO_READ_WRITE' LIMIT 3`);
  return stdout.split('\n');
}

async function jobTableError({slurm}: Settings): Promise<string | undefined> {
  const query = `SET lock_wait_timeout = 1; SELECT 1 FROM slurm_acct_db.\`${slurm.cluster}_job_table\` LIMIT 0`;
  return /^ERROR.*/m.exec((await sql(query)).output)?.[0];
}

export async function droppedPackets({peers}: Settings): Promise<string | undefined> {
  const program = `${programText('health/path-mtu.sh')}\n! drops_large_packets "$0" || echo "$mtu"`;
  for (const address of peers.flatMap(({addresses}) => addresses)) {
    const mtu = (await command(['bash', '-c', program, address])).stdout.trim();
    if (mtu !== '') return `packets of ${mtu} bytes do not reach ${address}`;
  }
  return undefined;
}

/** The probe user has no password, so no attempt runs the modules that check one. An optional module may be missing. */
export function missingPamModule(): string | undefined {
  const directories = ['/lib/security', ...readdirSync('/lib').map((name) => `/lib/${name}/security`)];
  const isInstalled = (name: string): boolean =>
    name.startsWith('/') ? existsSync(name) : directories.some((directory) => existsSync(`${directory}/${name}`));
  for (const file of ['sshd', 'hpcha', 'common-auth'].map((name) => `/etc/pam.d/${name}`))
    for (const [, name = ''] of textOf(file).matchAll(/^\s*(?:auth|account|session)\s+requi\S+\s+(\S+)/gm))
      if (!isInstalled(name)) return `${file} requires ${name}, which is not installed`;
  return undefined;
}
