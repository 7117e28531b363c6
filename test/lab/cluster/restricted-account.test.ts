// An account that may run only the probes' commands sees a healthy cluster, and sudo refuses it everything else.

import {chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {openScreen} from '../../screen/terminal.ts';
import {cli, program, statusOf} from '../support/cli.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';

const account = 'hpcha-watch';
const controllers = ['server1', 'server2', 'server3'] as const;
let world: DeployedLab;
const directory = mkdtempSync(join(tmpdir(), 'restricted-'));
const config = join(directory, 'watch.yaml');

beforeAll(async () => {
  world = await deployedLab();

  const {stdout: sudoers} = await cli(['config', 'sudoers', account, '--config', world.config]);
  const encoded = Buffer.from(`${sudoers}\n`).toString('base64');
  for (const host of controllers) {
    await sh(host, `id ${account} >/dev/null 2>&1 || useradd -m -s /bin/sh ${account}`);
    await sh(host, `install -d -m 700 -o ${account} ~${account}/.ssh`);
    await sh(host, `install -m 600 -o ${account} /root/.ssh/authorized_keys ~${account}/.ssh/authorized_keys`);
    await sh(host, `echo ${encoded} | base64 -d > /etc/sudoers.d/${account} && chmod 440 /etc/sudoers.d/${account}`);
  }
  const text = readFileSync(world.config, 'utf8').replace(/^ {2}user: root$/m, `  user: ${account}`);
  writeFileSync(config, text.replaceAll(/\$\{\w+_PASSWORD\}/g, 'not-needed-for-monitoring'));
  chmodSync(config, 0o600);
}, 1_200_000);

afterAll(async () => {
  rmSync(directory, {recursive: true, force: true});
  for (const host of controllers) await sh(host, `rm -f /etc/sudoers.d/${account}; userdel -r ${account} || true`);
});

async function sh(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await world.lab.ssh(host, command, {timeoutMs: 30_000});
  if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stderr}`);
  return stdout;
}

describe('a read-only account', () => {
  it('has a sudoers file that visudo accepts', async () => {
    for (const host of controllers)
      expect(await sh(host, `visudo -cf /etc/sudoers.d/${account}`)).toContain('parsed OK');
  });

  it('gets the same verdicts as root', async () => {
    const asAccount = await statusOf(config);
    expect(asAccount.code).toBe(0);
    const verdicts = (status: typeof world.status) =>
      Object.entries(status.services).map(([name, service]) => [name, service.verdict]);
    expect(verdicts(asAccount.status)).toEqual(verdicts(world.status));
  });

  it('opens the console with working event streams', async () => {
    const screen = await openScreen({command: [program, '--watch', '--config', config]});
    try {
      const lines = await screen.see(/✔ ok · fault tolerance: 1 controller[\s\S]*q quit/, 60_000);
      expect(lines.join('\n')).not.toContain('polled only');
    } finally {
      screen.close();
    }
  });

  it('reads the logs', async () => {
    const {exitCode, stdout} = await cli(['logs', '--config', config]);
    expect(exitCode).toBe(0);
    for (const host of controllers) expect(stdout).toContain(` ${host} `);
  });

  it.each([
    'id',
    'cat /etc/shadow',
    'cat /etc/hpcha/secrets/munge',
    'journalctl -n 1',
    'gluster --mode=script volume stop data_volume force',
    'gluster --xml pool list extra',
    'find /var/lib/mysql -delete',
    'nft flush ruleset',
    'systemctl stop mariadb',
    'sh -c true',
  ])('is refused: sudo %s', async (command) => {
    const {exitCode, stderr} = await world.lab.ssh('server1', `su ${account} -c 'sudo -n -- ${command}'`, {
      timeoutMs: 30_000,
    });
    expect(exitCode).not.toBe(0);
    expect(stderr).toMatch(/password is required|not allowed/);
  });
});
