// The cluster's CA: its properties, and that certificates signed with it pass `openssl verify` and a TLS handshake.

import {execFileSync, spawnSync} from 'node:child_process';
import {createPrivateKey, generateKeyPairSync, X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {connect, createServer, type TLSSocket} from 'node:tls';
import {describe, expect, onTestFinished, test} from 'vitest';
import {createCertificateAuthority} from '../../src/engine/runner/certificate-authority.ts';

const now = Date.UTC(2026, 0, 15);
const day = 24 * 3600 * 1000;

/** Existing clusters keep the CA that an earlier version created. */
const oldAuthority = readFileSync(join(import.meta.dirname, 'fixtures/ca-0.1.0.crt'), 'utf8');

function certificateIn(pem: string): X509Certificate {
  return new X509Certificate(pem.slice(pem.indexOf('-----BEGIN CERTIFICATE')));
}

test('a new CA is self-signed, matches its key and is valid for ten years from the day before', async () => {
  const pem = await createCertificateAuthority(now);
  const certificate = certificateIn(pem);
  expect(certificate.ca).toBe(true);
  expect(certificate.checkPrivateKey(createPrivateKey(pem))).toBe(true);
  expect(certificate.verify(certificate.publicKey)).toBe(true);
  expect(certificate.issuer).toBe(certificate.subject);
  expect(Date.parse(certificate.validFrom)).toBe(now - day);
  expect(Date.parse(certificate.validTo)).toBe(now + 3650 * day);
});

test('the CAs of two clusters have different names and serial numbers', async () => {
  const [first, second] = [
    certificateIn(await createCertificateAuthority(now)),
    certificateIn(await createCertificateAuthority(now)),
  ];
  expect(first.subject).not.toBe(second.subject);
  expect(first.serialNumber).not.toBe(second.serialNumber);
  // Go, and therefore etcd, rejects a negative serial number.
  expect(first.serialNumber).toMatch(/^[0-9A-F]{20,40}$/);
});

test('a CA that expires after 2049 keeps its expiry year', async () => {
  const certificate = certificateIn(await createCertificateAuthority(Date.UTC(2045, 0, 1)));
  expect(new Date(certificate.validTo).getUTCFullYear()).toBe(2054);
});

test('a CA created between two whole seconds has no fractional seconds, which RFC 5280 forbids', async () => {
  const {raw} = certificateIn(await createCertificateAuthority(Date.UTC(2045, 0, 1) + 123));
  expect(raw.toString('latin1')).toMatch(/441231000000Z.{2}20541230000000Z/s);
});

describe.skipIf(spawnSync('openssl', ['version']).status !== 0)('with openssl', () => {
  /** Signs a host certificate with the same openssl commands as the controllers, and verifies it. */
  function issue(authority: string): {readonly key: Buffer; readonly cert: Buffer; readonly verified: string} {
    const directory = mkdtempSync(join(tmpdir(), 'hpcha-ca-'));
    onTestFinished(() => rmSync(directory, {recursive: true}));
    const openssl = (args: string): string =>
      execFileSync('openssl', args.split(' '), {cwd: directory, encoding: 'utf8', stdio: 'pipe'});
    writeFileSync(join(directory, 'ca.pem'), authority, {mode: 0o600});
    writeFileSync(
      join(directory, 'extensions'),
      'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n',
    );
    openssl('x509 -in ca.pem -out ca.crt');
    openssl('genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out host.key');
    openssl('req -new -key host.key -subj /CN=127.0.0.1 -out request');
    openssl('x509 -req -in request -CA ca.pem -CAkey ca.pem -set_serial 1 -days 1 -extfile extensions -out host.crt');
    return {
      key: readFileSync(join(directory, 'host.key')),
      cert: readFileSync(join(directory, 'host.crt')),
      verified: openssl('verify -check_ss_sig -CAfile ca.crt -verify_ip 127.0.0.1 host.crt'),
    };
  }

  /** The repository stores no private key, so the old certificate is signed again with a new one. It keeps its name and extensions. */
  function withNewKey(certificate: string): string {
    const directory = mkdtempSync(join(tmpdir(), 'hpcha-ca-'));
    onTestFinished(() => rmSync(directory, {recursive: true}));
    const key = generateKeyPairSync('ec', {namedCurve: 'P-256'}).privateKey.export({format: 'pem', type: 'pkcs8'});
    writeFileSync(join(directory, 'key'), key);
    return key + execFileSync('openssl', ['x509', '-signkey', 'key'], {cwd: directory, input: certificate});
  }

  test('a new CA has the same algorithms, name encoding and extensions as a CA of version 0.1.0', async () => {
    const properties = (pem: string): string =>
      execFileSync(
        'openssl',
        ['x509', '-noout', '-text', '-nameopt', 'show_type', '-certopt', 'no_serial,no_validity,no_sigdump'],
        {input: pem, encoding: 'utf8'},
      )
        .replaceAll(/authority [0-9a-f]{8}/g, 'authority ID')
        .replaceAll(/^ +[0-9a-f]{2}:[0-9a-f:]*\n/gm, '');
    expect(properties(await createCertificateAuthority(now))).toBe(properties(oldAuthority));
  });

  test.each([
    ['a new CA', () => createCertificateAuthority(Date.now())],
    ['a CA of version 0.1.0', async () => withNewKey(oldAuthority)],
  ])('a certificate signed by %s passes openssl verify and a mutual TLS handshake', async (_name, create) => {
    const authority = await create();
    const {key, cert, verified} = issue(authority);
    expect(verified).toBe('host.crt: OK\n');

    const credentials = {key, cert, ca: certificateIn(authority).toString()};
    const server = createServer({...credentials, requestCert: true}, (socket: TLSSocket) =>
      socket.end(`client authorized: ${socket.authorized}`),
    );
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('the TLS server has no port');
    const client = connect({...credentials, host: '127.0.0.1', port: address.port});
    const [greeting] = await once(client, 'data');
    expect([client.authorized, String(greeting)]).toEqual([true, 'client authorized: true']);
    client.end();
  });
});
