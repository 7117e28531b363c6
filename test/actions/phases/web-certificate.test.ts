// What the certificate's script promises, run as it is with a real openssl: a chain that holds, renewal in time, never half a pair.

import {execFileSync, spawnSync} from 'node:child_process';
import {generateKeyPairSync, X509Certificate} from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, test} from 'vitest';
import {renderPlain} from '../../../src/actions/render.ts';
import {createCertificateAuthority} from '../../../src/engine/runner/certificate-authority.ts';
import {constrainAuthority} from '../../../src/engine/runner/portal-authority.ts';

const names = 'DNS:hpc.example.org,DNS:server1,IP:10.0.0.100';
let directory = '';

const long = `${'a'.repeat(60)}.example.org`;
const permitted = {
  hostNames: ['hpc.example.org', 'other.example.org', long, 'server1', 'server2'],
  addresses: ['10.0.0.100'],
};

/** Writes the CA as `setup` does, and returns it as version 0.1.0 stored and offered it. */
async function writeAuthority(constraints = permitted): Promise<string> {
  const authority = await createCertificateAuthority(Date.now());
  writeFileSync(join(directory, 'ca.pem'), `${await constrainAuthority(authority, constraints)}\n${authority}`);
  return authority;
}

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-tls-'));
  await writeAuthority();
  writeSharedKey();
  // nginx does not run here: there is nothing to reload.
  writeFileSync(join(directory, 'systemctl'), '#!/bin/sh\nexit 3\n');
  chmodSync(join(directory, 'systemctl'), 0o755);
});

afterEach(() => rmSync(directory, {recursive: true}));

function web(verb: string, over: object = {}) {
  const data = {
    ...{tls: directory, mode: 'self-signed', names, common: 'hpc.example.org', certFile: '', keyFile: ''},
    ...{acmeDir: join(directory, 'acme'), acmeRoot: '/nowhere', acmeServer: 'https://ca.example.org', acmeAccount: ''},
    ...{acmeLogs: directory, controllers: ['10.0.0.101', '10.0.0.102'], caFile: '', ...over},
  };
  const script = join(directory, 'web-certificate');
  writeFileSync(script, renderPlain('web/certificate.sh', data));
  const env = {...process.env, PATH: `${directory}:${process.env['PATH'] ?? ''}`};
  return spawnSync('bash', [script, verb], {encoding: 'utf8', env, timeout: 30_000});
}

function writeSharedKey(): void {
  const {privateKey} = generateKeyPairSync('ec', {namedCurve: 'P-256'});
  writeFileSync(join(directory, 'acme.key'), privateKey.export({format: 'pem', type: 'pkcs8'}));
}

/** From now on the script believes that so many days have passed. */
function clock(days: number): void {
  const at = Math.round(Date.now() / 1000 + days * 86_400);
  const real = execFileSync('sh', ['-c', 'command -v date'], {encoding: 'utf8'}).trim();
  const text = `#!/bin/sh\nif [ "$*" = +%s ]; then echo ${at}; else exec ${real} "$@"; fi\n`;
  writeFileSync(join(directory, 'date'), text);
  chmodSync(join(directory, 'date'), 0o755);
}

const certificate = () => new X509Certificate(readFileSync(join(directory, 'server.crt')));
const mode = (name: string) => (statSync(join(directory, name)).mode & 0o777).toString(8);

/** A pair that ends in so many days, from nobody in particular. */
function foreignPair(days: number, cert = 'given.pem', key = 'given.key'): void {
  const out = ['-keyout', join(directory, key), '-out', join(directory, cert), '-days', String(days)];
  const ask = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=given'];
  execFileSync('openssl', [...ask, ...out], {stdio: 'ignore'});
}

const hasOpenssl = spawnSync('openssl', ['version']).status === 0;

