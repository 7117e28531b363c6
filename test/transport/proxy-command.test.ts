// A host is reached through the ProxyCommand of the ssh configuration, with a real command and a real SSH server.

import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {SshRoutes} from '../../src/engine/transport/ssh-routes.ts';
import {clientSide, newEcdsaKeys, nodeOn, startSshd} from './loopback-sshd.ts';

const [hostKeys, userKeys] = [newEcdsaKeys(), newEcdsaKeys()];
const relay = `const [address, port] = process.argv.slice(2);
require('node:fs').writeFileSync(__dirname + '/pid', String(process.pid));
process.stdin.pipe(require('node:net').connect(Number(port), address)).pipe(process.stdout);`;

async function through(proxyCommand: string, more = {}) {
  const home = mkdtempSync(join(tmpdir(), 'hpcha-proxy-'));
  writeFileSync(join(home, 'relay.cjs'), relay);
  const config_file = join(home, 'config');
  const command = proxyCommand.replace('RELAY', `${process.execPath} ${home}/relay.cjs`);
  writeFileSync(config_file, `Host server1\n  ProxyCommand ${command}\n`);
  const server = await startSshd({hostKeys: [hostKeys], authorized: [userKeys]});
  const ssh = clientSide(userKeys, server.port, [hostKeys], {config_file, connect_timeout: 50, ...more});
  const link = new SshRoutes({home, agent: undefined, login: 'root'}).link(nodeOn(ssh));
  onTestFinished(async () => {
    await link.close();
    await server.close();
    rmSync(home, {recursive: true});
  });
  const echo = () => link.exec({argv: ['echo', 'hello'], timeoutMs: 55_000}, new AbortController().signal);
  return {echo, link, server, pidFile: join(home, 'pid')};
}

it('commands run through the ProxyCommand, and its process exits when the connection is closed', async () => {
  const {echo, link, pidFile} = await through('RELAY %h %p');
  expect(String((await echo()).stdout)).toBe('hello\n');
  const proxy = `/proc/${readFileSync(pidFile, 'utf8')}`;
  expect(existsSync(proxy)).toBe(true);
  await link.close();
  await expect.poll(() => existsSync(proxy), {timeout: 20_000}).toBe(false);
});

it('a ProxyCommand that fails is reported with its error, and the host is not contacted directly', async () => {
  const {echo, server} = await through('ls /no-gateway-for-%n');
  await expect(echo()).rejects.toMatchObject({
    code: 'unreachable',
    message: expect.stringMatching(/ProxyCommand failed: .*no-gateway-for-server1/),
  });
  expect(server.accepted()).toBe(0);
});

it('a user name with shell syntax is refused before the command runs', async () => {
  const {echo, pidFile} = await through('RELAY %h %p %r', {user: 'a;b'});
  await expect(echo()).rejects.toMatchObject({code: 'config'});
  expect(existsSync(pidFile)).toBe(false);
});
