// Issues, serves and renews the portal's certificate, from an ACME CA (Debian's pebble) and from files.

import {readFileSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {cli, statusOf, untilGreen} from '../lab/support/cli.ts';
import {type DeployedLab, deployedLab} from '../lab/support/deployed-lab.ts';

const domain = 'hpc.example.test';
const controllers = ['server1', 'server2', 'server3'] as const;
const certificateUnit = 'hpcha-web-certificate.service';
/** The certificate of pebble's own endpoint, on every controller. */
const authorityFile = '/etc/ssl/pebble-root.pem';

let world: DeployedLab;
let vip: string;
let before: string;
let acmeDirectory = '';

beforeAll(async () => {
  world = await deployedLab();
  vip = (await statusOf(world.config)).status.vip.address;
  before = readFileSync(world.config, 'utf8');
  await installPebble();
}, 1_800_000);

afterAll(async () => {
  writeFileSync(world.config, before, {mode: 0o600});
  await cli(['setup', '--yes', '--config', world.config], {timeoutMs: 900_000});
  await world.lab.ssh('node001', 'systemctl stop pebble-test.service');
}, 1_200_000);

async function on(host: string, command: string, timeoutMs = 120_000): Promise<string> {
  const result = await world.lab.ssh(host, command, {timeoutMs});
  if (result.exitCode !== 0) throw new Error(`${host}: ${command}: exit ${result.exitCode}\n${result.stderr}`);
  return result.stdout;
}

/** The CA runs on the compute node. It resolves names from /etc/hosts, and validates on port 80 of the VIP. */
async function installPebble(): Promise<void> {
  await on('node001', 'apt-get install -y -q pebble openssl >/dev/null', 600_000);
  const address = (await on('node001', 'hostname -I')).trim().split(/\s+/)[0] ?? '';
  const subject = `-subj /CN=node001 -addext subjectAltName=DNS:node001,IP:${address}`;
  const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /etc/pebble/key.pem';
  const make = `openssl req -x509 ${key} -out /etc/pebble/cert.pem -days 30 ${subject} 2>/dev/null`;
  await on(
    'node001',
    `mkdir -p /etc/pebble; ${make}; grep -q ${domain} /etc/hosts || echo '${vip} ${domain}' >>/etc/hosts`,
  );
  const root = await on('node001', 'cat /etc/pebble/cert.pem');
  for (const host of controllers) await put(host, authorityFile, root);
  acmeDirectory = `https://${address}:14000/dir`;
}

async function put(host: string, path: string, text: string, mode = '644'): Promise<void> {
  const done = await world.lab.ssh(host, `cat >${path} && chmod ${mode} ${path}`, {input: text});
  if (done.exitCode !== 0) throw new Error(`${host}: ${path}: ${done.stderr}`);
}

/** Sets the lifetime of new certificates in seconds. pebble loses its state, so the clients create new accounts. */
async function startPebble(seconds: number): Promise<void> {
  const config = {
    pebble: {
      ...{listenAddress: '0.0.0.0:14000', managementListenAddress: '127.0.0.1:15000'},
      ...{certificate: '/etc/pebble/cert.pem', privateKey: '/etc/pebble/key.pem'},
      ...{httpPort: 80, tlsPort: 443, ocspResponderURL: '', externalAccountBindingRequired: false},
      certificateValidityPeriod: seconds,
    },
  };
  await put('node001', '/etc/pebble/config.json', JSON.stringify(config));
  const run = 'systemd-run --quiet --collect --unit pebble-test -E PEBBLE_VA_NOSLEEP=1';
  await on('node001', `systemctl stop pebble-test.service 2>/dev/null; ${run} pebble -config /etc/pebble/config.json`);
  const there = async (): Promise<string> =>
    on('server1', `curl -sk -o /dev/null -w '%{http_code}' ${acmeDirectory}; true`);
  await expect.poll(there, {timeout: 20_000}).toBe('200');
}

async function setup(web: string): Promise<string> {
  writeFileSync(world.config, before.replace(/^web:\n {2}domain: .*\n/m, `web:\n  domain: ${domain}\n${web}`), {
    mode: 0o600,
  });
  const done = await cli(['setup', '--yes', '--config', world.config], {timeoutMs: 900_000});
  expect(`${done.stdout}\n${done.stderr}`).toMatch(/\d+ changed, \d+ unchanged, 0 failed/);
  return done.stdout.trimEnd().split('\n').at(-1) ?? '';
}

/** The issuer, names and serial number of the certificate that nginx serves for the portal's domain. */
async function shownAt(host: string, address: string): Promise<string> {
  const connect = `openssl s_client -connect ${address}:443 -servername ${domain} </dev/null 2>/dev/null`;
  return on(host, `${connect} | openssl x509 -noout -issuer -serial -ext subjectAltName`);
}

async function serials(): Promise<readonly string[]> {
  const all = await Promise.all(controllers.map((host) => shownAt(host, '127.0.0.1')));
  return all.map((text) => /serial=(\w+)/.exec(text)?.[1] ?? '');
}

const acme = (): string =>
  `  tls:\n    mode: acme\n    acme:\n      directory: ${acmeDirectory}\n      email: root@example.org\n      ca_file: ${authorityFile}\n`;

describe('an ACME CA', () => {
  it('issues one certificate for the domain, validated through the VIP, which all controllers serve', async () => {
    await startPebble(90 * 86_400);
    await setup(acme());
    for (const host of controllers) {
      const shown = await shownAt(host, '127.0.0.1');
      expect([host, shown]).toEqual([host, expect.stringMatching(/issuer=CN ?= ?Pebble Intermediate CA/)]);
      expect(shown).toContain(`DNS:${domain}`);
    }
    expect(await shownAt('node001', vip)).toMatch(/Pebble Intermediate CA/);
    expect(new Set(await serials()).size).toBe(1);
    await untilGreen(world.config, 120_000);
  });

  it('is not contacted by a second setup or by the timer while the certificate is valid', async () => {
    const given = await serials();
    expect(await setup(acme())).toMatch(/^0 changed, \d+ unchanged, 0 failed$/);
    for (const host of controllers) await on(host, `systemctl start ${certificateUnit}`);
    expect(await serials()).toEqual(given);
  });

  it('is not needed by a controller that has lost its certificate', async () => {
    const given = await serials();
    await on('node001', 'systemctl stop pebble-test.service');
    await on('server3', `rm /etc/hpcha/web/tls/server.crt && systemctl start ${certificateUnit}`);
    expect(await serials()).toEqual(given);
  });

  it('renews an expired certificate, which is a finding until then and stays in place while the CA is down', async () => {
    const forgetAccounts = () =>
      Promise.all(controllers.map((host) => on(host, 'rm -rf /etc/hpcha/web/acme/accounts')));
    const certificateCodes = async (): Promise<readonly string[]> =>
      (await statusOf(world.config)).status.findings.flatMap(({code, where}) =>
        code.startsWith('WebCertificate') ? [`${code}@${where}`] : [],
      );
    await startPebble(120);
    await forgetAccounts();
    const script = '/usr/local/lib/hpcha/web-certificate';
    for (const host of controllers) await on(host, `rm /etc/hpcha/web/tls/server.crt && ${script} make-startable`);
    await expect.poll(() => shownAt('server3', '127.0.0.1')).toContain('HPC cluster authority');
    for (const host of controllers) await on(host, `systemctl start ${certificateUnit}`);
    const short = await serials();
    await on('node001', 'systemctl stop pebble-test.service');
    const failsToRenew = async () => (await world.lab.ssh('server3', `${script} renew`, {timeoutMs: 60_000})).exitCode;
    await expect.poll(failsToRenew, {timeout: 120_000, interval: 3000}).toBe(1);
    expect(await serials()).toEqual(short);
    await expect.poll(certificateCodes, {timeout: 120_000, interval: 3000}).toContain('WebCertificateExpired@server2');
    await startPebble(90 * 86_400);
    await forgetAccounts();
    for (const host of controllers) await on(host, `systemctl start ${certificateUnit}`);
    const renewed = new Set(await serials());
    expect([renewed.size, renewed.has(short[0] ?? '')]).toEqual([1, false]);
    expect(await certificateCodes()).toEqual([]);
  });
});

describe('certificates that were given as files', () => {
  const [cert, key] = ['/etc/ssl/site.pem', '/etc/ssl/site.key'];
  const files = `  tls:\n    mode: files\n    cert_file: ${cert}\n    key_file: ${key}\n`;

  async function give(): Promise<void> {
    const ask = `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj '/O=Given/CN=${domain}'`;
    const made = `${ask} -addext subjectAltName=DNS:${domain} -days 90 -keyout ${key} -out ${cert} 2>/dev/null`;
    await on('server1', made);
    const pair = [await on('server1', `cat ${cert}`), await on('server1', `cat ${key}`)];
    for (const host of controllers) {
      await put(host, cert, pair[0] ?? '');
      await put(host, key, pair[1] ?? '', '600');
    }
  }

  it('are the same on all controllers, survive a second setup, and are reloaded by the timer after a change', async () => {
    await give();
    await setup(files);
    const first = await serials();
    expect(new Set(first).size).toBe(1);
    expect(await shownAt('node001', vip)).toMatch(/O ?= ?Given/);
    expect(await setup(files)).toMatch(/^0 changed, \d+ unchanged, 0 failed$/);
    await give();
    for (const host of controllers) await on(host, `systemctl start ${certificateUnit}`);
    const second = await serials();
    expect(new Set(second).size).toBe(1);
    expect(second[0]).not.toBe(first[0]);
  });

  it('with a mismatched key fail the step and change nothing', async () => {
    const shown = await serials();
    await on('server1', `openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ${key}`);
    const failed = await cli(['setup', '--yes', '--config', world.config], {timeoutMs: 900_000});
    expect(failed.exitCode).not.toBe(0);
    expect(`${failed.stdout}\n${failed.stderr}`).toContain(`${key} is not the key of ${cert}`);
    expect(await serials()).toEqual(shown);
  });
});
