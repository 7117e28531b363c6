// Failures of `setup`: invalid input changes nothing, an unsuitable host is named, and a run that lost a controller can
// be finished. The order matters, because each part uses what the previous one has installed.

import {execFileSync} from 'node:child_process';
import {chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {parse, parseDocument} from 'yaml';
import type {SecretValues} from '../../../src/base/core/secret.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import {applyOperation, inspectOperation} from '../../../src/engine/runner/operations/registry.ts';
import type {Transport} from '../../../src/engine/transport/host.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {applyContext} from '../support/acts.ts';
import {cli, startCli, untilGreen} from '../support/cli.ts';
import {saveJournalsAndWipe} from '../support/journals.ts';
import {withHungSshd} from '../support/machines.ts';

const name = 'hpchabad';
const hosts = ['server1', 'server2', 'server3'] as const;
let lab: Lab;
let directory = '';
let before = '';
/** The three data services, which are being deployed when the power fails. */
let config = '';

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-bad-'));
  await cli(['lab', 'down', '--wipe', '--name', name]);
  const up = await cli(
    [
      'lab',
      'up',
      '--install-host-packages',
      '--name',
      name,
      '--controllers',
      '3',
      '--compute',
      '1',
      '--traits',
      'quick',
    ],
    {timeoutMs: 900_000},
  );
  if (up.exitCode !== 0) throw new Error(up.stderr);
  lab = await openLab(name);
  before = await footprint();
  config = variant((text) => {
    const document = parseDocument(text.replace(/\b(web|slurm|keepalived|vip_owner): true/g, '$1: false'));
    document.setIn(['nodes', 'compute_nodes'], []);
    return String(document);
  });
}, 1_000_000);

afterAll(async () => {
  await saveJournalsAndWipe(name);
  rmSync(directory, {recursive: true, force: true});
}, 120_000);

/** Lists our files and the installed packages on the fresh controllers. */
async function footprint(): Promise<string> {
  const look =
    'ls -d /etc/hpcha /var/lib/hpcha /run/hpcha /var/log/hpcha /var/log/multihead_cluster 2>/dev/null; dpkg-query -W | sha256sum; sha256sum /etc/hosts /etc/fstab 2>/dev/null; true';
  return (await Promise.all(hosts.map(async (host) => `${host}: ${(await lab.ssh(host, look)).stdout}`))).join('\n');
}

function variant(change: (text: string) => string): string {
  const path = join(directory, `${Math.random().toString(36).slice(2)}.yaml`);
  const text = readFileSync(lab.config, 'utf8');
  const changed = change(text);
  expect(changed).not.toBe(text);
  writeFileSync(path, changed, {mode: 0o600});
  return path;
}

type Wrong = {
  readonly title: string;
  readonly change: (text: string) => string;
  readonly code: number;
  readonly says: RegExp;
};

const wrongFiles: readonly Wrong[] = [
  {
    title: 'an unknown key',
    change: (text) => text.replace('vip_prefix:', 'vip_prefx:'),
    code: 78,
    says: /vip_prefx.*\n.*did you mean "vip_prefix"/,
  },
  {
    title: 'an undefined variable',
    change: (text) => text.replace(/^ {2}REDIS_PASSWORD:.*$/m, ''),
    code: 78,
    says: /variable REDIS_PASSWORD/,
  },
  {
    title: 'two vip_owners',
    change: (text) => text.replace('vip_owner: false', 'vip_owner: true'),
    code: 78,
    says: /vip_owner is set on more than one controller/,
  },
  {
    title: 'duplicate addresses',
    change: (text) => text.replace(/(\d+\.\d+\.\d+)\.102/, '$1.103'),
    code: 78,
    says: /is also the IP address of/,
  },
  {
    title: 'a VIP in no controller network, without a named interface',
    change: (text) => text.replace(/vip: \d+\.\d+\.\d+\.100/, 'vip: 192.0.2.1').replace(/^ +interface: .*\n/m, ''),
    code: 78,
    says: /not in the subnet of any controller/,
  },
];

describe('an invalid configuration file', () => {
  it.each(wrongFiles)('$title: every command exits 78, names line and fix', async ({change, code, says}) => {
    const wrong = variant(change);
    for (const command of [['setup', '--yes'], ['status'], ['start', '--phase', '1', '--yes']]) {
      const result = await cli([...command, '--config', wrong]);
      expect([command[0], result.exitCode]).toEqual([command[0], code]);
      expect(result.stderr).toMatch(says);
      expect(result.stderr).toMatch(/\.yaml:\d+:\d+/);
    }
  });

  it('that does not exist exits 78 and suggests config init', async () => {
    const result = await cli(['setup', '--yes', '--config', join(directory, 'none.yaml')]);
    expect(result.exitCode).toBe(78);
    expect(result.stderr).toContain('config init');
  });

  it('that others can read exits 78 and suggests chmod', async () => {
    const wrong = variant((text) => `${text}\n# same\n`);
    chmodSync(wrong, 0o640);
    const result = await cli(['setup', '--yes', '--config', wrong]);
    expect(result.exitCode).toBe(78);
    expect(result.stderr).toContain(`chmod 600 ${wrong}`);
  });
});