describe.skipIf(!hasOpenssl)('a certificate of the cluster’s own authority', () => {
  test('is made once, holds every name, and is vouched for by the authority that is offered', () => {
    expect(web('check').status).toBe(1);
    const made = web('renew');
    expect(made.stderr).toBe('');
    expect(made.status).toBe(0);
    const first = certificate();
    const authority = new X509Certificate(readFileSync(join(directory, 'ca.crt')));
    expect(first.checkIssued(authority) && first.verify(authority.publicKey)).toBe(true);
    expect(first.subjectAltName).toBe('DNS:hpc.example.org, DNS:server1, IP Address:10.0.0.100');
    expect(Date.parse(first.validTo) - Date.parse(first.validFrom)).toBeLessThanOrEqual(398 * 24 * 3600 * 1000);
    expect([mode('server.key'), mode('server.crt'), mode('ca.crt')]).toEqual(['600', '644', '644']);
    expect(web('check').status).toBe(0);
    expect(web('renew').stdout).toBe('nothing to do\n');
    expect(certificate().serialNumber).toBe(first.serialNumber);
  });

  test('is made for a name that no subject can hold, and holds it whole', () => {
    expect(web('renew', {common: long, names: `DNS:${long}`})).toMatchObject({status: 0, stderr: ''});
    expect(certificate().subjectAltName).toBe(`DNS:${long}`);
  });

  test('is renewed in the last thirty days, or the last third of a shorter life', () => {
    web('renew');
    for (const [days, status] of [
      [397 - 31, 0],
      [397 - 29, 1],
    ] as const) {
      clock(days);
      expect([days, web('check').status]).toEqual([days, status]);
    }
  });

  test('is made anew for other names, for another authority, and before it ends', async () => {
    web('renew');
    expect(web('check', {names: `${names},DNS:server2`}).status).toBe(1);
    foreignPair(5, 'server.crt', 'server.key');
    expect(web('check').status).not.toBe(0);
    web('renew');
    await writeAuthority();
    expect(web('check').status).toBe(1);
    expect(web('renew').status).toBe(0);
    expect(web('check').status).toBe(0);
  });

  const verifies = (authority: string, ...options: string[]): boolean =>
    spawnSync('openssl', ['verify', '-purpose', 'sslserver', '-CAfile', authority, ...options, 'server.crt'], {
      cwd: directory,
    }).status === 0;

  test('is accepted by users who have imported the CA of version 0.1.0, and by those with the constrained one', async () => {
    const earlier = await writeAuthority();
    writeFileSync(join(directory, 'earlier.crt'), new X509Certificate(earlier).toString());
    web('renew');
    expect(readFileSync(join(directory, 'ca.crt'), 'utf8').match(/BEGIN/g)).toHaveLength(1);
    for (const authority of ['earlier.crt', 'ca.crt']) {
      expect(verifies(authority, '-verify_hostname', 'hpc.example.org')).toBe(true);
      expect(verifies(authority, '-verify_ip', '10.0.0.100')).toBe(true);
    }
    const offered = new X509Certificate(readFileSync(join(directory, 'ca.crt')));
    expect(web('fingerprint').stdout).toBe(`SHA-256 ${offered.fingerprint256}\n`);
  });

  test.each([
    ['DNS:server9,DNS:server1,IP:10.0.0.10,IP:10.0.0.100', 'DNS:server1, IP Address:10.0.0.100'],
    ['DNS:new.example.org,IP:10.0.0.100', 'IP Address:10.0.0.100'],
    ['DNS:SERVER1,DNS:*.hpc.example.org,DNS:*.apps.example.net', 'DNS:SERVER1, DNS:*.apps.example.net'],
    ['DNS:new.example.org,IP:10.9.9.9', 'DNS:hpc.example.org'],
  ])('for %s omits what the CA does not permit, so that it stays valid', async (wanted, issued) => {
    await writeAuthority({...permitted, hostNames: [...permitted.hostNames, '*.apps.example.net']});
    const changed = {names: wanted, common: 'new.example.org'};
    expect(web('renew', changed)).toMatchObject({status: 0, stdout: expect.stringContaining('rotate web-ca')});
    expect([certificate().subjectAltName, verifies('ca.crt'), web('check', changed).status]).toEqual([issued, true, 0]);
  });

  test('leaves no key behind on the way', () => {
    web('renew');
    expect(spawnSync('find', [directory, '-name', '.*', '-type', 'f']).stdout.toString()).toBe('');
  });
});

