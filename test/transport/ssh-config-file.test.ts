// The evaluation of ~/.ssh/config, compared with `ssh -G`. No connection is made.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import fc from 'fast-check';
import {afterAll, expect, it} from 'vitest';
import {openHostKeyCheck} from '../../src/engine/transport/host-keys.ts';
import {readSshConfig} from '../../src/engine/transport/ssh-config-file.ts';
import {connectSsh} from '../../src/engine/transport/ssh-connect.ts';
import {settingsFor, settingsForJump} from '../../src/engine/transport/ssh-settings.ts';

const home = mkdtempSync(join(tmpdir(), 'hpcha-ssh-config-'));
const [path, included] = [join(home, 'config'), join(home, 'included')];
const around = {home, agent: undefined, login: 'alice', variables: {SITE: '/site'}};
const ssh = {user: 'root', port: 22, host_key: 'strict', connect_timeout: 8};
afterAll(() => rmSync(home, {recursive: true}));

function read(text: string, includedText = '') {
  writeFileSync(path, text, {mode: 0o600});
  writeFileSync(included, includedText, {mode: 0o600});
  return readSshConfig(path, home);
}

const head1 = (...texts: [string, string?]) =>
  settingsFor({hostname: 'head1', ip_address: '192.0.2.1', ssh}, read(...texts), around);

it('a file that is included for other hosts does not apply', () => {
  const settings = head1(
    `Host lab*\n Include ~/included\nHost head1\n User admin`,
    'Host *\n User visitor\n ProxyJump gate',
  );
  expect(settings).toMatchObject({user: 'admin', jumps: []});
});

it("the name's block wins over the address's, also if Host * has the same value", () => {
  expect(head1('Host head1\n User admin\nHost 192.0.2.*\n User visitor\nHost *\n User admin').user).toBe('admin');
});

it('tokens and variables in paths are expanded', () => {
  const settings = head1(
    'IdentityFile ~/%n-%u-%r-%p-%%.key\nIdentityFile "${SITE}/a b"\nUserKnownHostsFile "/a b/%k" /c',
  );
  expect(settings.identityFiles.map((key) => key.path)).toEqual([`${home}/head1-alice-root-22-%.key`, '/site/a b']);
  expect(settings.knownHosts.slice(0, 2)).toEqual(['/a b/head1', '/c']);
});

it('a failed login names the settings for that host that cannot be used', async () => {
  const text =
    'Host head1\n CertificateFile /c\n IdentityFile ~/%z\nMatch host head* !exec "false"\n ProxyJump gate\nMatch host other localnetwork 10.0.0.0/8\n Port 1';
  const via = () => Promise.reject(new Error('no route'));
  const failure = await connectSsh(head1(text), via, {stage: 'tcp'}, new AbortController().signal).catch(
    (error) => error,
  );
  expect(String(failure.hint)).toMatch(/: CertificateFile, Match exec, %z$/);
});

it('an unknown host key says that a CA in known_hosts is not used', async () => {
  writeFileSync(included, '@cert-authority head* ssh-ed25519 AAAA\n');
  const policy = {
    where: 'head1',
    address: '192.0.2.1',
    port: 22,
    aliases: ['head1'],
    files: [included],
    mode: 'strict',
  };
  const refusal = await (await openHostKeyCheck(policy)).verify(Buffer.alloc(8)).catch((error) => error);
  expect(String(refusal.hint)).toContain('@cert-authority');
});

it('any file gives the same user, port, address and gateway as ssh -G', {timeout: 120_000}, async () => {
  const line = fc.constantFrom(
    ...['Host *', 'Host gate', 'host=lab* g?te', 'Host * !gate', 'Host other # gate', 'Host *.example.org'],
    ...['Match all', 'Match host gate,lab1', 'Match !host *.example.org', 'Match originalhost gate user bob'],
    ...['Match final host *.example.org', 'User bob', 'user = "carol"', 'Port 2201 # old', 'Port=2202'],
    ...['HostName %h.example.org', 'ProxyJump far', 'ProxyCommand nc "%h" %p', '', '  # User nobody'],
  );
  const lines = (each: fc.Arbitrary<string>) =>
    fc.array(each, {maxLength: 9, size: 'max'}).map((all) => all.join('\n'));
  const outer = lines(
    fc.oneof({arbitrary: line, weight: 5}, {arbitrary: fc.constant(`Include ${included}`), weight: 1}),
  );
  const property = fc.asyncProperty(outer, lines(line), async (text, includedText) => {
    const file = read(`${text}\nMatch final all\nUser alice\n`, includedText);
    const {user, port, address, jumps, proxyCommand} = settingsForJump({host: 'gate'}, ssh, file, around);
    const {stdout} = await execa`ssh -G -F ${path} gate`;
    const printed = (key: string) => new RegExp(`^${key} (.*)$`, 'm').exec(stdout)?.[1];
    expect([user, String(port), address, jumps[0]?.host, proxyCommand]).toEqual(
      ['user', 'port', 'hostname', 'proxyjump', 'proxycommand'].map(printed),
    );
  });
  await fc.assert(property, {seed: 7, numRuns: 150});
});