describe('a host that cannot be logged in to', () => {
  it('wrong ssh key: setup exits 69 and says which keys were tried', async () => {
    const key = join(directory, 'other_key');
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
    const wrong = variant((text) => text.replace(/identity_file: .*/, `identity_file: ${key}`));
    const result = await cli(['setup', '--yes', '--config', wrong], {env: {SSH_AUTH_SOCK: ''}});
    expect(result.exitCode).toBe(69);
    expect(result.stderr).toContain('server1');
    expect(result.stderr).toMatch(/key|publickey/);
  });

  it('unknown host key: setup exits 69 and explains how to add it', async () => {
    const empty = join(directory, 'empty_known_hosts');
    writeFileSync(empty, '');
    const wrong = variant((text) => text.replace(/known_hosts: .*/, `known_hosts: ${empty}`));
    const result = await cli(['setup', '--yes', '--config', wrong]);
    expect(result.exitCode).toBe(69);
    expect(result.stderr).toMatch(/accept-new|ssh-keyscan/);
    expect(readFileSync(empty, 'utf8')).toBe('');
  });

  it('changed host key: refused, naming file and line', async () => {
    const changed = join(directory, 'changed_known_hosts');
    const lines = readFileSync(lab.paths.knownHosts, 'utf8').trim().split('\n');
    const key = join(directory, 'imposter');
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
    const imposter = readFileSync(`${key}.pub`, 'utf8').split(' ').slice(0, 2).join(' ');
    writeFileSync(changed, `${lines.map((line) => `${line.split(' ')[0]} ${imposter}`).join('\n')}\n`);
    const wrong = variant((text) => text.replace(/known_hosts: .*/, `known_hosts: ${changed}`));
    const result = await cli(['setup', '--yes', '--config', wrong]);
    expect(result.exitCode).toBe(69);
    expect(result.stderr).toMatch(new RegExp(`${changed}:\\d+`));
  });

  it('connection refused: setup exits 69 and reports it', async () => {
    const wrong = variant((text) => text.replace(/^ssh:\n/m, 'ssh:\n  port: 2\n'));
    const result = await cli(['setup', '--yes', '--config', wrong]);
    expect(result.exitCode).toBe(69);
    expect(result.stderr).toMatch(/:2 refused/);
  });

  it('host hung (sshd stopped by SIGSTOP): setup exits 69', async () => {
    const setup = await withHungSshd(lab, 'server2', () => cli(['setup', '--yes', '--config', lab.config]));
    expect(setup.exitCode).toBe(69);
    expect(setup.stderr).toContain('server2');
  });
});

it('a dry run shows file contents without passwords, and no test so far has changed a host', async () => {
  const {exitCode, stdout, stderr} = await cli(['setup', '--dry-run', '--json', '--config', lab.config]);
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('requirepass')]);
  const passwords = Object.values(parse(readFileSync(lab.config, 'utf8')).environment).map(String);
  expect(passwords.length).toBeGreaterThan(2);
  expect(passwords.filter((password) => (stdout + stderr).includes(password))).toEqual([]);
  expect(await footprint()).toBe(before);
});

