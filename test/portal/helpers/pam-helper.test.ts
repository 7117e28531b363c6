// The PAM helper and its client against the real libpam. The accounts exist only in a private mount namespace.

import {execFileSync, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {connect, createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {describe, expect, it, onTestFinished} from 'vitest';
import {pamFiles} from '../../../src/actions/web/deploy-pam.ts';
import {Secret} from '../../../src/base/core/secret.ts';
import {pamHelper} from '../../../src/portal/auth/pam/helper-client.ts';

const canRun = spawnSync('unshare', ['-m', '/usr/bin/python3', '-Ic', 'import ctypes']).status === 0;
const password = 'pässword "with" 비밀 \\';

/** Each account is `UID:GID`, followed by what differs from a normal one. */
const accounts: Readonly<Record<string, {ids: string; shell?: string; hash?: string; aging?: string}>> = {
  root: {ids: '0:0'},
  daemon: {ids: '999:3000'},
  nobody: {ids: '65534:3000'},
  kim: {ids: '2001:3000'},
  chief: {ids: '2002:3000'},
  outsider: {ids: '2003:2003'},
  noshell: {ids: '2004:3000', shell: '/usr/sbin/nologin'},
  locked: {ids: '2005:3000', hash: '!HASH'},
  expired: {ids: '2006:3000', aging: '19000:0:99999:7::1:'},
  stale: {ids: '2007:3000', aging: '0:0:99999:7:::'},
  empty: {ids: '2008:3000', hash: ''},
};

function systemFiles(): Record<string, string> {
  const hash = execFileSync('openssl', ['passwd', '-6', '-stdin'], {input: password, encoding: 'utf8'}).trim();
  const lines = (line: (account: (typeof accounts)[string]) => string) =>
    Object.entries(accounts)
      .map(([name, account]) => `${name}:${line(account)}\n`)
      .join('');
  return {
    passwd: lines(({ids, shell = '/bin/sh'}) => `x:${ids}::/:${shell}`),
    shadow: lines(
      ({hash: own = 'HASH', aging = '19000:0:99999:7:::'}) => `${own.replace('HASH', () => hash)}:${aging}`,
    ),
    group: 'hpc:x:3000:root\nwheel:x:3001:chief\n',
    shells: '/bin/sh\n/usr/sbin/nologin\n',
    'nsswitch.conf': 'passwd: files\ngroup: files\nshadow: files\n',
    'pam.d/common-auth': 'auth required pam_unix.so nullok nodelay\n',
    'pam.d/common-account': 'account required pam_unix.so\n',
    'web.json': JSON.stringify({pam: {roles: {hpc: 'user', wheel: 'admin', missing: 'operator'}}}),
  };
}

/** Starts the deployed program for each connection, as hpcha-pam.socket does. */
async function openHelper(changed: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'hpcha-pam-'));
  mkdirSync(join(cwd, 'pam.d'));
  const deployed = (path: string) =>
    pamFiles()
      .find((file) => file.path.endsWith(path))
      ?.content.join('') ?? '';
  const files = {'helper.py': deployed('.py'), 'pam.d/hpcha': deployed('pam.d/hpcha'), ...systemFiles(), ...changed};
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text.replaceAll('$DIRECTORY', cwd));
  const mounts = ['passwd', 'shadow', 'group', 'shells', 'nsswitch.conf', 'pam.d'].map(
    (name) => `mount --bind ${name} /etc/${name}`,
  );
  const script = [...mounts, 'exec /usr/bin/python3 -I helper.py web.json 2>>journal'].join('\n');
  const server = createServer({pauseOnConnect: true}, (socket) => {
    spawn('unshare', ['-m', '--propagation', 'private', 'sh', '-ec', script], {
      cwd,
      stdio: [socket, socket, 'inherit'],
    });
    socket.destroy();
  });
  const path = join(cwd, 'pam.sock');
  await once(server.listen(path), 'listening');
  onTestFinished(() => {
    server.close();
    rmSync(cwd, {recursive: true});
  });
  return {
    path,
    read: (name: string) => readFileSync(join(cwd, name), 'utf8'),
    check: async (name: string, given?: string) => {
      const request = {name, address: '192.0.2.10', ...(given !== undefined && {password: new Secret(given)})};
      const response = await pamHelper(path).check(request);
      return response.kind === 'accepted' ? response.groups : response.why;
    },
  };
}