describe.skipIf(!hasOpenssl)('a certificate that was given', () => {
  const given = () => ({
    mode: 'files',
    certFile: join(directory, 'given.pem'),
    keyFile: join(directory, 'given.key'),
  });

  test('is taken, and taken again when it has changed', () => {
    foreignPair(90);
    expect(web('renew', given()).status).toBe(0);
    expect(web('check', given()).status).toBe(0);
    foreignPair(90);
    expect(web('check', given()).status).toBe(1);
    expect(web('renew', given()).status).toBe(0);
    expect(certificate().subject).toBe('CN=given');
  });

  test('with a key that does not belong to it changes nothing and says so', () => {
    foreignPair(90);
    web('renew', given());
    const before = certificate().serialNumber;
    foreignPair(90, 'other.pem', 'given.key');
    const refused = web('renew', given());
    expect(refused.status).toBe(1);
    expect(refused.stderr).toContain('is not the key of');
    expect(certificate().serialNumber).toBe(before);
  });
});

describe.skipIf(!hasOpenssl)('a certificate of an outside authority', () => {
  const realOpenssl = execFileSync('sh', ['-c', 'command -v openssl'], {encoding: 'utf8'}).trim();

  /**
   * nginx runs; certbot asks an authority whose certificates end in so many days, and counts how often it was asked. The
   * first requests fail with the lines of the file `refusals`. The file ADDRESS:443 is what a controller presents.
   */
  function authority(days: number, name = 'hpc.example.org'): object {
    const request = `-subj /CN=${name} -addext subjectAltName=DNS:${name} -days ${days}`;
    const certbot = `cd ${directory}; echo asked >>asked
      if [ -s refusals ]; then
        head -n 1 refusals >>letsencrypt.log; sed -i 1d refusals; echo "AttributeError: can't set attribute" >&2; exit 1
      fi
      while [ "$1" != --fullchain-path ]; do shift; done
      openssl req -x509 -key acme.key ${request} -out "$2"`;
    const openssl = `[ "$1" = s_client ] || exec ${realOpenssl} "$@"
      cd ${directory}; if [ "$3" = 127.0.0.1:443 ]; then cat server.crt; else cat "$3"; fi`;
    for (const [file, text] of Object.entries({certbot, openssl, systemctl: 'exit 0'}))
      writeFileSync(join(directory, file), `#!/bin/sh\n${text}\n`, {mode: 0o755});
    return {mode: 'acme'};
  }
  const refuse = (...errors: string[]): void =>
    writeFileSync(
      join(directory, 'refusals'),
      errors
        .map((error) => (error === '' ? '\n' : `acme.messages.Error: urn:ietf:params:acme:error:${error}\n`))
        .join(''),
    );
  const asked = (): number => readFileSync(join(directory, 'asked'), 'utf8').split('\n').length - 1;

  test('is fetched once, shown, and not asked for again while it lasts', () => {
    const acme = authority(90);
    expect(web('renew', acme)).toMatchObject({status: 0, stderr: ''});
    expect(certificate().subject).toBe('CN=hpc.example.org');
    expect(web('check', acme).status).toBe(0);
    expect(web('renew', acme).stdout).toBe('nothing to do\n');
    expect(asked()).toBe(1);
  });

  test('is copied from a controller that presents one for the shared key, unless that is due for renewal', () => {
    const acme = authority(90);
    web('renew', acme);
    const first = certificate().serialNumber;
    foreignPair(90, '10.0.0.101:443');
    renameSync(join(directory, 'server.crt'), join(directory, '10.0.0.102:443'));
    expect(web('renew', acme)).toMatchObject({status: 0, stdout: expect.stringContaining('from 10.0.0.102')});
    expect([certificate().serialNumber, asked(), web('check', acme).status]).toEqual([first, 1, 0]);
    clock(70);
    expect([web('renew', authority(160)).status, asked()]).toEqual([0, 2]);
  });

  test('is requested again after the shared key has been rotated', () => {
    const acme = authority(90);
    web('renew', acme);
    copyFileSync(join(directory, 'server.crt'), join(directory, '10.0.0.102:443'));
    writeSharedKey();
    expect([web('check', acme).status, web('renew', acme).status, asked()]).toEqual([1, 0, 2]);
  });

  test('that version 0.1.0 has requested is kept until its renewal', () => {
    const acme = authority(90);
    web('renew', acme);
    mkdirSync(join(directory, 'acme/live/hpcha'), {recursive: true});
    copyFileSync(join(directory, 'server.crt'), join(directory, 'acme/live/hpcha/fullchain.pem'));
    writeSharedKey();
    expect(web('check', acme).status).toBe(0);
  });

  test('is requested again after badNonce, but at most five times', () => {
    const acme = authority(90);
    refuse(...Array(7).fill('badNonce'));
    expect(web('renew', acme)).toMatchObject({status: 1, stderr: expect.stringContaining('badNonce')});
    expect(asked()).toBe(5);
    expect([web('renew', acme).status, asked()]).toEqual([0, 8]);
  });

  test('that is refused is not requested again, and only the reason of that run is printed', () => {
    const acme = authority(90);
    refuse('badNonce', 'rateLimited :: too many certificates', '');
    expect(web('renew', acme).stderr).toMatch(/refused the request: .*rateLimited :: too many certificates\n$/);
    expect(web('renew', acme)).toMatchObject({status: 1, stderr: "AttributeError: can't set attribute\n"});
    expect(asked()).toBe(3);
  });

  test('that lives for some days alone lasts too, or every run would ask for another one', () => {
    const acme = authority(6);
    expect(web('renew', acme).status).toBe(0);
    expect(web('check', acme).status).toBe(0);
  });

  test('is shown as long as browsers take it, while the authority that should renew it is away', () => {
    const acme = authority(90);
    web('renew', acme);
    const first = certificate().serialNumber;
    clock(70);
    writeFileSync(join(directory, 'certbot'), '#!/bin/sh\necho away >&2\nexit 1\n');
    expect(web('check', acme).status).toBe(1);
    expect(web('renew', acme)).toMatchObject({status: 1, stderr: expect.stringContaining('away')});
    expect(certificate().serialNumber).toBe(first);
    expect(web('startable', acme).status).toBe(0);
    authority(160);
    expect(web('renew', acme).status).toBe(0);
    expect(certificate().serialNumber).not.toBe(first);
  });

  test('is not asked for before nginx was told of the authority: until then one of our own is shown', () => {
    web('make-startable');
    const first = certificate().serialNumber;
    const other = {...authority(90, 'other.example.org'), common: 'other.example.org', names: 'DNS:other.example.org'};
    expect(web('startable', other).status).toBe(1);
    expect(web('make-startable', other)).toMatchObject({status: 0, stderr: ''});
    expect(certificate().serialNumber).not.toBe(first);
    expect([existsSync(join(directory, 'asked')), web('startable', other).status]).toEqual([false, 0]);
    expect([web('check', other).status, web('renew', other).status, asked()]).toEqual([1, 0, 1]);
  });

  test('is fetched anew when the site has another name', () => {
    web('renew', authority(90));
    const first = certificate().serialNumber;
    const other = {...authority(90, 'other.example.org'), common: 'other.example.org'};
    expect(web('check', other).status).toBe(1);
    expect(web('renew', other).status).toBe(0);
    expect(certificate().serialNumber).not.toBe(first);
  });

  test('that is for another name than the site’s is a failure, not a certificate', () => {
    const acme = authority(90, 'elsewhere.example.org');
    const refused = web('renew', acme);
    expect(refused.status).toBe(1);
    expect(refused.stderr).toMatch(/not valid for hpc\.example\.org/);
  });

  test('is one of our own until the authority has answered, so that nginx can run for it to ask', () => {
    const acme = {mode: 'acme'};
    expect(web('startable', acme).status).toBe(1);
    expect(web('renew', acme).stdout).toContain('nginx is not running');
    expect(web('startable', acme).status).toBe(0);
    // It is shown, and it is not what was wanted.
    expect(web('check', acme).status).toBe(1);
  });
});
