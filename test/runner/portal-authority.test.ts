// What the key of the portal's CA can and cannot sign for a user who has imported its certificate.

import {execFileSync, spawnSync} from 'node:child_process';
import {createPrivateKey, X509Certificate} from 'node:crypto';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, test} from 'vitest';
import type {Secret} from '../../src/base/core/secret.ts';
import {secretGeneratorFor} from '../../src/engine/runner/portal-authority.ts';

const generate = secretGeneratorFor({
  hostNames: ['hpc.example.org', 'cloud', 'site.example', 'head.site.example', '*.Apps.example.net'],
  addresses: ['10.0.0.100'],
});
const secrets = new Map<string, Secret>();
const revealed = (name: string): string => secrets.get(`generated.${name}`)?.reveal() ?? '';
let directory = '';

beforeAll(async () => {
  for (const name of ['web_ca', 'web_ca.next', 'web_ca_certificate', 'web_ca_certificate.next'])
    secrets.set(`generated.${name}`, await generate(`generated.${name}`, secrets));
  directory = mkdtempSync(join(tmpdir(), 'hpcha-ca-'));
  writeFileSync(join(directory, 'stolen.pem'), revealed('web_ca'));
  writeFileSync(join(directory, 'imported.crt'), revealed('web_ca_certificate'));
});

afterAll(() => rmSync(directory, {recursive: true}));

/** Signs a certificate with the CA's key, and returns what openssl says about it. */
function verdictOn(extension: string, purpose = 'sslserver', subject = '/O=site'): string {
  const openssl = (args: string) => execFileSync('openssl', args.split(' '), {cwd: directory, stdio: 'pipe'});
  writeFileSync(join(directory, 'extensions'), `${extension}\nauthorityKeyIdentifier=none\n`);
  openssl(`req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj ${subject} -out request`);
  openssl('x509 -req -in request -CA stolen.pem -set_serial 1 -days 1 -extfile extensions -out signed.crt');
  const verify = ['verify', '-purpose', purpose, '-CAfile', 'imported.crt', 'signed.crt'];
  const {stdout, stderr} = spawnSync('openssl', verify, {cwd: directory, encoding: 'utf8'});
  return stdout + stderr;
}

test.each([
  'DNS:hpc.example.org,DNS:cloud,IP:10.0.0.100',
  'DNS:site.example,DNS:head.site.example',
  'DNS:*.apps.example.net',
])('a certificate for %s is accepted', (names) => {
  expect(verdictOn(`subjectAltName=${names}`)).toBe('signed.crt: OK\n');
});

test.each([
  'DNS:bank.example.com',
  'DNS:example.org',
  'DNS:*.example.org',
  'DNS:otherhpc.example.org',
  'DNS:mail.hpc.example.org',
  'DNS:bank.cloud',
  'DNS:hpc.example.org,DNS:bank.example.com',
  'IP:10.0.0.101',
  'IP:2001:db8::1',
])('a certificate for %s is rejected', (names) => {
  expect(verdictOn(`subjectAltName=${names}`)).toMatch(/(permitted|excluded) subtree violation/);
});

test('a certificate with a foreign common name, or for e-mail, is rejected', () => {
  expect(verdictOn('basicConstraints=CA:FALSE', 'sslserver', '/CN=bank.example.com')).toContain('subtree violation');
  expect(verdictOn('subjectAltName=email:chief@example.com', 'smimesign')).toMatch(/certificate purpose/);
});

test('the certificate of a rotation belongs to the new key, and contains no key', () => {
  const certificate = new X509Certificate(revealed('web_ca_certificate.next'));
  const belongsTo = (name: string) => certificate.checkPrivateKey(createPrivateKey(revealed(name)));
  expect([belongsTo('web_ca'), belongsTo('web_ca.next')]).toEqual([false, true]);
  expect(revealed('web_ca_certificate.next')).not.toContain('PRIVATE KEY');
});