describe('packages', () => {
  const wanted = {
    kind: 'package',
    names: [
      'mariadb-server',
      'redis-server',
      'slurmctld',
      'munge',
      'keepalived',
      'glusterfs-server',
      'chrony',
      'nginx',
      'logrotate',
      // With what setup would add to them later.
      'mariadb-backup',
      'redis-sentinel',
      'glusterfs-cli',
      'nftables',
    ],
  } as const;
  const soon = () => AbortSignal.timeout(60_000);
  let transport: Transport;
  let secrets: SecretValues;
  const acting = (host: string) => applyContext(transport.connection(host), secrets);

  beforeAll(async () => {
    const loaded = await loadConfig(config, process.env);
    secrets = loaded.secrets;
    transport = openTransport(loaded.config, {secrets});
  });
  afterAll(() => transport.close());

  const units = 'mariadb redis-server slurmctld munge keepalived glusterd chrony nginx';

  it('are installed without starting or enabling their services, and no policy-rc.d remains', async () => {
    // Debian's initramfs mounts /run like this.
    expect((await lab.ssh('server1', 'mount -o remount,bind,noexec /run')).exitCode).toBe(0);
    await applyOperation(wanted, acting('server1'), AbortSignal.timeout(300_000));
    const states = await lab.ssh('server1', `systemctl is-active ${units}`);
    expect(states.stdout.trim().split('\n')).toEqual(units.split(' ').map(() => 'inactive'));
    const started = await lab.ssh(
      'server1',
      "journalctl -b -o cat _PID=1 | grep -E '^(Started|Starting) (mariadb|redis|slurm|munge|keepalived|gluster|chrony|nginx)' || true",
    );
    expect(started.stdout.trim()).toBe('');
    expect((await lab.ssh('server1', 'ls /usr/sbin/policy-rc.d')).exitCode).not.toBe(0);
    // The units must be disabled too, or a controller that loses power now would start them with default settings.
    const enabled = await lab.ssh('server1', `systemctl is-enabled ${units}`);
    expect(enabled.stdout.trim().split('\n')).toEqual(units.split(' ').map(() => 'disabled'));
    expect((await lab.ssh('server1', 'systemctl is-enabled logrotate.timer')).stdout.trim()).toBe('enabled');
    expect(await inspectOperation(wanted, acting('server1'), soon())).toEqual({needed: false});
  });

  it('whose installation was killed half-way are finished by the next run, still without a start', async () => {
    const first = applyOperation(wanted, acting('server3'), AbortSignal.timeout(300_000));
    first.catch(() => undefined);
    const unpacks = `dpkg-query -W -f '\${db:Status-Status}\\n' | grep -q unpacked`;
    const killed = await lab.ssh(
      'server3',
      `until ${unpacks}; do sleep 0.3; done; systemctl kill -s KILL 'hpcha-job-*'`,
      {timeoutMs: 120_000},
    );
    expect(killed.exitCode).toBe(0);
    await expect(first).rejects.toMatchObject({isHpchaError: true});
    expect(await inspectOperation(wanted, acting('server3'), soon())).toMatchObject({needed: true});
    await applyOperation(wanted, acting('server3'), AbortSignal.timeout(300_000));
    expect(await inspectOperation(wanted, acting('server3'), soon())).toEqual({needed: false});
    const states = await lab.ssh('server3', `systemctl is-active ${units}`);
    expect(states.stdout.trim().split('\n')).toEqual(units.split(' ').map(() => 'inactive'));
    expect((await lab.ssh('server3', 'dpkg --audit')).stdout.trim()).toBe('');
  });

  it('that were interrupted while unpacking are reinstalled', async () => {
    const torn = {logrotate: 'half-installed', 'perl-base': 'unpacked'};
    const edits = Object.entries(torn).map(
      ([name, state]) => `-e '/^Package: ${name}$/,/^$/s/^Status: .*/Status: install reinstreq ${state}/'`,
    );
    const audit = await lab.ssh('server3', `sed -i ${edits.join(' ')} /var/lib/dpkg/status; dpkg --audit`);
    expect(audit.stdout).toMatch(/logrotate[\s\S]*perl-base/);
    await applyOperation(wanted, acting('server3'), AbortSignal.timeout(300_000));
    expect((await lab.ssh('server3', 'dpkg --audit')).stdout.trim()).toBe('');
  });
});

describe('a controller on which packages cannot be installed', () => {
  it('a full disk on one controller: setup stops, names the controller and the disk', async () => {
    await lab.ssh(
      'server2',
      'fallocate -l $(( $(df --output=avail -B1 / | tail -1) - 4194304 )) /var/fill; df -h / >&2',
    );
    try {
      const result = await cli(['setup', '--yes', '--config', config], {timeoutMs: 300_000});
      expect([1, 77]).toContain(result.exitCode);
      expect(result.stdout + result.stderr).toMatch(/server2/);
      expect(result.stdout + result.stderr).toMatch(/space|full/i);
    } finally {
      await lab.ssh('server2', 'rm -f /var/fill');
    }
  });

  it('a missing apt source: setup stops and reports it', async () => {
    // server2, whose disk was full a moment ago, still lacks its packages; the others have finished theirs.
    await lab.ssh(
      'server2',
      'mkdir -p /root/keep && mv /etc/apt/sources.list* /root/keep/ && rm -rf /var/lib/apt/lists/*',
    );
    const result = await cli(['setup', '--yes', '--config', config], {timeoutMs: 300_000});
    expect(result.exitCode).toBe(1);
    expect(result.stdout + result.stderr).toMatch(/server2/);
    expect(result.stdout + result.stderr).toMatch(/apt|package/i);
    await lab.ssh('server2', 'mv /root/keep/* /etc/apt/');
  });
});

describe('power-off of a controller during setup', () => {
  it('stops the run and reports the host and the step counts', async () => {
    const setup = startCli(['setup', '--yes', '--config', config]);
    await setup.untilLine(/phase 2/);
    await lab.poweroff('server3');
    const result = await setup.ended;
    expect([1, 3]).toContain(result.exitCode);
    const said = result.output;
    expect(said).toContain('server3');
    expect(said).toMatch(/\d+ changed, \d+ unchanged, [1-9]\d* failed|unknown/);
    expect(said).not.toMatch(/TypeError|at .*\.ts:\d+/);
  });

  it('completes when setup is run again after poweron', async () => {
    await lab.poweron('server3');
    const again = await cli(['setup', '--yes', '--config', config], {timeoutMs: 600_000});
    expect(again.stdout + again.stderr).toMatch(/\d+ changed, \d+ unchanged, 0 failed/);
    expect(again.exitCode).toBe(0);
    await untilGreen(config, 60_000);
  });
});
