// Galera serves only members with a certificate from its CA, and state transfers work with TLS, also after a rotation.

import {beforeAll, expect, it} from 'vitest';
import {galeraTlsDirectory} from '../../../src/base/core/written-files.ts';
import {acted} from '../support/acts.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';

const ownKeys = `-cert ${galeraTlsDirectory}/host.crt -key ${galeraTlsDirectory}/host.key`;

let site: DeployedLab;

beforeAll(async () => {
  site = await deployedLab();
});

async function on(host: string, command: string): Promise<string> {
  const {stdout, stderr, exitCode} = await site.lab.ssh(host, command, {timeoutMs: 180_000});
  expect(exitCode, `${command}: ${stderr}`).toBe(0);
  return stdout.trim();
}

/** A member greets whoever it has accepted. The database account connects, so that the firewall does not decide. */
async function isGreeted(client: string): Promise<boolean> {
  return Number(await on('server2', `runuser -u mysql -- timeout 2 ${client} </dev/null 2>/dev/null | wc -c`)) > 0;
}

const withTls = (keys: string) => isGreeted(`openssl s_client -quiet -connect server1:4567 ${keys}`);

/** Returns what the joiner has logged. A database is created while it is stopped. */
async function rejoin(whileStopped: string): Promise<string> {
  await on('server3', `systemctl stop mariadb && ${whileStopped}`);
  await on('server1', 'mariadb -e "CREATE DATABASE tls_test"');
  await on('server3', 'systemctl start mariadb && mariadb -e "DROP DATABASE tls_test"');
  return on('server3', 'journalctl -o cat _SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID mariadb)');
}

it('only a client with a certificate is served, and only the database account can read the key', async () => {
  expect(await withTls(ownKeys)).toBe(true);
  expect(await withTls('')).toBe(false);
  expect(await isGreeted(`bash -c 'cat </dev/tcp/server1/4567'`)).toBe(false);
  expect(await on('server2', `stat -c %U:%G:%a ${galeraTlsDirectory}/host.key`)).toBe('root:mysql:640');
});

it('a rotation locks the old certificate out', async () => {
  const old = '/run/old-galera-tls';
  await on('server2', `cp -aT ${galeraTlsDirectory} ${old}`);
  await acted(site.config, site.status.cluster, 'rotate', 'galera-ca');
  expect(await withTls(ownKeys)).toBe(true);
  expect(await withTls(ownKeys.replaceAll(galeraTlsDirectory, old))).toBe(false);
  await on('server2', `rm -r ${old}`);
});

it('an IST uses TLS', async () => {
  expect(await rejoin('true')).toMatch(/IST receiver addr using ssl:.*IST received/s);
});

it('an SST uses TLS', async () => {
  expect(await rejoin('rm /var/lib/mysql/grastate.dat')).toMatch(
    /Using openssl based encryption.*Verifying peer certificate chain.*Proceeding with SST/s,
  );
});