describe.runIf(canRun)('the PAM helper', () => {
  it('accepts only the exact password, and reports primary and supplementary groups', async () => {
    const {check, read} = await openHelper();
    expect(await check('kim', password)).toEqual(['hpc']);
    expect(await check('chief', password)).toEqual(['hpc', 'wheel']);
    expect(await check('kim')).toEqual(['hpc']);
    expect(await check('kim', `${password}x`)).toMatch(/^pam_authenticate/);
    expect(await check('kim', `${password}\0x`)).toBe('the request is invalid');
    expect(await check('kim', '\ud800')).toBe('the request is invalid');
    expect(await check('empty', password)).toMatch(/^pam_authenticate/);
    expect(read('journal')).toBe('');
  });

  it.each([
    ['root', /system account/],
    ['daemon', /system account/],
    ['nobody', /system account/],
    ['unknown', /no such account/],
    ['outsider', /in no group/],
    ['noshell', /no login shell/],
    ['locked', /locked/],
    ['expired', /^pam_acct_mgmt/],
    ['stale', /^pam_acct_mgmt/],
  ])('refuses the account %s with the right password, and at a refresh', async (name, why) => {
    const {check} = await openHelper();
    expect(await check(name, password)).toMatch(why);
    expect(await check(name)).toMatch(why);
  });

  it("gives PAM the client's address and only admitted accounts, and ignores what a module prints", async () => {
    const {check, read} = await openHelper({
      'pam.d/common-auth': 'auth required pam_exec.so /bin/sh $DIRECTORY/module.sh\n',
      'module.sh': 'echo "$PAM_SERVICE $PAM_USER $PAM_RHOST" >>$DIRECTORY/seen; echo noise >/proc/$PPID/fd/1',
    });
    for (const name of ['root', 'outsider']) await check(name, password);
    expect(await check('kim', password)).toEqual(['hpc']);
    expect([read('seen'), read('journal')]).toEqual(['hpcha kim 192.0.2.10\n', 'noise\n']);
  });

  it('refuses everyone once web.pam is removed', async () => {
    const {check} = await openHelper({'web.json': '{}'});
    expect(await check('kim', password)).toMatch(/in no group/);
  });

  it('makes the client reject if it fails, without the password in the journal', async () => {
    const {check, read} = await openHelper({'web.json': 'damaged'});
    await expect(check('kim', 'a-plain-password')).rejects.toThrow('without a response');
    await expect.poll(() => read('journal'), {timeout: 30_000}).toContain('JSONDecodeError');
    expect(read('journal')).not.toContain('a-plain-password');
  });

  it('refuses malformed requests', async () => {
    const {path} = await openHelper();
    const nearlyValid = {ask: 'password', name: 'kim', address: ''};
    const generated = fc.sample(fc.oneof(fc.json(), fc.string()), {seed: 36, numRuns: 6});
    const written = [nearlyValid, {...nearlyValid, password: null}, {...nearlyValid, ask: 'account', name: ['kim']}];
    for (const line of [...generated, ...written.map((request) => JSON.stringify(request))]) {
      const socket = connect(path);
      socket.write(`${line}\n`);
      expect(JSON.parse((await socket.toArray()).join(''))).toEqual({kind: 'refused', why: 'the request is invalid'});
    }
  });
});

it('rejects if no PAM helper is listening', async () => {
  await expect(pamHelper('/nonexistent/pam.sock').check({name: 'kim', address: ''})).rejects.toThrow('ENOENT');
});
